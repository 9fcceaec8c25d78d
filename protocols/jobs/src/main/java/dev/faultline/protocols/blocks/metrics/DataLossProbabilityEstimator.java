package dev.faultline.protocols.blocks.metrics;

import dev.faultline.random.KeyedRandom;
import dev.faultline.values.Hash;
import java.util.Arrays;
import java.util.BitSet;
import java.util.function.DoubleSupplier;
import java.util.random.RandomGenerator;

/**
 * Computes the probability that randomly failing nodes include a whole replica set. The usual
 * formula treats the sets as independent, which overstates the risk where they share nodes, as
 * rack-aware ones do. Importance sampling is unbiased for any placement, and stays accurate near 0
 * and near 1.
 */
final class DataLossProbabilityEstimator {
  private static final int MIN_SAMPLES = 50;
  private static final int MAX_SAMPLES = 20_000;

  /** How many replica sets all samples together may visit. */
  private static final double WORK_LIMIT = 2e7;

  private final CopysetsInUse sets;
  private final int nodes;
  private final int failures;
  private final RandomGenerator random = new KeyedRandom(Hash.of("loss"));

  /** By size: the probability that all nodes of one set fail. */
  private final double[] setFailure;

  private final BitSet failed = new BitSet();

  /** The nodes that have failed, or are the last survivor of a set. */
  private final BitSet excluded = new BitSet();

  private final BitSet soleHolders = new BitSet();
  private final int[] setsOfSize;
  private int[][] setsOfNode = {};

  DataLossProbabilityEstimator(CopysetsInUse sets, int failures) {
    this.sets = sets;
    this.nodes = sets.nodeCount();
    this.failures = failures;
    setFailure = new double[nodes + 1];
    setFailure[0] = 1;
    for (int size = 0; size < failures; size++) {
      setFailure[size + 1] = setFailure[size] * (failures - size) / (nodes - size);
    }
    setsOfSize = new int[nodes + 1];
    for (int set = 0; set < sets.count(); set++) {
      setsOfSize[sets.size(set)]++;
      if (sets.size(set) == 1) {
        soleHolders.set(sets.member(set, 0));
      }
    }
  }

  DataLossRisk estimate() {
    double blocks = 0;
    double bytes = 0;
    double lostSets = 0;
    for (int size = 1; size <= failures; size++) {
      blocks += setFailure[size] * (double) sets.blocksWithReplicas(size);
      bytes += setFailure[size] * sets.bytesWithReplicas(size);
      lostSets += setFailure[size] * setsOfSize[size];
    }
    if (Arrays.stream(setsOfSize, 0, failures).sum() == 0) {
      // At most one set can be lost, so the probabilities add up.
      return new DataLossRisk(lostSets > 1 - 1e-12 ? 1 : lostSets, 0, blocks, bytes);
    }
    setsOfNode = sets.byNode();
    double meanDegree = Arrays.stream(setsOfNode).mapToInt(of -> of.length).average().orElseThrow();
    int count =
        Math.clamp((long) (WORK_LIMIT / (failures * (meanDegree + 1))), MIN_SAMPLES, MAX_SAMPLES);
    // The two samplers have about the same variance at this number of lost sets.
    boolean isRare = lostSets <= Math.min(1, Math.sqrt(2.0 * failures / nodes));
    DoubleSupplier sampler = isRare ? rareLossSampler(lostSets) : () -> 1 - sampleSurvival();
    double mean = 0;
    double squares = 0;
    for (int i = 1; i <= count; i++) {
      failed.clear();
      double deviation = sampler.getAsDouble() - mean;
      mean += deviation / i;
      squares += deviation * deviation * (i - 1) / i;
    }
    return new DataLossRisk(mean, Math.sqrt(squares / (count - 1) / count), blocks, bytes);
  }

  /**
   * The Karp-Luby estimator: fails one set, drawn by its probability, and random other nodes.
   * Dividing by the number of lost sets counts each combination of failures once.
   */
  private DoubleSupplier rareLossSampler(double meanLostSets) {
    double[] cumulative = new double[sets.count()];
    Arrays.setAll(
        cumulative, set -> (set == 0 ? 0 : cumulative[set - 1]) + setFailure[sets.size(set)]);
    return () -> {
      int found =
          Arrays.binarySearch(cumulative, random.nextDouble() * cumulative[cumulative.length - 1]);
      int set = found < 0 ? ~found : found;
      int lost = 0;
      for (int i = 0; i < failures; i++) {
        lost += fail(i < sets.size(set) ? sets.member(set, i) : pickOutside(failed));
      }
      return meanLostSets / lost;
    };
  }

  /**
   * Fails one harmless node after another, and multiplies the probabilities of picking such a node.
   */
  private double sampleSurvival() {
    excluded.clear();
    excluded.or(soleHolders);
    double survival = 1;
    for (int i = 0; i < failures; i++) {
      survival *= (double) (nodes - excluded.cardinality()) / (nodes - i);
      if (survival < 1e-18) {
        return 0;
      }
      fail(pickOutside(excluded));
    }
    return survival;
  }

  /** Returns how many sets lose their last node. */
  private int fail(int node) {
    failed.set(node);
    excluded.set(node);
    int lost = 0;
    for (int set : setsOfNode[node]) {
      int survivors = 0;
      int survivor = node;
      for (int i = 0; i < sets.size(set); i++) {
        if (!failed.get(sets.member(set, i))) {
          survivors++;
          survivor = sets.member(set, i);
        }
      }
      if (survivors == 0) {
        lost++;
      } else if (survivors == 1) {
        excluded.set(survivor);
      }
    }
    return lost;
  }

  private int pickOutside(BitSet taken) {
    int node;
    do {
      node = random.nextInt(nodes);
    } while (taken.get(node));
    return node;
  }
}
