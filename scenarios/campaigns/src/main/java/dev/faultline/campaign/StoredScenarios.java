package dev.faultline.campaign;

import dev.faultline.campaign.run.SeedRun;
import dev.faultline.check.ConsistencyModel;
import dev.faultline.check.Verdict;
import dev.faultline.scenario.Found;
import dev.faultline.scenario.Scenario;
import dev.faultline.schedule.Schedule;
import dev.faultline.simulation.Prefix;
import dev.faultline.simulation.RunResult;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The rules for a scenario that describes one run: a shrunk failure, a recording or a
 * counterexample. What it states about that run holds only for its own seed.
 */
public final class StoredScenarios {
  private StoredScenarios() {}

  public static boolean describesOneRun(Scenario scenario) {
    return scenario.isStored() || scenario.schedule().isPresent();
  }

  /**
   * Returns whether the run tests for one bug. Such a scenario is too small to cover a protocol.
   */
  public static boolean isRegressionTest(Scenario scenario) {
    return scenario.found().isPresent() || scenario.schedule().isPresent();
  }

  /** A shrunk failure may still need the random decisions of its prefix, but has no such state. */
  public static boolean hasPrefixToContinue(Scenario scenario) {
    return scenario.prefix().isPresent() && !isRegressionTest(scenario);
  }

  /** Returns the scenario without its witness and schedule, which other seeds cannot follow. */
  public static Scenario forOtherSeeds(Scenario scenario) {
    return isRegressionTest(scenario)
        ? scenario.edited(draft -> {
          draft.found = Optional.empty();
          draft.extensions = draft.extensions.without(Schedule.class).without(Prefix.class);
        })
        : scenario;
  }

  /** Returns why the run of the scenario's own seed is no pass, although it violates no check. */
  public static List<String> doubts(SeedRun own) {
    return Stream.concat(undecided(own.result()), unchecked(own).stream()).toList();
  }

  private static Stream<String> undecided(RunResult result) {
    Stream<String> ofChecks =
        result.checks().stream()
            .filter(check -> check.verdict() == Verdict.UNDECIDED)
            .map(check -> check.name() + ": " + check.why().orElse("nothing to check"));
    return result.verdict() == Verdict.UNDECIDED
        ? Stream.concat(result.undecided().stream(), ofChecks)
        : Stream.empty();
  }

  /** Returns a message if the run omits the check that its scenario once violated. */
  private static Optional<String> unchecked(SeedRun run) {
    return run.scenario()
        .found()
        .map(Found::check)
        .filter(name -> name.contains("/") || ConsistencyModel.named(name).isPresent())
        .filter(
            name -> run.result().checks().stream().noneMatch(check -> check.name().equals(name)))
        .map(name -> name + " was not checked");
  }
}
