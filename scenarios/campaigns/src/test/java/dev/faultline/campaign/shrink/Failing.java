package dev.faultline.campaign.shrink;

import dev.faultline.campaign.run.SeedRunner;
import dev.faultline.check.Ending;
import dev.faultline.check.Verdict;
import dev.faultline.check.Violation;
import dev.faultline.execution.Progress;
import dev.faultline.execution.SimulationStartListener;
import dev.faultline.scenario.Protocols;
import dev.faultline.scenario.Scenario;
import dev.faultline.scenario.file.ScenarioLoader;
import dev.faultline.simulation.RunResult;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/** Scenarios that fail, and a shrinker for them. */
final class Failing {
  static final Protocols PROTOCOLS = Protocols.installed();
  static final ShrinkLimits EFFORT = new ShrinkLimits(40_000, Duration.ofMinutes(10));

  private Failing() {}

  /** A scenario of the library. */
  static Scenario library(String name) {
    return load(Path.of("../library").resolve(name + ".yaml"));
  }

  /** A scenario by its text. */
  static Scenario text(String text) {
    try {
      Path file = Files.createTempFile("scenario", ".yaml");
      try {
        return load(Files.writeString(file, text));
      } finally {
        Files.delete(file);
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static Scenario load(Path file) {
    return new ScenarioLoader(PROTOCOLS).load(file, List.of());
  }

  static ScenarioWithResult run(Scenario scenario) {
    return new ScenarioWithResult(scenario, new SeedRunner(PROTOCOLS).run(scenario).result());
  }

  /** A runner for the sample's failure, to which every permitted candidate is valid. */
  static ShrinkCandidateRunner runner(ScenarioWithResult sample, Predicate<Scenario> permitted) {
    return new ShrinkCandidateRunner(
        PROTOCOLS,
        FailureToPreserve.of(sample.result()).orElseThrow(),
        permitted,
        candidate -> true,
        EFFORT,
        Progress.NONE,
        SimulationStartListener.NONE,
        () -> false,
        CpuTimeClock::ofThread);
  }

  /** A runner that serves only to trace scenarios. */
  static ShrinkCandidateRunner anyRunner() {
    return runner(run(library("raft/flaw-r13-match-set-back")), candidate -> true);
  }

  static ShrinkResult shrink(Scenario scenario) {
    return new Shrinker(PROTOCOLS, "9.9", EFFORT).shrink(scenario).orElseThrow();
  }

  /** The result of a run that was not simulated, with 10 messages and 4 syncs. */
  static RunResult result(long events, Violation... violations) {
    return RunResult.builder(
            1,
            violations.length == 0 ? Verdict.PASS : Verdict.VIOLATION,
            new Ending(List.of(), 1, 1, 10, 4))
        .findings(List.of(violations), List.of(), List.of())
        .events(events, 0)
        .build();
  }

  /** A violation at time 0 that has only a message. */
  static Violation violation(String check, String message) {
    return new Violation(check, message, 0, 0, List.of(), Optional.empty());
  }
}
