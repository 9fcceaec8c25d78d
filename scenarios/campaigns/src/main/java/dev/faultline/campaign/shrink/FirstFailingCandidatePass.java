package dev.faultline.campaign.shrink;

import dev.faultline.scenario.Scenario;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * A shrinking pass that repeatedly takes the first valid candidate that still fails, whatever its
 * cost. Candidates are validated before they run, because many refer to a node that was removed.
 *
 * @param neighbours generates strictly smaller candidates, smallest first, so the search ends
 */
record FirstFailingCandidatePass(Function<Scenario, Stream<Scenario>> neighbours)
    implements ShrinkPass {
  @Override
  public ScenarioWithResult shrink(ScenarioWithResult sample, ShrinkCandidateRunner runner) {
    ScenarioWithResult smallest = sample;
    Optional<ScenarioWithResult> smaller = Optional.of(sample);
    while (smaller.isPresent()) {
      smallest = smaller.get();
      smaller =
          neighbours
              .apply(smallest.scenario())
              .filter(candidate -> !runner.isExhausted() && runner.isValid(candidate))
              .flatMap(candidate -> runner.attempt(candidate).stream())
              .findFirst();
    }
    return smallest;
  }
}
