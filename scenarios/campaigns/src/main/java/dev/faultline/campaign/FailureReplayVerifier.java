package dev.faultline.campaign;

import dev.faultline.campaign.run.SeedRun;
import dev.faultline.campaign.run.SeedRunner;
import dev.faultline.check.Violation;
import dev.faultline.execution.OutOfMemoryReserve;
import dev.faultline.scenario.Protocols;
import dev.faultline.scenario.Scenario;
import dev.faultline.scenario.ScenarioException;
import dev.faultline.scenario.file.ScenarioLoader;
import dev.faultline.simulation.RunResult;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Function;

/**
 * Loads and runs the file of a failure, so that no command is printed that does not reproduce it.
 * Each method returns the problem as a phrase that follows the file's name, or empty if there is
 * none.
 *
 * @param cancelled stops the wait for a run; the file is then unverified, and has no known problem
 */
public record FailureReplayVerifier(
    Protocols protocols, Duration hangTimeout, BooleanSupplier cancelled) {

  public FailureReplayVerifier(Protocols protocols, Duration hangTimeout) {
    this(protocols, hangTimeout, () -> false);
  }

  /** Checks that a file reproduces a run: its first violation, and the recorded fingerprint. */
  public Optional<String> problem(Path file, RunResult original) {
    // Whether memory runs out depends on the heap, and repeating it would endanger the report.
    return OutOfMemoryReserve.isNeededAfter(original)
        ? loadProblem(file)
        : problem(file, original.violations().stream().findFirst().map(Violation::check));
  }

  /** Checks that the first violation in a file's run is of this check. */
  public Optional<String> problem(Path file, String check) {
    return problem(file, Optional.of(check));
  }

  /** Checks only that a file loads, for a run that cannot be repeated, such as one that hangs. */
  public Optional<String> loadProblem(Path file) {
    return whenLoaded(file, scenario -> Optional.empty());
  }

  private Optional<String> problem(Path file, Optional<String> check) {
    return whenLoaded(
        file,
        scenario -> {
          try {
            return run(scenario).flatMap(run -> difference(run, check));
          } catch (HangException hang) {
            return Optional.of("hangs when it is run");
          }
        });
  }

  private Optional<String> whenLoaded(Path file, Function<Scenario, Optional<String>> problem) {
    try {
      return problem.apply(new ScenarioLoader(protocols).load(file, List.of()));
    } catch (ScenarioException invalid) {
      return Optional.of("does not load (" + invalid.getMessage() + ")");
    }
  }

  private Optional<SeedRun> run(Scenario scenario) {
    return new CancellableTasks(cancelled, 1, hangTimeout, CancellableTasks.SHORT_GRACE)
        .one(listener -> new SeedRunner(protocols).withListener(listener).run(scenario));
  }

  private static Optional<String> difference(SeedRun run, Optional<String> check) {
    Optional<String> violated = run.violation().map(Violation::check);
    if (!violated.equals(check)) {
      return Optional.of(
          violated.map(other -> "violates " + other).orElse("violates no check")
              + " when it is run");
    }
    return run.scenario()
        .recorded()
        .filter(recording -> recording.fingerprint() != run.result().fingerprint())
        .map(recording -> "replays with another fingerprint");
  }
}
