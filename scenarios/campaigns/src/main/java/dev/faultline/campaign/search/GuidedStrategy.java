package dev.faultline.campaign.search;

import dev.faultline.campaign.run.SeedRun;
import dev.faultline.campaign.search.GuidedScenarios.Generator;
import dev.faultline.scenario.Scenario;
import java.util.HashMap;
import java.util.Map;
import java.util.OptionalLong;
import java.util.function.Function;
import java.util.function.LongPredicate;

/**
 * Generates each seed from the runs of the earlier rounds of its block. Blocks are short and start
 * at fixed seeds, so a scenario is still a function of its seed, and a shard repeats at most half a
 * block. Under {@link Search#COVERAGE} the whole campaign is one block.
 */
final class GuidedStrategy implements Strategy {
  private static final int BLOCK = 32;

  // The rounds have 4, 4, 8, 16, 16, … seeds, which can run in parallel.
  private static final int FIRST_ROUND = 4;
  private static final int LONGEST_ROUND = 16;

  private final Generator first;
  private final LongPredicate isReserved;
  private final Function<Scenario, SeedRun> runner;
  private final Search search;

  /** The runs that {@link #generator} has yet to learn from; never iterated. */
  private final Map<Long, SeedRun> runs = new HashMap<>();

  /** It has learned from the first {@link #learned} seeds of {@link #block}. */
  private Generator generator;

  private OptionalLong block = OptionalLong.empty();
  private long learned;

  GuidedStrategy(
      Generator first,
      LongPredicate isReserved,
      Function<Scenario, SeedRun> runner,
      Search search) {
    this.first = first;
    this.isReserved = isReserved;
    this.runner = runner;
    this.search = search;
    this.generator = first;
  }

  private long blockOf(long seed) {
    return search.learns() ? block.orElse(seed) : seed - Math.floorMod(seed - 1, BLOCK);
  }

  /** Returns how many seeds, from the start of its block, are the input of a seed's generator. */
  private long inputCount(long seed) {
    long position = seed - blockOf(seed);
    if (isReserved.test(seed) || position < FIRST_ROUND) {
      return 0;
    }
    return position < LONGEST_ROUND
        ? Long.highestOneBit(position)
        : position - position % LONGEST_ROUND;
  }

  @Override
  public Trial next(long seed) {
    if (isReserved.test(seed)) {
      return Trial.of(first.scenario(seed));
    }
    long start = blockOf(seed);
    if (!block.equals(OptionalLong.of(start)) || learned > inputCount(seed)) {
      block = OptionalLong.of(start);
      generator = first;
      learned = 0;
      runs.clear();
    }
    while (learned < inputCount(seed)) {
      learnRound(start + learned, Math.clamp(learned, FIRST_ROUND, LONGEST_ROUND));
    }
    return Trial.of(scenario(seed));
  }

  private void learnRound(long from, int length) {
    Generator next = generator;
    for (int i = 0; i < length; i++) {
      if (!isReserved.test(from + i)) {
        SeedRun run = runs.remove(from + i);
        next = next.after(run != null ? run : runner.apply(scenario(from + i)));
      }
    }
    generator = next;
    learned += length;
  }

  private Scenario scenario(long seed) {
    return search == Search.PCT
        ? new PctStrategy(generator::scenario).next(seed).scenario()
        : generator.scenario(seed);
  }

  @Override
  public boolean needs(long seed, long earlier) {
    long position = earlier - blockOf(seed);
    return position >= 0 && position < inputCount(seed);
  }

  /** A campaign that is one block has no shards, and so keeps the scenarios that it has run. */
  @Override
  public boolean isCheapToRepeat(long seed) {
    return search.learns() || inputCount(seed) == 0;
  }

  @Override
  public void learn(Trial trial, SeedRun run) {
    if (search.learns() || run.seed() - blockOf(run.seed()) < BLOCK - LONGEST_ROUND) {
      runs.put(run.seed(), run);
    }
  }
}
