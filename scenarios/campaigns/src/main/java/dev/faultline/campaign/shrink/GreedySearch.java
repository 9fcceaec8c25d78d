package dev.faultline.campaign.shrink;

import dev.faultline.scenario.Protocols;
import dev.faultline.scenario.Scenario;
import dev.faultline.scenario.ScenarioException;
import dev.faultline.scenario.ScenarioLoader;
import dev.faultline.scenario.ScenarioWriter;
import dev.faultline.values.Rate;
import dev.faultline.workload.Arrivals;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * A shrinking pass that repeatedly takes the first valid candidate that still fails, whatever its
 * cost.
 *
 * @param neighbours generates strictly smaller candidates, smallest first, so the search ends
 */
record GreedySearch(Function<Scenario, Stream<Scenario>> neighbours) implements ShrinkPass {
  @Override
  public ScenarioWithResult shrink(ScenarioWithResult sample, CandidateRunner runner) {
    ScenarioWithResult smallest = sample;
    Optional<ScenarioWithResult> smaller = Optional.of(sample);
    while (smaller.isPresent()) {
      smallest = smaller.get();
      smaller =
          neighbours
              .apply(smallest.scenario())
              .filter(candidate -> !runner.isExhausted() && loads(candidate, runner.protocols()))
              .flatMap(candidate -> runner.attempt(candidate).stream())
              .findFirst();
    }
    return smallest;
  }

  /**
   * Returns whether a candidate scenario can be written as a file and loaded again. Shrinking may
   * have left it referring to a removed node or to a time after the end.
   */
  private static boolean loads(Scenario scenario, Protocols protocols) {
    // Long lists are slow to parse and cannot be the invalid part, so they are left out.
    Scenario brief =
        scenario.edited(draft -> {
          draft.operations = List.of();
          draft.measure = Optional.empty();
          draft.workload =
              draft.workload.map(
                  load -> load.withArrivals(Optional.of(new Rate(1)), new Arrivals.Poisson()));
        });
    try {
      String text = new ScenarioWriter(protocols).print(brief, Optional.empty());
      return new ScenarioLoader(protocols)
          .parse(text, brief.name(), List.of())
          .system()
          .equals(brief.system());
    } catch (ScenarioException | IllegalArgumentException unfit) {
      return false;
    }
  }
}
