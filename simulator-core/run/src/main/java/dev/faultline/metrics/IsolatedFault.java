package dev.faultline.metrics;

import dev.faultline.servicelevel.ServiceLevels;
import java.util.function.ToDoubleFunction;

/**
 * The two runs that show whether a fault slowed service, or another that is close to it. Both have
 * the earlier faults, and neither has the later ones.
 */
record IsolatedFault(ServiceLevels with, ServiceLevels without) {
  /** A smaller factor between two runs may be noise. */
  static final double MIN_FACTOR = 1.2;

  /**
   * Returns whether the fault worsens a figure, and whether at least half of the figure's change
   * from normal to actual occurs without later faults.
   */
  boolean causes(ToDoubleFunction<ServiceLevels> figure, double normal, double actual) {
    double own = figure.applyAsDouble(with);
    double earlier = figure.applyAsDouble(without);
    boolean worsens = actual > normal ? own >= MIN_FACTOR * earlier : earlier > MIN_FACTOR * own;
    return worsens && (own - normal) / (actual - normal) >= 0.5;
  }
}
