package dev.faultline.protocols.leaderless.metrics;

import dev.faultline.diagnostic.Diagnostic;
import dev.faultline.figures.Metric;
import dev.faultline.figures.MetricValue;
import dev.faultline.protocols.leaderless.QuorumFact.RingChanged;
import dev.faultline.protocols.leaderless.ring.RingState;
import dev.faultline.trace.Fact;
import dev.faultline.values.NodeId;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * Times the longest range movement. It stops at the end of the load, because the recovery phase
 * lifts the limits of the network.
 */
final class RangeMovementDurationTracker {
  private final long durationNanos;
  private final BlockedRingChangeDetector blockedChange = new BlockedRingChangeDetector();
  private OptionalLong movingSince = OptionalLong.empty();
  private long longestNanos;
  private boolean hasMoved;

  RangeMovementDurationTracker(long durationNanos) {
    this.durationNanos = durationNanos;
  }

  void on(Fact fact, NodeId node, long time) {
    boolean inRecovery = time >= durationNanos;
    blockedChange.on(fact, node, inRecovery);
    if (fact instanceof RingChanged(RingState ring) && !inRecovery) {
      long since = movingSince.orElse(time);
      hasMoved = true;
      longestNanos = Math.max(longestNanos, time - since);
      movingSince = ring.isStable() ? OptionalLong.empty() : OptionalLong.of(since);
    }
  }

  /** Returns whether a movement began during the load. */
  boolean hasMoved() {
    return hasMoved;
  }

  Optional<Diagnostic> diagnose(boolean isDynamo) {
    return blockedChange.diagnose(isDynamo);
  }

  MetricValue longest(Metric figure, long end) {
    if (blockedChange.blankParticipant().isPresent()) {
      return figure.unmeasured("a range movement waits for a server that has lost its disk");
    }
    if (blockedChange.outlastedLoad()) {
      return figure.unmeasured(
          "a range movement was blocked until the recovery phase restarted a dead server");
    }
    if (movingSince.isPresent()) {
      return figure.atLeast(
          (double) Math.max(longestNanos, Math.min(end, durationNanos) - movingSince.getAsLong()),
          "a range movement had not finished when the load ended; raise duration");
    }
    return hasMoved
        ? figure.exactly((double) longestNanos)
        : figure.unmeasured("no server joined or left during the load");
  }
}
