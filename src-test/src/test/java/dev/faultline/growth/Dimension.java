package dev.faultline.growth;

/**
 * A workload that grows in one respect.
 *
 * @param size the smaller of the two sizes that are compared
 * @param limit the most by which any cost may grow
 * @param hasFixedCost whether {@linkplain Growth#ofIncreases increases} in cost are compared
 */
record Dimension(String name, int size, Workload workload, double limit, boolean hasFixedCost) {
  Dimension(String name, int size, Workload workload) {
    this(name, size, workload, Growth.LIMIT, false);
  }

  /** Sets the smaller size. */
  Dimension from(int smallerSize) {
    return new Dimension(name, smallerSize, workload, limit, hasFixedCost);
  }

  /** Makes this a known exception, with a limit of its own. */
  Dimension knownToGrow(double times) {
    return new Dimension(name, size, workload, times, hasFixedCost);
  }

  /** Leaves out a fixed cost that would hide a quadratic term. Linear work still grows tenfold. */
  Dimension withoutFixedCost() {
    return new Dimension(name, size, workload, limit, true);
  }
}
