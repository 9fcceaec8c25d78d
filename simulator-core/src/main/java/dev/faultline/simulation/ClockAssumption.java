package dev.faultline.simulation;

import dev.faultline.values.Drift;
import org.apiguardian.api.API;

/** What a system relies on to stay safe, as far as clocks are concerned. */
@API(status = API.Status.STABLE)
public sealed interface ClockAssumption {
  /** Clocks may do anything. */
  record None() implements ClockAssumption {}

  /**
   * Every clock runs at nearly the rate of true time. Wall clocks may be wrong and may jump all the
   * same: what is measured is how long something takes.
   *
   * @param most how much faster or slower a clock may run, not negative
   */
  record Rates(Drift most) implements ClockAssumption {
    public Rates {
      if (most.partsPerBillion() < 0) {
        throw new IllegalArgumentException("the greatest drift is not negative, got " + most);
      }
    }
  }

  /** What two systems rely on together. */
  default ClockAssumption and(ClockAssumption other) {
    return switch (this) {
      case None() -> other;
      case Rates(Drift most) -> other.allows(most) ? this : other;
    };
  }

  /** Does it hold when a clock drifts so much? */
  default boolean allows(Drift drift) {
    return nearest(drift).equals(drift);
  }

  /** The drift that comes nearest to one, of those under which it holds. */
  default Drift nearest(Drift drift) {
    return switch (this) {
      case None() -> drift;
      case Rates(Drift most) ->
          new Drift(
              Math.clamp(drift.partsPerBillion(), -most.partsPerBillion(), most.partsPerBillion()));
    };
  }
}
