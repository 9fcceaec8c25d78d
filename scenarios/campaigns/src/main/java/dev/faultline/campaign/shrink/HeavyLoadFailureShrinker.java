package dev.faultline.campaign.shrink;

import dev.faultline.scenario.Protocols;
import dev.faultline.scenario.Scenario;
import dev.faultline.scenario.file.ScenarioWriter;
import dev.faultline.simulation.Retention;
import java.util.Optional;

/**
 * Shrinks a failure that was found under heavy load. If a few requests are enough to cause it, they
 * are listed; if it needs the load itself, the generated workload is reduced.
 */
record HeavyLoadFailureShrinker(FailureToPreserve failure, ShrinkCandidateRunner runner) {
  /** The most operations that are turned into a list, which each candidate scenario copies. */
  private static final int MAX_RECORDED = 20_000;

  /** The most operations in a shrunk scenario. More are harder to read than a workload. */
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

  /** Shrinks to a short list of operations if possible, and otherwise to a lighter workload. */
  ScenarioWithResult reduce(ScenarioWithResult failing) {
    Scenario defaults = new ScenarioWriter(runner.protocols()).defaults(failing.scenario());
    if (ShrinkRestrictionsPlugin.of(failing.scenario(), runner.protocols())
        .filter(ShrinkRestrictionsPlugin::keepsLoad)
        .isPresent()) {
      return reduce(failing, WorkloadShrinkPasses.faultPasses(new ScenarioCostFunction(defaults)));
    }
    return listed(failing)
        .orElseGet(() -> {
          ScenarioWithResult light =
              reduce(
                  failing,
                  WorkloadShrinkPasses.passes(new SettingsShrinker(defaults), runner.protocols()));
          return listed(light).orElse(light);
        });
  }

  private Optional<ScenarioWithResult> listed(ScenarioWithResult counted) {
    if (counted.operations() > MAX_RECORDED) {
      return Optional.empty();
    }
    return runner
        .attempt(counted.scenario().keeping(Retention.FULL))
        .flatMap(full -> ExplicitScenarioBuilder.start(full, failure, runner))
        .map(this::removeChunks)
        .filter(thin -> length(thin) <= MAX_LISTED);
  }

  /** Removes large chunks of operations for as long as a round removes at least a quarter. */
  private ScenarioWithResult removeChunks(ScenarioWithResult listed) {
    if (length(listed) <= MAX_LISTED) {
      return listed;
    }
    ScenarioWithResult thinner =
        new ChunkRemovalPass<>(Scenario::operations, ScenarioEditor::withOperations, CHUNKS)
            .shrink(listed, runner);
    return length(thinner) <= length(listed) * 3 / 4 ? removeChunks(thinner) : thinner;
  }

  private static int length(ScenarioWithResult sample) {
    return sample.scenario().operations().size();
  }

  private ScenarioWithResult reduce(ScenarioWithResult failing, ShrinkPass passes) {
    ShrinkPass thenExplicit =
        (start, same) -> withExplicitFaults(passes.shrink(start, same), passes);
    return WorkloadShrinkPasses.apply(thenExplicit, failing.scenario(), failure, runner)
        .orElse(failing);
  }

  /** Replaces random faults with explicit ones, unless that needs more faults. */
  private ScenarioWithResult withExplicitFaults(ScenarioWithResult light, ShrinkPass passes) {
    return Optional.of(ScenarioEditor.withActions(light.scenario(), light.result().actions()))
        .filter(explicit -> !explicit.equals(light.scenario()))
        .flatMap(runner::attempt)
        .map(explicit -> passes.shrink(explicit, runner))
        .filter(small -> small.scenario().faults().size() <= light.scenario().faults().size())
        .orElse(light);
  }
}
