package dev.faultline.campaign.search;

import dev.faultline.campaign.run.SeedRun;
import dev.faultline.random.KeyedRandom;
import dev.faultline.scenario.Scenario;
import dev.faultline.values.Hash;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Comparator;
import java.util.List;
import java.util.function.LongFunction;
import java.util.function.Predicate;
import java.util.stream.IntStream;

/**
 * Coverage-guided search. It keeps a corpus of scenarios that reached new combinations of facts,
 * and mutates them. Those with the rarest combinations are mutated most often, as in AFLFast
 * (Böhme, Pham and Roychoudhury, CCS 2016). Half of the seeds draw a new scenario.
 */
final class CoverageStrategy implements Strategy {
  /** The size limit of the corpus. The entry with the most common combinations is evicted. */
  private static final int MAX_CORPUS_SIZE = 256;

  /** The tournament size: the rarest of this many random entries is mutated. */
  private static final int TOURNAMENT_SIZE = 4;

  private static final long RANDOM_KEY = Hash.of("coverage");

  private final LongFunction<Scenario> swarm;
  private final Predicate<Scenario> permitted;
  private final List<CorpusEntry> corpus = new ArrayList<>();

  /** How many runs reached each combination. */
  private final int[] reached = new int[FactPaths.COMBINATIONS];

  private record CorpusEntry(Scenario scenario, BitSet combinations) {}

  /**
   * @param permitted tests whether a mutated scenario may run; it may exceed the fault budget
   */
  CoverageStrategy(LongFunction<Scenario> swarm, Predicate<Scenario> permitted) {
    this.swarm = swarm;
    this.permitted = permitted;
  }

  @Override
  public Trial next(long seed) {
    KeyedRandom random = new KeyedRandom(Hash.combine(RANDOM_KEY, seed));
    Scenario drawn = swarm.apply(seed);
    if (corpus.isEmpty() || random.nextBoolean()) {
      return new Trial(drawn, new FactPaths());
    }
    Scenario changed = Mutation.of(parent(random), drawn, random);
    return new Trial(permitted.test(changed) ? changed : drawn, new FactPaths());
  }

  private Scenario parent(KeyedRandom random) {
    CorpusEntry best = corpus.get(random.nextInt(corpus.size()));
    for (int i = 1; i < TOURNAMENT_SIZE; i++) {
      CorpusEntry other = corpus.get(random.nextInt(corpus.size()));
      best = rarity(other) < rarity(best) ? other : best;
    }
    return best.scenario();
  }

  /** How many runs reached the rarest of the combinations. */
  private int rarity(CorpusEntry one) {
    return one.combinations().stream().map(combination -> reached[combination]).min().orElse(0);
  }

  @Override
  public void learn(Trial trial, SeedRun run) {
    BitSet combinations = ((FactPaths) trial.observer()).combinations();
    boolean isNew = combinations.stream().anyMatch(combination -> reached[combination] == 0);
    combinations.stream().forEach(combination -> reached[combination]++);
    if (isNew && !run.failed()) {
      keep(new CorpusEntry(trial.scenario(), combinations));
    }
  }

  private void keep(CorpusEntry one) {
    corpus.add(one);
    if (corpus.size() > MAX_CORPUS_SIZE) {
      corpus.remove(
          IntStream.range(0, corpus.size())
              .boxed()
              .max(Comparator.comparingInt(place -> rarity(corpus.get(place))))
              .orElseThrow()
              .intValue());
    }
  }
}
