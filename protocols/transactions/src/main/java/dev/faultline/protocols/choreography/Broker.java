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
 * A message broker: it delivers each event at least once to every subscriber except its publisher.
 * It knows nothing about orders (Richardson 2018, section 3.3.4).
 */
final class Broker implements Role<ChoreographyMessage> {
  private final Context<ChoreographyMessage> context;
  private final List<NodeId> subscribers;
  private final DurableState<LogRecord> wal;
  private final boolean compacts;
  private final EventSender sender;

  /** The undelivered events of each subscriber. After recovery, only snapshots need them. */
  private final SortedMap<NodeId, SequencedSet<Event>> open = new TreeMap<>();

  private boolean ready;

  private sealed interface LogRecord {
    record Received(NodeId from, List<Event> events) implements LogRecord {}

    record Acknowledged(NodeId to, List<Event> events) implements LogRecord {}

    record Undelivered(NodeId to, List<Event> events) implements LogRecord {}
  }

  Broker(
      Context<ChoreographyMessage> context, ChoreographyConfig config, List<NodeId> subscribers) {
    this.context = context;
    this.subscribers = subscribers;
    int compactEvery = config.compactEvery().orElse(0);
    this.wal = new DurableState<>(context.disk(), compactEvery, this::apply, this::snapshot);
    this.compacts = compactEvery > 0;
    this.sender = new EventSender(context, config, "delivery", Deliver::new);
  }

  @Override
  public void start() throws LostWriteException {

    wal.recover();
    wal.whenDurable(() -> {
      ready = true;
      open.forEach(sender::deliver);
      reportBacklog();
    });
  }

  private void apply(LogRecord note) {
    if (compacts || !ready) {
      switch (note) {
        case LogRecord.Received(NodeId from, List<Event> events) ->
            others(from).forEach(to -> undelivered(to).addAll(events));
        case LogRecord.Acknowledged(NodeId to, List<Event> events) ->
            events.forEach(undelivered(to)::remove);
        case LogRecord.Undelivered(NodeId to, List<Event> events) -> undelivered(to).addAll(events);
      }
    }
  }

  private List<LogRecord> snapshot() {
    return subscribers.stream()
        .<LogRecord>map(to -> new LogRecord.Undelivered(to, List.copyOf(undelivered(to))))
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
        case Publish(List<Event> events) -> onPublish(from, events);
        case Delivered(List<Event> events) -> {
          sender.acknowledged(from, events);
          wal.append(new LogRecord.Acknowledged(from, events));
          reportBacklog();
        }
        case Published published -> {} // for services
        case Deliver deliver -> {} // for services
        case Submit submit -> {} // for services
        case Answer answer -> {} // for clients
      }
    }
  }

  /**
   * Stores and delivers events. A retry after a lost acknowledgement causes a duplicate delivery.
   */
  private void onPublish(NodeId from, List<Event> events) {
    events.forEach(event -> context.report(new Heard(event)));
    wal.append(new LogRecord.Received(from, events));
    wal.sync(() -> {
      context.send(from, new Published(events));
      others(from).forEach(to -> sender.deliver(to, events));
      reportBacklog();
    });
  }

  private void reportBacklog() {
    context.report(new Backlog(sender.unacknowledged()));
  }

  private record View(long backlog) {}

  @Override
  public Record view() {
    return new View(sender.unacknowledged());
  }
}
