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
 * Goes from a scenario to the first of its neighbours that still fails and can be read back, and on
 * from there, whatever their runs cost.
 *
 * @param neighbours of a scenario, the smallest first; each has less of something, so that it ends
 */
record Descent(Function<Scenario, Stream<Scenario>> neighbours) implements Pass {
  @Override
  public Sample shrink(Sample sample, Lab lab) {
    Sample smallest = sample;
    Optional<Sample> smaller = Optional.of(sample);
    while (smaller.isPresent()) {
      smallest = smaller.get();
      smaller =
          neighbours
              .apply(smallest.scenario())
              .filter(candidate -> !lab.isSpent() && loads(candidate, lab.protocols()))
              .flatMap(candidate -> lab.attempt(candidate).stream())
              .findFirst();
    }
    return smallest;
  }

  /** Settings and faults may name a node that is gone, or a time after the end. */
  private static boolean loads(Scenario scenario, Protocols protocols) {
    // Long lists take long to read, and what is wrong is not in them.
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
