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
 * Coverage-guided search. It keeps a corpus of scenarios that reached new coverage, and mutates
 * them. A coverage point is a pair of consecutive fact kinds together with how often it occurred;
 * see {@link FactPathCoverage}. Scenarios with the rarest points are mutated most often, as in
 * AFLFast (Böhme, Pham and Roychoudhury, CCS 2016). Half of the seeds draw a new scenario instead.
 */
final class CoverageGuidedStrategy implements Strategy {
  /** Beyond this many scenarios, the one whose coverage is least rare is evicted. */
  private static final int MAX_CORPUS_SIZE = 256;

  /** A mutation starts from the rarest of this many randomly chosen corpus scenarios. */
  private static final int TOURNAMENT_SIZE = 4;

  private static final long RANDOM_KEY = Hash.of("coverage");

  private final LongFunction<Scenario> swarm;
  private final Predicate<Scenario> permitted;
  private final List<CorpusEntry> corpus = new ArrayList<>();

  /** For each coverage point of {@link FactPathCoverage}, the number of runs that reached it. */
  private final int[] reached = new int[FactPathCoverage.COMBINATIONS];

  private record CorpusEntry(Scenario scenario, BitSet combinations) {}

  /** A mutated scenario runs only if {@code permitted}, because it may exceed the fault budget. */
  CoverageGuidedStrategy(LongFunction<Scenario> swarm, Predicate<Scenario> permitted) {
    this.swarm = swarm;
    this.permitted = permitted;
  }

  @Override
  public Trial next(long seed) {
    KeyedRandom random = new KeyedRandom(Hash.combine(RANDOM_KEY, seed));
    Scenario drawn = swarm.apply(seed);
    if (corpus.isEmpty() || random.nextBoolean()) {
      return new Trial(drawn, new FactPathCoverage());
    }
    Scenario changed = ScenarioMutator.of(parent(random), drawn, random);
    return new Trial(permitted.test(changed) ? changed : drawn, new FactPathCoverage());
  }

  private Scenario parent(KeyedRandom random) {
    CorpusEntry best = corpus.get(random.nextInt(corpus.size()));
    for (int i = 1; i < TOURNAMENT_SIZE; i++) {
      CorpusEntry other = corpus.get(random.nextInt(corpus.size()));
      best = rarity(other) < rarity(best) ? other : best;
    }
    return best.scenario();
  }

  /** Returns how many runs reached the rarest coverage point of a corpus entry. */
  private int rarity(CorpusEntry one) {
    return one.combinations().stream().map(combination -> reached[combination]).min().orElse(0);
  }

  @Override
  public void learn(Trial trial, SeedRun run) {
    BitSet combinations = ((FactPathCoverage) trial.observer()).combinations();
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
