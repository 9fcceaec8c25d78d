package dev.faultline.campaign.shrink;

import dev.faultline.scenario.Expectation;
import dev.faultline.scenario.Protocols;
import dev.faultline.scenario.Scenario;
import dev.faultline.scenario.ScenarioWriter;
import dev.faultline.simulation.Retention;
import java.util.Optional;

/**
 * Finds out whether a failure among many requests needs a few of them, which can be listed, or the
 * load as such.
 */
record UnderLoad(Failure failure, Lab lab) {
  /** No more operations are written down: each candidate is a copy of the list. */
  private static final int MOST_WRITTEN = 20_000;

  /** A longer list tells less than its generator. */
  private static final int MOST_LISTED = 50;

  private static final int PIECES = 16;

  /** Do clients draw operations of which they can have many open? */
  static boolean isSo(Scenario scenario, Protocols protocols) {
    return scenario.workload().isPresent()
        && scenario.drawsOperations()
        && protocols.guarded(scenario.system().protocol()).multiplexes();
  }

  /** The same run, which only counts its operations. */
  static Scenario counting(Scenario scenario) {
    Scenario usual = scenario.edited(draft -> draft.history = Optional.empty());
    return usual.retention() == Retention.SUMMARY ? usual : usual.keeping(Retention.SUMMARY);
  }

  /** The failure with a short list of operations, or else with a generator that was made small. */
  Sample reduce(Sample failing) {
    return listed(failing)
        .orElseGet(() -> {
          Sample light = lighter(failing);
          return listed(light).orElse(light);
        });
  }

  private Optional<Sample> listed(Sample counted) {
    if (counted.operations() > MOST_WRITTEN) {
      return Optional.empty();
    }
    return lab.attempt(counted.scenario().keeping(Retention.FULL))
        .flatMap(full -> Recorded.start(full, failure, lab))
        .map(this::thinned)
        .filter(thin -> length(thin) <= MOST_LISTED);
  }

  /** Leaves out large pieces of a long list, as long as a round takes a quarter away. */
  private Sample thinned(Sample listed) {
    if (length(listed) <= MOST_LISTED) {
      return listed;
    }
    Sample thinner =
        new Removal<>(Scenario::operations, Parts::withOperations, PIECES).shrink(listed, lab);
    return length(thinner) <= length(listed) * 3 / 4 ? thinned(thinner) : thinner;
  }

  private static int length(Sample sample) {
    return sample.scenario().operations().size();
  }

  private Sample lighter(Sample failing) {
    Scenario scenario = failing.scenario();
    Scenario bare =
        Lighter.endingAt(scenario, scenario.duration())
            .edited(draft -> {
              draft.recorded = Optional.empty();
              draft.fuzz = Optional.empty();
              draft.found = Optional.empty();
              draft.expect = new Expectation.Pass();
              draft.checks = failure.among(scenario);
            });
    ScenarioWriter writer = new ScenarioWriter(lab.protocols());
    Pass passes = Lighter.passes(new Settings(writer.defaults(scenario)), lab.protocols());
    return lab.attempt(bare)
        .map(start -> withExplicitFaults(passes.shrink(start, lab), passes))
        .map(light -> lab.attempt(writer.withUsualIds(light.scenario())).orElse(light))
        .orElse(failing);
  }

  /** Faults that were drawn are written down, unless that takes more of them. */
  private Sample withExplicitFaults(Sample light, Pass passes) {
    return Optional.of(Parts.withActions(light.scenario(), light.result().actions()))
        .filter(explicit -> !explicit.equals(light.scenario()))
        .flatMap(lab::attempt)
        .map(explicit -> passes.shrink(explicit, lab))
        .filter(small -> small.scenario().faults().size() <= light.scenario().faults().size())
        .orElse(light);
  }
}
