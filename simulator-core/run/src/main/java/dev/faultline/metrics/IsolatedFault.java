package dev.faultline.metrics;

import dev.faultline.servicelevel.ServiceLevels;
import java.util.function.DoubleBinaryOperator;
import java.util.function.ToDoubleFunction;

/**
 * The two runs that show whether a fault slowed service, or another that is close to it. Both have
 * the earlier faults, and neither has the later ones.
 */
record IsolatedFault(ServiceLevels with, ServiceLevels without) {
  /** A smaller factor between two runs may be noise. */
  static final double MIN_FACTOR = 1.2;

  /**
   * Returns whether the fault worsens a figure, and later faults are not mainly why it is so far
   * from normal: without them it is still off by a factor of two, or by a larger one than they add.
   */
  boolean causes(ToDoubleFunction<ServiceLevels> figure, double normal, double actual) {
    double own = figure.applyAsDouble(with);
    DoubleBinaryOperator worsening = (from, to) -> actual > normal ? to / from : from / to;
    double alone = worsening.applyAsDouble(normal, own);
    return worsening.applyAsDouble(figure.applyAsDouble(without), own) >= MIN_FACTOR
        && (alone >= 2 || alone >= worsening.applyAsDouble(own, actual));
  }
}
