package com.example.chain;

import dev.faultline.protocols.kit.DurableState;
import dev.faultline.values.NodeId;
import java.util.List;
import java.util.Map;

/** The rules on which safety depends. Each flaw overrides one. */
class ChainRules {
  /** Until the tail has an update, reads do not see it and a failure can undo it. */
  boolean mayRepeatReply(long sequence, long committed) {
    return sequence <= committed;
  }

  boolean mayRead(boolean hasLease, boolean hasState) {
    return hasLease && hasState;
  }

  /** A server that restarts in time keeps its place, so it must never be behind its successor. */
  void forward(DurableState<?> log, Runnable send) {
    log.whenDurable(send);
  }

  /** The master counts from the heartbeat's arrival, and only its departure is surely earlier. */
  long leaseStart(long heartbeatSent, long grantReceived) {
    return heartbeatSent;
  }

  /** The servers to which a master may have granted a lease just before it restarted. */
  List<NodeId> presumedAlive(Chain chain) {
    return chain.route();
  }

  /** A new head assigns the sequence numbers of unapplied updates again. */
  void enterEpoch(Map<Long, Store.Update> inbox) {
    inbox.clear();
  }

  static final class EarlyRetryReply extends ChainRules {
    @Override
    boolean mayRepeatReply(long sequence, long committed) {
      return true;
    }
  }

  static final class ReadBeforeTransfer extends ChainRules {
    @Override
    boolean mayRead(boolean hasLease, boolean hasState) {
      return hasLease;
    }
  }

  static final class ForwardBeforeSync extends ChainRules {
    @Override
    void forward(DurableState<?> log, Runnable send) {
      log.whenDurable(() -> {});
      send.run();
    }
  }

  static final class LeaseFromReceipt extends ChainRules {
    @Override
    long leaseStart(long heartbeatSent, long grantReceived) {
      return grantReceived;
    }
  }

  static final class NoGracePeriod extends ChainRules {
    @Override
    List<NodeId> presumedAlive(Chain chain) {
      return List.of();
    }
  }

  static final class StaleInbox extends ChainRules {
    @Override
    void enterEpoch(Map<Long, Store.Update> inbox) {}
  }
}
