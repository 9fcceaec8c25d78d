package com.example.outbox;

import com.example.outbox.DeliveryChecker.Accepted;
import com.example.outbox.OutboxMessage.Event;
import com.example.outbox.OutboxMessage.LeaseDenied;
import com.example.outbox.OutboxMessage.Poll;
import com.example.outbox.OutboxMessage.Reply;
import com.example.outbox.OutboxMessage.Request;
import com.example.outbox.OutboxMessage.Rows;
import dev.faultline.node.Context;
import dev.faultline.protocols.kit.DurableServer;
import dev.faultline.protocols.kit.ReplyCache;
import dev.faultline.protocols.kit.RequestId;
import dev.faultline.service.KvOperation;
import dev.faultline.service.KvResult;
import dev.faultline.values.NodeId;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;

/** Holds the business table, the outbox table and the relays' lease. */
final class DatabaseServer extends DurableServer<OutboxMessage, DatabaseServer.Change> {
  sealed interface Change {}

  /** One record, so that a write, its event and its reply commit together. */
  record Transaction(RequestId id, KvResult result, Optional<Event> event) implements Change {}

  record RowsDeleted(long upTo) implements Change {}

  record Lease(long epoch, long holder) implements Change {}

  record Tables(List<Event> latest, List<Event> outbox, long lastSequence) implements Change {}

  private final OutboxConfig config;
  private final OutboxRules rules;
  private final Map<String, Event> latestByKey = new TreeMap<>();
  private final NavigableMap<Long, Event> outbox = new TreeMap<>();
  private final ReplyCache<KvResult> replies = new ReplyCache<>();
  private long lastSequence;
  private Lease lease = new Lease(0, 0);
  private long leaseRenewedAt;

  DatabaseServer(Context<OutboxMessage> context, OutboxConfig config, OutboxRules rules) {
    super(context, config.compactEvery());
    this.config = config;
    this.rules = rules;
  }

  @Override
  protected void recovered() {
    lastSequence = rules.sequenceAfterRestart(lastSequence, outbox);
    // Renewals are not logged, so the holder gets a full lease to come back.
    leaseRenewedAt = context.nanoTime();
  }

  @Override
  protected void handle(NodeId from, OutboxMessage message) {
    if (message instanceof Request(RequestId id, KvOperation operation)) {
      if (replies.begin(id)) {
        Transaction transaction = execute(id, operation);
        log.append(transaction);
        transaction.event().ifPresent(e -> log.whenDurable(() -> context.report(new Accepted(e))));
      }
      replies.reply(id).ifPresent(result -> respond(from, new Reply(id, result)));
    } else if (message instanceof Poll poll) {
      respond(from, selectRows(poll));
    }
  }

  private Transaction execute(RequestId id, KvOperation operation) {
    Optional<String> old = Optional.ofNullable(latestByKey.get(operation.key())).map(Event::value);
    Function<String, Optional<Event>> write =
        value -> Optional.of(new Event(lastSequence + 1, id, operation.key(), value));
    return switch (operation) {
      case KvOperation.Get get -> new Transaction(id, new KvResult.Found(old), Optional.empty());
      case KvOperation.Put put ->
          new Transaction(id, new KvResult.Written(), write.apply(put.value()));
      case KvOperation.Append append ->
          new Transaction(id, new KvResult.Written(), write.apply(old.orElse("") + append.value()));
      case KvOperation.CompareAndSet cas -> {
        Optional<Event> event =
            old.filter(cas.expected()::equals).flatMap(v -> write.apply(cas.value()));
        yield new Transaction(id, new KvResult.Swapped(event.isPresent()), event);
      }
    };
  }

  private OutboxMessage selectRows(Poll poll) {
    // The broker has these rows, whether or not the relay still holds the lease.
    if (outbox.floorKey(poll.publishedUpTo()) != null) {
      log.append(new RowsDeleted(poll.publishedUpTo()));
    }
    if (lease.holder() != poll.cycle().instance()) {
      long silentMs = TimeUnit.NANOSECONDS.toMillis(context.nanoTime() - leaseRenewedAt);
      if (lease.epoch() > 0 && silentMs < config.leaseMs()) {
        return new LeaseDenied(poll.cycle());
      }
      log.append(new Lease(lease.epoch() + 1, poll.cycle().instance()));
    }
    leaseRenewedAt = context.nanoTime();
    List<Event> events = outbox.values().stream().limit(config.batchSize()).toList();
    return new Rows(poll.cycle(), lease.epoch(), events);
  }

  private void respond(NodeId to, OutboxMessage response) {
    log.whenDurable(() -> context.send(to, response));
  }

  @Override
  protected void apply(Change change) {
    switch (change) {
      case Transaction transaction -> {
        replies.complete(transaction.id(), transaction.result());
        transaction.event().ifPresent(this::insert);
      }
      case RowsDeleted(long upTo) -> outbox.headMap(upTo, true).clear();
      case Lease granted -> lease = granted;
      case Tables tables -> {
        tables.latest().forEach(event -> latestByKey.put(event.key(), event));
        tables.outbox().forEach(event -> outbox.put(event.sequence(), event));
        lastSequence = tables.lastSequence();
      }
    }
  }

  private void insert(Event event) {
    latestByKey.put(event.key(), event);
    outbox.put(event.sequence(), event);
    lastSequence = event.sequence();
  }

  @Override
  protected List<Change> snapshot() {
    List<Change> changes =
        replies.snapshot((id, result) -> new Transaction(id, result, Optional.empty()));
    changes.add(
        new Tables(List.copyOf(latestByKey.values()), List.copyOf(outbox.values()), lastSequence));
    changes.add(lease);
    return changes;
  }
}
