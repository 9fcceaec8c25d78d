package dev.faultline.campaign.swarm;

import dev.faultline.campaign.CancellableTasks;
import dev.faultline.campaign.HangException;
import dev.faultline.campaign.StoredScenarios;
import dev.faultline.campaign.run.SeedRun;
import dev.faultline.campaign.run.SeedRunner;
import dev.faultline.diagnostic.CommonDiagnostics;
import dev.faultline.diagnostic.Diagnostic;
import dev.faultline.execution.CompletedRun;
import dev.faultline.execution.Execution;
import dev.faultline.execution.RunDiagnosticFinder;
import dev.faultline.execution.UntestedRuns;
import dev.faultline.scenario.Protocols;
import dev.faultline.scenario.Scenario;
import dev.faultline.simulation.RunResult;
import dev.faultline.values.NodeNames;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The run of a campaign's scenario as it is written, with its own seed. A campaign without failures
 * ends with it, whichever seeds it ran, so that it cannot pass where the command {@code run} fails.
 *
 * @param run empty if it hung or was cancelled
 * @param doubts why it is no pass, although it violates no check
 */
public record WrittenRun(Optional<SeedRun> run, List<String> doubts, List<Diagnostic> diagnostics) {

  /** Runs the scenario of a campaign that draws its seeds with this generator. */
  public static WrittenRun of(
      Scenario scenario, Swarm swarm, Protocols protocols, CancellableTasks tasks) {
    String subject = "as it is written, with seed " + scenario.seed() + ", the scenario ";
    Scenario written = swarm.withGates(scenario, scenario.seed());
    try {
      return tasks
          .one(watchdog -> new SeedRunner(protocols).withListener(watchdog).run(written))
          .map(run ->
              new WrittenRun(
                  Optional.of(run),
                  doubts(scenario, run).map(doubt -> subject + "is undecided: " + doubt).toList(),
                  diagnostics(run, protocols)))
          .orElse(
              new WrittenRun(
                  Optional.empty(),
                  List.of(subject + "did not finish before the interruption"),
                  List.of()));
    } catch (HangException stuck) {
      Diagnostic hang =
          CommonDiagnostics.OWN_SEED_FAILS
              .of(subject + "hangs")
              .withRemedy("use the command run to see why");
      return new WrittenRun(Optional.empty(), List.of(), List.of(hang));
    }
  }

  /** A scenario without a workload leaves the clients to the campaign, and tests nothing itself. */
  private static Stream<String> doubts(Scenario scenario, SeedRun run) {
    if (scenario.workload().isEmpty() && scenario.thresholds().isEmpty()) {
      return Stream.empty();
    }
    RunResult judged = UntestedRuns.judge(scenario, run.result(), NodeNames.NONE);
    return StoredScenarios.doubts(new SeedRun(run.scenario(), judged, run.census())).stream();
  }

  private static List<Diagnostic> diagnostics(SeedRun run, Protocols protocols) {
    CompletedRun completed =
        new Execution(run.scenario(), protocols, false).completed(run.result());
    return Stream.concat(
            RunDiagnosticFinder.ofOwnSeed(completed).stream(), completed.errors().stream())
        .toList();
  }

  /** Returns the run if it violates a check. */
  public Optional<SeedRun> failure() {
    return run.filter(SeedRun::failed);
  }
}
