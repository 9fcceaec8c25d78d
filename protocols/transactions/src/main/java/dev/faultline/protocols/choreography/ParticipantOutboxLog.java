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
 * The write-ahead log of a participant, with its transactional outbox. All changes and events that
 * one handler causes are written as one batch at the end of that handler.
 */
final class ParticipantOutboxLog {
  private final Context<?> context;
  private final SagaParticipantState service;
  private final ChoreographyRules rules;
  private final Consumer<OrderState> advance;
  private final Consumer<List<ParticipantLogRecord>> announce;
  private final DurableState<List<ParticipantLogRecord>> wal;
  private boolean recovered;

  // The batch of the current handler.
  private final List<ParticipantLogRecord> updates = new ArrayList<>();
  private final List<ParticipantLogRecord> emitted = new ArrayList<>();
  private final SequencedSet<Txid> changed = new LinkedHashSet<>();
  private boolean isOpen;

  /**
   * @param advance continues an order whose state has changed
   * @param announce receives the changes once they are durable
   */
  ParticipantOutboxLog(
      Context<?> context,
      int compactEvery,
      SagaParticipantState service,
      ChoreographyRules rules,
      Consumer<OrderState> advance,
      Consumer<List<ParticipantLogRecord>> announce) {
    this.context = context;
    this.service = service;
    this.rules = rules;
    this.advance = advance;
    this.announce = announce;
    this.wal =
        new DurableState<>(
            context.disk(), compactEvery, this::replay, () -> List.of(service.snapshot()));
  }

  void recover() throws LostWriteException {
    wal.recover();
    recovered = true;
  }

  /**
   * Applies a batch from the log, during recovery only. Later changes are applied one by one,
   * before their batch is appended.
   */
  private void replay(List<ParticipantLogRecord> batch) {
    if (!recovered) {
      batch.forEach(service::apply);
      service.dropEnded();
    }
  }

  /** Applies a change and adds it to the batch. */
  void append(ParticipantLogRecord update) {
    service.apply(update);
    updates.add(update);
    openBatch();
  }

  /** Adds an event to the outbox, and applies it locally. */
  void emit(Event event) {
    ParticipantLogRecord change = new ParticipantLogRecord.Enqueued(event);
    service.apply(change);
    emitted.add(change);
    markChanged(event.id());
  }

  /** Schedules an order to be advanced before the batch is written. */
  void markChanged(Txid id) {
    changed.add(id);
    openBatch();
  }

  private void openBatch() {
    if (!isOpen) {
      isOpen = true;
      context.defer(this::writeBatch);
    }
  }

  /** Advances the changed orders and writes the batch. */
  private void writeBatch() {
    while (!changed.isEmpty()) {
      advance.accept(service.state(changed.removeFirst()));
    }
    service.dropEnded();
    if (!updates.isEmpty() || !emitted.isEmpty()) {
      rules.write(wal, List.copyOf(updates), List.copyOf(emitted), announce);
    }
    updates.clear();
    emitted.clear();
    isOpen = false;
  }

  /** Removes acknowledged events from the outbox. If a crash loses this record, they are resent. */
  void published(List<Event> events) {
    ParticipantLogRecord change = new ParticipantLogRecord.Published(events);
    service.apply(change);
    wal.append(List.of(change));
  }

  /** Runs an action once the current batch is durable. */
  void whenDurable(Runnable action) {
    context.defer(() -> wal.whenDurable(action));
  }
}
