package dev.faultline.work;

import dev.faultline.values.Require;

/**
 * The CPU settings of a container, as in a Linux control group.
 *
 * @param weight its share of a saturated host, relative to the other containers; above 0
 * @param limitCores its CFS quota divided by the period; infinite for no limit
 * @param parallelism the number of cores that its process can use at once
 */
public record CpuLimits(double weight, double limitCores, int parallelism) {
  public CpuLimits {
    if (!(weight > 0 && limitCores > 0)) {
      throw new IllegalArgumentException(
          "weight and limit must be above 0, got " + weight + " and " + limitCores);
    }
    Require.atLeast(1, "parallelism", parallelism);
  }
}
