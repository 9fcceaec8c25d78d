package dev.faultline.simulation;

import org.apiguardian.api.API;

/**
 * What a system tolerates without breaking a promise. Duplication and reordering of messages are
 * always within the budget; so is everything else that a network does, unless {@code timing} says
 * otherwise.
 *
 * @param stopped how many servers may be down, paused or cut off at once for it to stay available;
 *     one that lost its disk counts as stopped for good, until an order names it
 * @param wiped how many servers may be without the disk that they had, at once: from its loss until
 *     an order names the server, or for good
 * @param clocks what it relies on to stay safe
 * @param diskDamage does it stay safe when synced records turn out damaged?
 * @param timing what it relies on to stay safe of the network, of the pace of its servers, and of
 *     wall clocks
 */
@API(status = API.Status.STABLE)
public record FaultBudget(
    int stopped, int wiped, ClockAssumption clocks, boolean diskDamage, TimingAssumption timing) {
  /** For a system that is safe on any network, however long its servers stand still. */
  public FaultBudget(int stopped, int wiped, ClockAssumption clocks, boolean diskDamage) {
    this(stopped, wiped, clocks, diskDamage, TimingAssumption.NONE);
  }

  /** The budget of a crash-tolerant majority system of {@code nodes} servers: f of 2f + 1. */
  public static FaultBudget majority(int nodes) {
    return new FaultBudget((nodes - 1) / 2, 0, new ClockAssumption.None(), false);
  }

  /** What two systems both tolerate. */
  public FaultBudget and(FaultBudget other) {
    return new FaultBudget(
        Math.min(stopped, other.stopped),
        Math.min(wiped, other.wiped),
        clocks.and(other.clocks),
        diskDamage && other.diskDamage,
        timing.and(other.timing));
  }

  /** The same budget under another assumption about clocks. */
  public FaultBudget assuming(ClockAssumption other) {
    return new FaultBudget(stopped, wiped, other, diskDamage, timing);
  }

  /** The same budget under another assumption about the network, servers and wall clocks. */
  public FaultBudget assuming(TimingAssumption other) {
    return new FaultBudget(stopped, wiped, clocks, diskDamage, other);
  }
}
