package dev.faultline.protocols.choreography;

import dev.faultline.node.Context;
import dev.faultline.protocols.durable.LostWriteException;
import dev.faultline.protocols.kit.DurableState;
import dev.faultline.protocols.transactions.commitment.Txid;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.SequencedSet;
import java.util.function.Consumer;

/**
 * Writes down what a server heard, did, and has to tell. Whatever comes of one message is written
 * together, once nothing more comes of it.
 */
final class ServiceLog {
  private final Context<?> context;
  private final Memory memory;
  private final ChoreographyRules rules;
  private final Consumer<Course> goOn;
  private final Consumer<List<Change>> makeKnown;
  private final DurableState<List<Change>> wal;
  private boolean recovered;

  // What comes of the present message.
  private final List<Change> deeds = new ArrayList<>();
  private final List<Change> news = new ArrayList<>();
  private final SequencedSet<Txid> touched = new LinkedHashSet<>();
  private boolean isOpen;

  /**
   * @param goOn sees to an order that something has happened to
   * @param makeKnown gets what is safe
   */
  ServiceLog(
      Context<?> context,
      int compactEvery,
      Memory memory,
      ChoreographyRules rules,
      Consumer<Course> goOn,
      Consumer<List<Change>> makeKnown) {
    this.context = context;
    this.memory = memory;
    this.rules = rules;
    this.goOn = goOn;
    this.makeKnown = makeKnown;
    this.wal =
        new DurableState<>(
            context.disk(), compactEvery, this::replay, () -> List.of(memory.snapshot()));
  }

  /**
   * Reads what earlier lives left.
   *
   * @throws LostWriteException when the disk lost something that a sync had covered
   */
  void recover() throws LostWriteException {
    wal.recover();
    recovered = true;
  }

  /** After recovery, changes are applied one by one before their batch is appended. */
  private void replay(List<Change> batch) {
    if (!recovered) {
      batch.forEach(memory::take);
      memory.forget();
    }
  }

  /** Something was heard or done. */
  void note(Change deed) {
    memory.take(deed);
    deeds.add(deed);
    open();
  }

  /** Everybody has to hear of an event, this server too. */
  void tell(Event event) {
    Change change = new Change.Told(event);
    memory.take(change);
    news.add(change);
    touch(event.id());
  }

  /** Something has to be seen to about an order. */
  void touch(Txid id) {
    touched.add(id);
    open();
  }

  private void open() {
    if (!isOpen) {
      isOpen = true;
      context.defer(this::close);
    }
  }

  /** Sees to the orders that the message was about, and writes down what came of it. */
  private void close() {
    while (!touched.isEmpty()) {
      goOn.accept(memory.course(touched.removeFirst()));
    }
    memory.forget();
    if (!deeds.isEmpty() || !news.isEmpty()) {
      rules.write(wal, List.copyOf(deeds), List.copyOf(news), makeKnown);
    }
    deeds.clear();
    news.clear();
    isOpen = false;
  }

  /** The broker has these events. If a crash loses the note of it, it gets them again. */
  void published(List<Event> events) {
    Change change = new Change.Published(events);
    memory.take(change);
    wal.append(List.of(change));
  }

  /** Runs an action once everything is durable that comes of the present message. */
  void onceSafe(Runnable action) {
    context.defer(() -> wal.whenDurable(action));
  }
}
