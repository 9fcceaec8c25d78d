package com.example.outbox;

import com.example.outbox.IdempotentConsumer.Change;
import com.example.outbox.OutboxMessage.Event;
import dev.faultline.protocols.kit.DurableState;
import dev.faultline.protocols.kit.RequestId;
import dev.faultline.values.NodeId;
import java.util.List;
import java.util.NavigableMap;
import java.util.Set;

/** The decisions on which delivery depends. Each flaw overrides one. */
class OutboxRules {
  /** Whether a batch counts as published when the relay stops retrying it. */
  boolean marksAbandonedBatch() {
    return false;
  }

  long sequenceAfterRestart(long logged, NavigableMap<Long, Event> outbox) {
    return logged;
  }

  /** The relays share one id, so that a new lease holder fences the old one. */
  String producerId(NodeId relay) {
    return "outbox";
  }

  void commit(DurableState<Change> log, Change transaction, Runnable done) {
    log.append(transaction);
    log.whenDurable(done);
  }

  /** The first attempt may still be waiting for its sync. */
  void acknowledgeRetry(DurableState<?> log, Runnable acknowledge) {
    log.whenDurable(acknowledge);
  }

  /** The window stays as the log rebuilt it. */
  void restoreWindow(Set<RequestId> window) {}

  static final class RetriesExhausted extends OutboxRules {
    @Override
    boolean marksAbandonedBatch() {
      return true;
    }
  }

  static final class SequenceReset extends OutboxRules {
    @Override
    long sequenceAfterRestart(long logged, NavigableMap<Long, Event> outbox) {
      return outbox.isEmpty() ? 0 : outbox.lastKey();
    }
  }

  static final class ZombieRelay extends OutboxRules {
    @Override
    String producerId(NodeId relay) {
      return "outbox-" + relay.name();
    }
  }

  static final class SeparateCheckpoint extends OutboxRules {
    @Override
    void commit(DurableState<Change> log, Change transaction, Runnable done) {
      Change checkpoint = new Change(List.of(), transaction.ids(), transaction.offset());
      super.commit(
          log,
          new Change(transaction.entries(), List.of(), 0),
          () -> super.commit(log, checkpoint, done));
    }
  }

  static final class EarlyRetryAck extends OutboxRules {
    @Override
    void acknowledgeRetry(DurableState<?> log, Runnable acknowledge) {
      acknowledge.run();
    }
  }

  static final class VolatileWindow extends OutboxRules {
    @Override
    void restoreWindow(Set<RequestId> window) {
      window.clear();
    }
  }
}
