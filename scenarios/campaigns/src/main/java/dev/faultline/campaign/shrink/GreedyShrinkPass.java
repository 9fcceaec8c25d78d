package dev.faultline.campaign.shrink;

import dev.faultline.scenario.Scenario;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Function;

/**
 * A shrinking pass that goes once through the candidates, and takes each that still fails and costs
 * less. It does not start over after a gain, because most rejected candidates would be rejected
 * again. Its runs are limited, so that other passes get their turn.
 *
 * @param neighbours generates the candidates for a scenario, simplest first
 */
record GreedyShrinkPass(
    BiFunction<ScenarioWithResult, ShrinkCandidateRunner, List<Scenario>> neighbours,
    ScenarioCostFunction cost)
    implements ShrinkPass {
  private static final long MAX_RUNS = 1_000;

  /** Creates a pass whose candidates depend only on the scenario, not on its run. */
  GreedyShrinkPass(Function<Scenario, List<Scenario>> neighbours, ScenarioCostFunction cost) {
    this((sample, runner) -> neighbours.apply(sample.scenario()), cost);
  }

  @Override
  public ScenarioWithResult shrink(ScenarioWithResult sample, ShrinkCandidateRunner runner) {
    ScenarioWithResult simplest = sample;
    List<Scenario> candidates = neighbours.apply(sample, runner);
    long last = runner.runs() + MAX_RUNS;
    int next = 0;
    while (next < candidates.size() && runner.runs() < last && !runner.isExhausted()) {
      Optional<ScenarioWithResult> simpler = ifSimpler(candidates.get(next), simplest, runner);
      if (simpler.isPresent()) {
        simplest = simpler.get();
        candidates = neighbours.apply(simplest, runner);
      } else {
        next++;
      }
    }
    return simplest;
  }

  private Optional<ScenarioWithResult> ifSimpler(
      Scenario candidate, ScenarioWithResult sample, ShrinkCandidateRunner runner) {
    return runner
        .attempt(candidate, cost.maxEvents(candidate, sample))
        .filter(found -> cost.of(found) < cost.of(sample));
  }
}
