package dev.faultline.protocols.counter;

import dev.faultline.node.Context;
import dev.faultline.protocols.counter.CounterCommand.Load;
import dev.faultline.protocols.counter.CounterFact.CounterIs;
import dev.faultline.protocols.counter.CounterFact.CountersEmpty;
import dev.faultline.protocols.counter.CounterMessage.CounterAnswer;
import dev.faultline.protocols.counter.CounterMessage.CounterRequest;
import dev.faultline.protocols.durable.LostWriteException;
import dev.faultline.protocols.durable.Role;
import dev.faultline.protocols.durable.WriteAheadLog;
import dev.faultline.protocols.replicated.Session;
import dev.faultline.values.NodeId;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;

/**
 * A server that keeps changes on its own disk. Nobody sees one before it is durable, and one that
 * comes again is answered again and not made again.
 */
abstract class OwnDiskServer implements Role<CounterMessage> {
  private final Context<CounterMessage> context;
  private final WriteAheadLog<Change> log;

  /** By session, the last change that was taken on, and the last that was made; looked up only. */
  private final Map<Session, Long> admitted = new HashMap<>();

  private final Map<Session, Change> made = new HashMap<>();

  /**
   * @param value of the counter as the server read it, with the change
   */
  record Change(CounterRequest request, long value) {}

  OwnDiskServer(Context<CounterMessage> context) {
    this.context = context;
    this.log = new WriteAheadLog<>(context.disk());
  }

  /** The value of a counter here. */
  abstract long valueOf(String counter);

  /** A client asks for a change for the first time: {@link #change} it, now or later. */
  abstract void admit(CounterRequest request);

  /** A change is on the disk, since now or since an earlier life. */
  abstract void apply(Change change);

  /** What earlier lives left is durable. */
  void recovered() {}

  @Override
  public final void start() throws LostWriteException {
    context.report(new CountersEmpty());
    Set<String> counters = new LinkedHashSet<>();
    log.recover(change -> {
      note(change);
      counters.add(change.request().command().counter());
    });
    counters.forEach(this::tell);
    log.whenDurable(this::recovered);
  }

  @Override
  public void receive(NodeId from, CounterMessage message) {
    if (message instanceof CounterRequest request) {
      receive(request);
    }
  }

  private void receive(CounterRequest request) {
    Change last = made.get(request.session());
    if (request.command() instanceof Load(String counter)) {
      log.whenDurable(() -> answer(request, valueOf(counter)));
    } else if (last != null && last.request().equals(request)) {
      log.whenDurable(() -> answer(request, last.value()));
    } else if (request.number() > admitted.getOrDefault(request.session(), 0L)) {
      admitted.put(request.session(), request.number());
      admit(request);
    }
  }

  /** Reads the counter, writes what becomes of it, and answers once that is durable. */
  final void change(CounterRequest request, Runnable then) {
    CounterCommand command = request.command();
    Change change = new Change(request, command.after(valueOf(command.counter())));
    log.append(change);
    log.whenDurable(() -> {
      note(change);
      tell(command.counter());
      answer(request, valueOf(command.counter()));
      then.run();
    });
  }

  /** A change that its client gave up may be made after a later one. */
  private void note(Change change) {
    CounterRequest request = change.request();
    admitted.merge(request.session(), request.number(), Math::max);
    made.merge(
        request.session(),
        change,
        (one, other) -> one.request().number() > other.request().number() ? one : other);
    apply(change);
  }

  /** Reports the value of a counter. */
  final void tell(String counter) {
    context.report(new CounterIs(counter, valueOf(counter)));
  }

  private void answer(CounterRequest request, long value) {
    context.send(
        request.session().client(), new CounterAnswer(request.session(), request.number(), value));
  }
}
