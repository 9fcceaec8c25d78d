package com.example.outbox;

import com.example.outbox.OutboxMessage.Cycle;
import com.example.outbox.OutboxMessage.Event;
import com.example.outbox.OutboxMessage.Fenced;
import com.example.outbox.OutboxMessage.Fetch;
import com.example.outbox.OutboxMessage.Publish;
import com.example.outbox.OutboxMessage.PublishAck;
import com.example.outbox.OutboxMessage.Records;
import dev.faultline.node.Context;
import dev.faultline.protocols.kit.DurableServer;
import dev.faultline.values.NodeId;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** One durable topic. It rejects a batch that is older than the last one of its producer. */
final class MessageBroker extends DurableServer<OutboxMessage, MessageBroker.Change> {
  private static final int MAX_FETCH_RECORDS = 100;

  sealed interface Change {}

  record Appended(String producer, Position position, List<Event> events) implements Change {}

  record Released(long upTo) implements Change {}

  record Retained(long firstOffset, List<Event> events) implements Change {}

  record Position(long epoch, long batch) {
    boolean isBefore(Position other) {
      return epoch != other.epoch ? epoch < other.epoch : batch < other.batch;
    }
  }

  private final OutboxRules rules;
  private final Map<String, Position> producers = new TreeMap<>();
  private final List<Event> topic = new ArrayList<>();
  private long firstOffset;

  MessageBroker(Context<OutboxMessage> context, OutboxConfig config, OutboxRules rules) {
    super(context, config.compactEvery());
    this.rules = rules;
  }

  @Override
  protected void handle(NodeId from, OutboxMessage message) {
    if (message instanceof Publish(Cycle cycle, long epoch, List<Event> events)) {
      String producer = rules.producerId(from);
      Position position = new Position(epoch, cycle.number());
      Position last = producers.getOrDefault(producer, new Position(0, 0));
      Runnable acknowledge = () -> context.send(from, new PublishAck(cycle));
      if (position.isBefore(last)) {
        context.send(from, new Fenced(cycle));
      } else if (position.equals(last)) {
        rules.acknowledgeRetry(log, acknowledge);
      } else {
        log.append(new Appended(producer, position, events));
        log.whenDurable(acknowledge);
      }
    } else if (message instanceof Fetch(long offset) && offset >= firstOffset) {
      if (offset > firstOffset) {
        log.append(new Released(offset));
      }
      Records records = new Records(offset, topic.stream().limit(MAX_FETCH_RECORDS).toList());
      log.whenDurable(() -> context.send(from, records));
    }
  }

  @Override
  protected void apply(Change change) {
    switch (change) {
      case Appended appended -> {
        producers.put(appended.producer(), appended.position());
        topic.addAll(appended.events());
      }
      case Released(long upTo) -> {
        topic.subList(0, (int) (upTo - firstOffset)).clear();
        firstOffset = upTo;
      }
      case Retained retained -> {
        firstOffset = retained.firstOffset();
        topic.addAll(retained.events());
      }
    }
  }

  @Override
  protected List<Change> snapshot() {
    List<Change> changes = new ArrayList<>();
    changes.add(new Retained(firstOffset, List.copyOf(topic)));
    producers.forEach((id, position) -> changes.add(new Appended(id, position, List.of())));
    return changes;
  }
}
