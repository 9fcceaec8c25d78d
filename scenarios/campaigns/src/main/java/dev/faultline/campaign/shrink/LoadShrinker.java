package dev.faultline.campaign.shrink;

import dev.faultline.scenario.Expectation;
import dev.faultline.scenario.Protocols;
import dev.faultline.scenario.Scenario;
import dev.faultline.scenario.ScenarioWriter;
import dev.faultline.simulation.Retention;
import java.util.Optional;

/**
 * Shrinks a failure under heavy load, and finds out whether it needs only a few requests, which can
 * be listed, or the load itself.
 */
record LoadShrinker(TargetFailure failure, CandidateRunner runner) {
  /** The maximum number of explicit operations, because each candidate copies the list. */
  private static final int MAX_RECORDED = 20_000;

  /** A longer list of operations is harder to read than its generator. */
  private static final int MAX_LISTED = 50;

  private static final int CHUNKS = 16;

  /** Returns whether clients generate operations and can have many of them in flight. */
  static boolean appliesTo(Scenario scenario, Protocols protocols) {
    return scenario.workload().isPresent()
        && scenario.drawsOperations()
        && protocols.guarded(scenario.system().protocol()).multiplexes();
  }

  /** Returns a copy that counts its operations instead of storing them. */
  static Scenario counting(Scenario scenario) {
    Scenario usual = scenario.edited(draft -> draft.history = Optional.empty());
    return usual.retention() == Retention.SUMMARY ? usual : usual.keeping(Retention.SUMMARY);
  }

  /** Shrinks the failure to a short list of operations, or else to a smaller generator. */
  Sample reduce(Sample failing) {
    return listed(failing)
        .orElseGet(() -> {
          Sample light = reduceLoad(failing);
          return listed(light).orElse(light);
        });
  }

  private Optional<Sample> listed(Sample counted) {
    if (counted.operations() > MAX_RECORDED) {
      return Optional.empty();
    }
    return runner
        .attempt(counted.scenario().keeping(Retention.FULL))
        .flatMap(full -> ExplicitRun.start(full, failure, runner))
        .map(this::removeChunks)
        .filter(thin -> length(thin) <= MAX_LISTED);
  }

  /** Removes large chunks of a long list while each round removes at least a quarter. */
  private Sample removeChunks(Sample listed) {
    if (length(listed) <= MAX_LISTED) {
      return listed;
    }
    Sample thinner =
        new ChunkRemovalPass<>(Scenario::operations, ScenarioEdits::withOperations, CHUNKS)
            .shrink(listed, runner);
    return length(thinner) <= length(listed) * 3 / 4 ? removeChunks(thinner) : thinner;
  }

  private static int length(Sample sample) {
    return sample.scenario().operations().size();
  }

  private Sample reduceLoad(Sample failing) {
    Scenario scenario = failing.scenario();
    Scenario bare =
        ReduceLoadPass.endingAt(scenario, scenario.duration())
            .edited(draft -> {
              draft.recorded = Optional.empty();
              draft.fuzz = Optional.empty();
              draft.found = Optional.empty();
              draft.expect = new Expectation.Pass();
              draft.checks = failure.among(scenario);
            });
    ScenarioWriter writer = new ScenarioWriter(runner.protocols());
    Pass passes =
        ReduceLoadPass.passes(new SettingsReset(writer.defaults(scenario)), runner.protocols());
    return runner
        .attempt(bare)
        .map(start -> withExplicitFaults(passes.shrink(start, runner), passes))
        .map(light -> runner.attempt(writer.withUsualIds(light.scenario())).orElse(light))
        .orElse(failing);
  }

  /** Replaces random faults with explicit ones, unless that needs more faults. */
  private Sample withExplicitFaults(Sample light, Pass passes) {
    return Optional.of(ScenarioEdits.withActions(light.scenario(), light.result().actions()))
        .filter(explicit -> !explicit.equals(light.scenario()))
        .flatMap(runner::attempt)
        .map(explicit -> passes.shrink(explicit, runner))
        .filter(small -> small.scenario().faults().size() <= light.scenario().faults().size())
        .orElse(light);
  }
}
