package dev.faultline.family.maelstrom;

import dev.faultline.check.Validation;
import dev.faultline.figures.MetricUnit;
import dev.faultline.metrics.MetricThreshold;

/** Tells which gates stay meaningful in a shorter run. */
final class Gates {
  static final String OK_FRACTION = "okFraction";

  private Gates() {}

  /** Returns whether the gate is total availability, which a single operation can violate. */
  static boolean holdsForEachOperation(Validation gate) {
    return gate instanceof MetricThreshold figure
        && figure.key().equals(OK_FRACTION)
        && figure.limits().stream()
            .allMatch(limit -> !limit.isUpper() && limit.in(MetricUnit.SHARE) >= 1);
  }
}
