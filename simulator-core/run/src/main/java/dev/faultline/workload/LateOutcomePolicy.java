package dev.faultline.workload;

import dev.faultline.fault.FaultSpan;
import dev.faultline.history.Operation;
import dev.faultline.history.Outcome;
import java.util.Arrays;
import java.util.List;
import java.util.OptionalLong;

/**
 * Decides which outcomes in the recovery phase are due to that phase, which ends the faults and
 * perhaps the load. They say nothing about the fault phase.
 */
final class LateOutcomePolicy {
  /**
   * The system has stalled if one in so many open operations is overdue; a normal tail has fewer.
   */
  private static final int STALLED_ONE_IN = 4;

  private final long end;
  private final OverdueOperationPolicy ages;
  private final LongWaits longWaits;

  /** From when on a response ends a stall, and is no success. */
  private long stalledFrom = Long.MAX_VALUE;

  /** Only the operations that were scheduled before this time belong to the stall. */
  private long stallScheduledBefore = Long.MAX_VALUE;

  private boolean healsOnlyOldFaults;
  private long lastLossScheduled = Long.MIN_VALUE;

  /** When the first of the losses since the last success ended, and for how long they went on. */
  private OptionalLong failingSince = OptionalLong.empty();

  private long failingNanos;

  LateOutcomePolicy(long end, OverdueOperationPolicy ages) {
    this.end = end;
    this.ages = ages;
    this.longWaits = new LongWaits(end);
  }

  /** A refusal ends a wait, but no outage: it may not have needed the part that is down. */
  void addRefusal(Operation operation) {
    longWaits.add(operation, /* isLost= */ false);
  }

  /** Records an operation whose outcome counts. */
  void add(Operation operation, boolean isLost) {
    longWaits.add(operation, isLost);
    if (!isLost) {
      failingSince = OptionalLong.empty();
      failingNanos = 0;
    } else if (operation.intended() < end) {
      failingSince = OptionalLong.of(failingSince.orElse(operation.completed()));
      failingNanos = operation.completed() - failingSince.getAsLong();
      lastLossScheduled = Math.max(lastLossScheduled, operation.intended());
    }
  }

  /**
   * Determines whether the fault phase ended in a stall.
   *
   * @param scheduledTimes those of the operations that are open now
   */
  void endFaultPhase(long[] scheduledTimes, FaultPhaseEnd state) {
    boolean saturated = state.saturated();
    List<FaultSpan> faults =
        state.faults().stream().filter(fault -> fault.skipped().isEmpty()).toList();
    long healed = faults.stream().mapToLong(FaultSpan::spent).max().orElse(0);
    long limit = overdueAge(saturated);
    healsOnlyOldFaults =
        healed >= end && faults.stream().allMatch(fault -> lastChange(fault) < end - limit);

    long age = ageOfOldestQuarter(scheduledTimes);
    if (!isStall(scheduledTimes, limit, state)) {
      return;
    }
    if (saturated || healed >= end) {
      stalledFrom = 0;
      return;
    }
    // With nothing to heal, operations that were just released succeed without a recovery phase.
    long responseTime = Math.max(ages.overdue(), ages.backlog());
    stalledFrom = longWaits.resumedAt(age, responseTime) + responseTime;
    // Requests that still hang from a fault say nothing about those that were sent after it.
    if (!isStall(
        Arrays.stream(scheduledTimes).filter(time -> time >= healed).toArray(), limit, state)) {
      stallScheduledBefore = healed;
    }
  }

  private boolean isStall(long[] scheduledTimes, long limit, FaultPhaseEnd state) {
    long age = ageOfOldestQuarter(scheduledTimes);
    return age >= limit
        && (state.saturated() || !longWaits.areSteady(age, scheduledTimes, state.queued()));
  }

  private long ageOfOldestQuarter(long[] scheduledTimes) {
    return end
        - Arrays.stream(scheduledTimes)
            .sorted()
            .skip(Math.max(0, scheduledTimes.length - 1) / STALLED_ONE_IN)
            .findFirst()
            .orElse(end);
  }

  private long overdueAge(boolean saturated) {
    long age = saturated ? Math.min(ages.backlog(), ages.overdue()) : ages.overdue();
    // In a long outage, timeouts can keep the open operations younger than that.
    return failingNanos >= age ? OverdueOperationPolicy.LONG_WAIT : age;
  }

  private long lastChange(FaultSpan fault) {
    return fault.spent() < end ? fault.spent() : fault.from();
  }

  /** Returns whether an operation succeeded only because the recovery phase ended a stall. */
  boolean isSuccessOfRecovery(Operation operation) {
    long age = end - operation.intended();
    return operation.completed() >= stalledFrom
        && operation.intended() < stallScheduledBefore
        && operation.outcome() instanceof Outcome.Ok<?>
        && age > 0
        && age >= ages.grace();
  }

  /**
   * Returns whether healing disturbed a healthy system just after an operation began, as when an
   * isolated server starts an election.
   */
  boolean isLossOfRecovery(Operation operation) {
    long age = end - operation.intended();
    return healsOnlyOldFaults
        && operation.outcome() instanceof Outcome.Unknown<?>
        && age > 0
        && age < OverdueOperationPolicy.LONGEST_GRACE
        && lastLossScheduled < end - ages.overdue();
  }
}
