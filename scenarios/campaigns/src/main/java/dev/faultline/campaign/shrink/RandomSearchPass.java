package dev.faultline.campaign.shrink;

import dev.faultline.random.KeyedRandom;
import dev.faultline.scenario.Scenario;
import dev.faultline.values.Hash;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.ToLongFunction;

/**
 * Searches for the same failure in random candidates, to leave a local minimum of the other passes.
 * A candidate that fails is converted to explicit faults and operations.
 *
 * <p>The search has a budget of {@linkplain ShrinkCandidateRunner#work work} for all its calls,
 * which is renewed whenever the cost has fallen significantly, through whichever pass.
 */
final class RandomSearchPass implements ShrinkPass {
  /** A gain is significant if it lowers the cost below this share of its value at the last one. */
  private static final double SIGNIFICANT_GAIN = 0.85;

  private final List<RandomCandidateGenerator> generators;
  private final ScenarioCostFunction cost;
  private final ToLongFunction<ScenarioWithResult> budget;
  private final long seed;
  private long trial;
  private long costAtLastGain = Long.MAX_VALUE;
  private long workLeft;

  /**
   * @param generators take turns in proposing a candidate
   * @param budget the work that may be spent on a scenario without a significant gain
   * @param seed determines the random draws
   */
  RandomSearchPass(
      List<RandomCandidateGenerator> generators,
      ScenarioCostFunction cost,
      ToLongFunction<ScenarioWithResult> budget,
      long seed) {
    this.generators = List.copyOf(generators);
    this.cost = cost;
    this.budget = budget;
    this.seed = seed;
  }

  /** Returns after a significant gain, because the other passes then gain more from each run. */
  @Override
  public ScenarioWithResult shrink(ScenarioWithResult sample, ShrinkCandidateRunner runner) {
    if (isSignificantGain(sample)) {
      costAtLastGain = cost.of(sample);
      workLeft = budget.applyAsLong(sample);
    }
    long limit = runner.work() + workLeft;
    ScenarioWithResult smallest = sample;
    while (runner.work() < limit && !runner.isExhausted() && !isSignificantGain(smallest)) {
      smallest = cheaper(smallest, limit, runner).orElse(smallest);
    }
    workLeft = limit - runner.work();
    return smallest;
  }

  private boolean isSignificantGain(ScenarioWithResult sample) {
    return cost.of(sample) < SIGNIFICANT_GAIN * costAtLastGain;
  }

  private Optional<ScenarioWithResult> cheaper(
      ScenarioWithResult sample, long limit, ShrinkCandidateRunner runner) {
    long points = cost.of(sample);
    RunTrace trace = RunTrace.of(sample, runner);
    List<Function<KeyedRandom, Scenario>> draws =
        generators.stream().map(generator -> generator.from(sample, trace, runner)).toList();
    Optional<ScenarioWithResult> found = Optional.empty();
    while (found.isEmpty() && runner.work() < limit && !runner.isExhausted()) {
      KeyedRandom random = new KeyedRandom(Hash.combine(seed, trial));
      Scenario candidate = draws.get((int) (trial++ % draws.size())).apply(random);
      found =
          runner
              .attempt(candidate, cost.maxEventsAfterRemovals(candidate, sample))
              .flatMap(other -> ExplicitScenarioBuilder.makeExplicit(other, runner))
              .map(
                  other -> cost.of(other) < points ? other : withoutUnneeded(sample, other, runner))
              .filter(other -> cost.of(other) < points);
    }
    return found;
  }

  /** Gives a candidate with more faults or operations than the sample a fair comparison. */
  private static ScenarioWithResult withoutUnneeded(
      ScenarioWithResult sample, ScenarioWithResult found, ShrinkCandidateRunner runner) {
    return ScenarioEditor.entries(found.scenario()) > ScenarioEditor.entries(sample.scenario())
        ? ChunkRemovalPass.ofFaultsAndOperations(Integer.MAX_VALUE).shrink(found, runner)
        : found;
  }
}
