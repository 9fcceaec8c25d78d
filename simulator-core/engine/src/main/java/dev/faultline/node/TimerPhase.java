package dev.faultline.node;

import static dev.faultline.node.EngineCorrection.TIMERS_HAVE_RANDOM_PHASES;

import java.time.Duration;

/**
 * Randomises the phase of periodic timers. Nodes start together, so without this their timers would
 * fire at the same times under every seed, and a fault at a fixed time would always hit the same
 * case, often the easiest.
 */
public final class TimerPhase {
  private TimerPhase() {}

  /** Returns whether periodic timers first fire after a random delay in this run. */
  public static boolean isDrawn(Context<?> context) {
    return TIMERS_HAVE_RANDOM_PHASES.appliesIn(context);
  }

  /**
   * Returns the delay until a periodic timer first fires: uniform, above 0 and at most the period,
   * so leases and bounds that rely on the period hold. Unless it {@linkplain #isDrawn is drawn}, it
   * is the period.
   */
  public static Duration firstDelay(Context<?> context, Duration period) {
    return isDrawn(context) && period.isPositive()
        ? period.minusNanos(context.random().nextLong(period.toNanos()))
        : period;
  }
}
