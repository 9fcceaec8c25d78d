package dev.faultline.growth;

/**
 * A workload that grows in one respect.
 *
 * @param size the smaller of the two sizes that are compared
 * @param limit the most by which any cost may grow
 */
record Dimension(String name, int size, Workload workload, double limit) {
  Dimension(String name, int size, Workload workload) {
    this(name, size, workload, Growth.LIMIT);
  }

  /** Makes this a known exception, with a limit of its own. */
  Dimension knownToGrow(double times) {
    return new Dimension(name, size, workload, times);
  }
}
