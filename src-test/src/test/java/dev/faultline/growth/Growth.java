package dev.faultline.growth;

import java.io.Serializable;
import java.util.Locale;

/** The costs of a workload at one size, and at ten times that size. */
record Growth(Cost small, Cost large) implements Serializable {
  /** The most by which any cost may grow. */
  static final double LIMIT = 12;

  static Growth of(Workload workload, int size) throws Exception {
    // Loading and initializing classes would count as a fixed cost, and hide growth.
    workload.prepare(size).call();
    return new Growth(Cost.of(workload.prepare(size)), Cost.of(workload.prepare(10 * size)));
  }

  /**
   * Given the growth from a tenth of the smaller size, returns the growth of the two increases in
   * cost, which contain no fixed cost.
   */
  Growth ofIncreases(Growth previous) {
    return new Growth(previous.large.minus(previous.small), large.minus(small));
  }

  double steps() {
    return (double) large.steps() / small.steps();
  }

  double allocation() {
    return (double) large.allocatedBytes() / Math.max(1, small.allocatedBytes());
  }

  double retention() {
    return (double) large.retainedBytes() / small.retainedBytes();
  }

  double worst() {
    return Math.max(steps(), Math.max(allocation(), retention()));
  }

  @Override
  public String toString() {
    return String.format(
        Locale.ROOT,
        "steps %5.1f times (to %5.0f million), allocated %5.1f (%4.0f MB), retained %5.1f (%5.1f MB)",
        steps(),
        large.steps() / 1e6,
        allocation(),
        large.allocatedBytes() / 1e6,
        retention(),
        large.retainedBytes() / 1e6);
  }
}
