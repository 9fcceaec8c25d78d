package dev.faultline.metrics;

import dev.faultline.servicelevel.ServiceLevels;

/**
 * The two runs that show whether a fault slowed service, or another that overlaps it. Both have the
 * earlier faults, and neither has the later ones.
 */
record IsolatedFault(ServiceLevels with, ServiceLevels without) {
  /** A fault contributes to a slowdown if it makes service slower by this factor. */
  static final double CONTRIBUTION = 1.2;
}
