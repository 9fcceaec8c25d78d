package dev.faultline.simulation;

import dev.faultline.values.Drift;
import org.apiguardian.api.API;

/** The assumption about clock drift that a system needs for safety. */
@API(status = API.Status.STABLE)
public sealed interface ClockAssumption {
  /** The system tolerates any clock behaviour. */
  record None() implements ClockAssumption {}

  /**
   * Drift is bounded: every clock runs at nearly the true rate. Wall clocks may still be wrong or
   * jump, because the system measures only elapsed time.
   *
   * @param most how much faster or slower a clock may run, not negative
   */
  record Rates(Drift most) implements ClockAssumption {
    public Rates {
      if (most.partsPerBillion() < 0) {
        throw new IllegalArgumentException("the maximum drift must not be negative, got " + most);
      }
    }
  }

  /** Returns the stricter of the two assumptions. */
  default ClockAssumption and(ClockAssumption other) {
    return switch (this) {
      case None() -> other;
      case Rates(Drift most) -> other.allows(most) ? this : other;
    };
  }

  /** Returns whether the assumption allows this drift. */
  default boolean allows(Drift drift) {
    return nearest(drift).equals(drift);
  }

  /** Clamps a drift to the range that the assumption allows. */
  default Drift nearest(Drift drift) {
    return switch (this) {
      case None() -> drift;
      case Rates(Drift most) ->
          new Drift(
              Math.clamp(drift.partsPerBillion(), -most.partsPerBillion(), most.partsPerBillion()));
    };
  }
}
