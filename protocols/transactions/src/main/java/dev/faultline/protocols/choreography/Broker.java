package dev.faultline.protocols.choreography;

import dev.faultline.node.Context;
import dev.faultline.protocols.choreography.ChoreographyFact.Backlog;
import dev.faultline.protocols.choreography.ChoreographyFact.Heard;
import dev.faultline.protocols.choreography.ChoreographyMessage.Answer;
import dev.faultline.protocols.choreography.ChoreographyMessage.Deliver;
import dev.faultline.protocols.choreography.ChoreographyMessage.Delivered;
import dev.faultline.protocols.choreography.ChoreographyMessage.Publish;
import dev.faultline.protocols.choreography.ChoreographyMessage.Published;
import dev.faultline.protocols.choreography.ChoreographyMessage.Submit;
import dev.faultline.protocols.durable.LostWriteException;
import dev.faultline.protocols.durable.Role;
import dev.faultline.protocols.kit.DurableState;
import dev.faultline.values.NodeId;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.SequencedSet;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Delivers every event to everybody but who told it, until they have it. It knows nothing of orders
 * (Richardson 2018, section 3.3.4).
 */
final class Broker implements Role<ChoreographyMessage> {
  private final Context<ChoreographyMessage> context;
  private final List<NodeId> subscribers;
  private final DurableState<Note> wal;
  private final boolean compacts;
  private final Courier courier;

  /** The undelivered events of each subscriber. After recovery, only snapshots need them. */
  private final SortedMap<NodeId, SequencedSet<Event>> open = new TreeMap<>();

  private boolean ready;

  /** What is written down. */
  private sealed interface Note {
    record Taken(NodeId from, List<Event> events) implements Note {}

    record Brought(NodeId to, List<Event> events) implements Note {}

    record Undelivered(NodeId to, List<Event> events) implements Note {}
  }

  Broker(
      Context<ChoreographyMessage> context, ChoreographyConfig config, List<NodeId> subscribers) {
    this.context = context;
    this.subscribers = subscribers;
    int compactEvery = config.compactEvery().orElse(0);
    this.wal = new DurableState<>(context.disk(), compactEvery, this::apply, this::snapshot);
    this.compacts = compactEvery > 0;
    this.courier = new Courier(context, config, "delivery", Deliver::new);
  }

  @Override
  public void start() throws LostWriteException {

    wal.recover();
    wal.whenDurable(() -> {
      ready = true;
      open.forEach(courier::bring);
      tellLevel();
    });
  }

  private void apply(Note note) {
    if (compacts || !ready) {
      switch (note) {
        case Note.Taken(NodeId from, List<Event> events) ->
            others(from).forEach(to -> undelivered(to).addAll(events));
        case Note.Brought(NodeId to, List<Event> events) -> events.forEach(undelivered(to)::remove);
        case Note.Undelivered(NodeId to, List<Event> events) -> undelivered(to).addAll(events);
      }
    }
  }

  private List<Note> snapshot() {
    return subscribers.stream()
        .<Note>map(to -> new Note.Undelivered(to, List.copyOf(undelivered(to))))
        .toList();
  }

  private SequencedSet<Event> undelivered(NodeId to) {
    return open.computeIfAbsent(to, each -> new LinkedHashSet<>());
  }

  private List<NodeId> others(NodeId from) {
    return subscribers.stream().filter(subscriber -> !subscriber.equals(from)).toList();
  }

  @Override
  public void receive(NodeId from, ChoreographyMessage message) {
    if (ready) {
      switch (message) {
        case Publish(List<Event> events) -> take(from, events);
        case Delivered(List<Event> events) -> {
          courier.arrived(from, events);
          wal.append(new Note.Brought(from, events));
          tellLevel();
        }
        case Published published -> {} // for services
        case Deliver deliver -> {} // for services
        case Submit submit -> {} // for services
        case Answer answer -> {} // for clients
      }
    }
  }

  /** Who tells the same again, because the answer was lost, has it delivered again. */
  private void take(NodeId from, List<Event> events) {
    events.forEach(event -> context.report(new Heard(event)));
    wal.append(new Note.Taken(from, events));
    wal.sync(() -> {
      context.send(from, new Published(events));
      others(from).forEach(to -> courier.bring(to, events));
      tellLevel();
    });
  }

  private void tellLevel() {
    context.report(new Backlog(courier.missing()));
  }

  /** How many events are on their way, counted for each who has to hear them. */
  private record View(long backlog) {}

  @Override
  public Record view() {
    return new View(courier.missing());
  }
}
