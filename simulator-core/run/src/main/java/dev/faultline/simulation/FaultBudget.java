package dev.faultline.simulation;

import org.apiguardian.api.API;

/**
 * The faults that a system tolerates without losing its guarantees. Message duplication and
 * reordering are always within the budget, and so are all other network faults unless {@code
 * timing} excludes them.
 *
 * @param stopped how many servers may be down, paused or partitioned at once while it stays
 *     available; a wiped server counts as stopped until an admin command names it
 * @param wiped how many servers may have lost their disk at once; a server counts until an admin
 *     command names it
 * @param clocks the clock drift assumption that safety depends on
 * @param diskDamage whether it stays safe when synced records are corrupted
 * @param timing the assumptions about the network, pauses and wall clocks that safety depends on
 */
@API(status = API.Status.STABLE)
public record FaultBudget(
    int stopped, int wiped, ClockAssumption clocks, boolean diskDamage, TimingAssumption timing) {
  /** Creates the budget of a system that is safe on any network and under any pause. */
  public FaultBudget(int stopped, int wiped, ClockAssumption clocks, boolean diskDamage) {
    this(stopped, wiped, clocks, diskDamage, TimingAssumption.NONE);
  }

  /** The budget of a crash-tolerant majority system of {@code nodes} servers: f of 2f + 1. */
  public static FaultBudget majority(int nodes) {
    return new FaultBudget((nodes - 1) / 2, 0, new ClockAssumption.None(), false);
  }

  /** Returns the fault budget that contains only the faults that both budgets allow. */
  public FaultBudget and(FaultBudget other) {
    return new FaultBudget(
        Math.min(stopped, other.stopped),
        Math.min(wiped, other.wiped),
        clocks.and(other.clocks),
        diskDamage && other.diskDamage,
        timing.and(other.timing));
  }

  /** Returns a copy with another clock assumption. */
  public FaultBudget assuming(ClockAssumption other) {
    return new FaultBudget(stopped, wiped, other, diskDamage, timing);
  }

  /** Returns a copy with another timing assumption. */
  public FaultBudget assuming(TimingAssumption other) {
    return new FaultBudget(stopped, wiped, clocks, diskDamage, other);
  }
}
