package dev.faultline.campaign;

import dev.faultline.values.Hash;
import java.util.List;
import java.util.NavigableMap;
import java.util.SortedMap;
import java.util.TreeMap;

/** A fixed-size, uniform sample of the runs of a campaign. Samples of its ranges can be merged. */
final class RunSampler<R> {
  private static final int SIZE = 16;

  private final NavigableMap<Long, Long> seedOfHash = new TreeMap<>();
  private final SortedMap<Long, R> runOfSeed = new TreeMap<>();

  /** Considers a run for the sample, which keeps the runs whose seeds have the lowest hashes. */
  void offer(long seed, R run) {
    seedOfHash.put(Hash.mix(seed), seed);
    runOfSeed.put(seed, run);
    if (runOfSeed.size() > SIZE) {
      runOfSeed.remove(seedOfHash.pollLastEntry().getValue());
    }
  }

  List<R> runs() {
    return List.copyOf(runOfSeed.values());
  }
}
