package dev.faultline.random;

/** Bounds on sampled values. */
final class SampledValueBounds {
  static final double BELOW_ONE = Math.nextDown(1.0);

  private SampledValueBounds() {}

  static long clamp(double nanos) {
    return (long) Math.max(0, Math.min(nanos, Distribution.MAX_NANOS));
  }
}
