package dev.faultline.node;

import java.time.Duration;

/**
 * Randomises the phase of periodic timers. Nodes start together, so without this their timers would
 * fire at the same times under every seed, and a fault at a fixed time would always hit the same
 * case, often the easiest.
 */
public final class TimerPhase {
  private TimerPhase() {}

  /**
   * Returns the delay until a periodic timer first fires: uniform, above 0 and at most the period,
   * so leases and bounds that rely on the period hold.
   */
  public static Duration firstDelay(Context<?> context, Duration period) {
    return period.isPositive()
        ? period.minusNanos(context.random().nextLong(period.toNanos()))
        : period;
  }
}
