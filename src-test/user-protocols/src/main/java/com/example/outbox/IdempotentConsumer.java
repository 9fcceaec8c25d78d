package com.example.outbox;

import com.example.outbox.DeliveryChecker.Applied;
import com.example.outbox.OutboxMessage.Event;
import com.example.outbox.OutboxMessage.Fetch;
import com.example.outbox.OutboxMessage.Records;
import dev.faultline.node.Context;
import dev.faultline.node.Timer;
import dev.faultline.protocols.kit.DurableServer;
import dev.faultline.protocols.kit.RequestId;
import dev.faultline.values.NodeId;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.SequencedSet;

/** Appends each event to a downstream ledger, and skips those whose ids it has seen recently. */
final class IdempotentConsumer extends DurableServer<OutboxMessage, IdempotentConsumer.Change> {
  /** One transaction: new ledger entries, the ids to remember, and the next offset to fetch. */
  record Change(List<Event> entries, List<RequestId> ids, long offset) {}

  private final OutboxConfig config;
  private final OutboxRules rules;
  private final Timer fetchTimer;
  private final List<Event> ledger = new ArrayList<>();
  private final SequencedSet<RequestId> window = new LinkedHashSet<>();
  private long offset;

  IdempotentConsumer(Context<OutboxMessage> context, OutboxConfig config, OutboxRules rules) {
    super(context, config.compactEvery());
    this.config = config;
    this.rules = rules;
    this.fetchTimer = context.timer("fetch", this::fetch);
  }

  @Override
  protected void recovered() {
    rules.restoreWindow(window);
    // A fetch releases the earlier events, so its offset must be durable.
    log.whenDurable(this::fetch);
  }

  private void fetch() {
    context.send(OutboxProtocol.BROKER, new Fetch(offset));
    fetchTimer.restart(Duration.ofMillis(config.requestTimeoutMs()));
  }

  @Override
  protected void handle(NodeId from, OutboxMessage message) {
    // The timer is stopped while a transaction commits.
    if (!(message instanceof Records records)
        || records.offset() != offset
        || !fetchTimer.isRunning()) {
      return;
    }
    if (records.events().isEmpty()) {
      fetchTimer.restart(Duration.ofMillis(config.pollIntervalMs()));
      return;
    }
    fetchTimer.cancel();
    List<Event> fresh =
        records.events().stream().filter(event -> !window.contains(event.id())).distinct().toList();
    for (int i = 0; i < fresh.size(); i++) {
      context.report(new Applied(ledger.size() + i + 1, fresh.get(i)));
    }
    List<RequestId> ids = fresh.stream().map(Event::id).toList();
    rules.commit(log, new Change(fresh, ids, offset + records.events().size()), this::fetch);
  }

  @Override
  protected void apply(Change change) {
    ledger.addAll(change.entries());
    window.addAll(change.ids());
    while (window.size() > config.deduplicationWindow()) {
      window.removeFirst();
    }
    offset = Math.max(offset, change.offset());
  }

  @Override
  protected List<Change> snapshot() {
    return List.of(new Change(List.copyOf(ledger), List.copyOf(window), offset));
  }
}
