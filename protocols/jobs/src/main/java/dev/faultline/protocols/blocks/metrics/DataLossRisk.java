package dev.faultline.protocols.blocks.metrics;

/**
 * What a placement loses when some data nodes, chosen uniformly at random, fail together.
 *
 * @param probability that at least one block loses all of its replicas
 * @param standardError of the probability
 * @param meanBlocks the exact mean of the lost blocks over all failures, including harmless ones
 */
public record DataLossRisk(
    double probability, double standardError, double meanBlocks, double meanBytes) {
  public static DataLossRisk of(CopysetsInUse sets, int failures) {
    return new DataLossProbabilityEstimator(sets, failures).estimate();
  }

  public double bytesPerLoss() {
    return meanBytes / probability;
  }
}
