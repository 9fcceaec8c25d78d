package dev.faultline.campaign.shrink;

import dev.faultline.scenario.Scenario;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/**
 * A shrinking pass that repeatedly takes the first candidate that still fails and costs less. Its
 * runs are limited, so that other passes get their turn.
 *
 * @param neighbours generates the candidates for a scenario, simplest first
 */
record GreedyShrinkPass(Function<Scenario, List<Scenario>> neighbours, ScenarioCostFunction cost)
    implements ShrinkPass {
  private static final long MAX_RUNS = 1_000;

  @Override
  public ScenarioWithResult shrink(ScenarioWithResult sample, ShrinkCandidateRunner runner) {
    ScenarioWithResult simplest = sample;
    Optional<ScenarioWithResult> simpler = Optional.of(sample);
    long last = runner.runs() + MAX_RUNS;
    while (simpler.isPresent() && runner.runs() < last) {
      simplest = simpler.get();
      simpler = simpler(simplest, runner);
    }
    return simpler.orElse(simplest);
  }

  private Optional<ScenarioWithResult> simpler(
      ScenarioWithResult sample, ShrinkCandidateRunner runner) {
    long points = cost.of(sample);
    return neighbours.apply(sample.scenario()).stream()
        .flatMap(candidate -> runner.attempt(candidate).stream())
        .filter(found -> cost.of(found) < points)
        .findFirst();
  }
}
