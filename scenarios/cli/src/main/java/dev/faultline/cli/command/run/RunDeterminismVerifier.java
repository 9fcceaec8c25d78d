package dev.faultline.cli.command.run;

import dev.faultline.campaign.ProgressMonitor;
import dev.faultline.diagnostic.Diagnostics;
import dev.faultline.execution.CompletedRun;
import dev.faultline.execution.Execution;
import dev.faultline.execution.InterruptibleProgress;
import dev.faultline.execution.Verification;
import dev.faultline.execution.Verification.Finding;
import dev.faultline.output.record.ResultJson;
import dev.faultline.output.support.CliEnvironment;
import dev.faultline.output.support.ExitCode;
import dev.faultline.output.support.ScenarioOptions;
import dev.faultline.output.terminal.PeriodicStatusPrinter;
import dev.faultline.output.terminal.Rows;
import dev.faultline.output.terminal.RunProgressReporter;
import dev.faultline.values.NodeNames;
import dev.faultline.values.NumberFormats;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Implements {@code run --verify}: reruns in a second JVM and reports any difference. */
public final class RunDeterminismVerifier {
  private static final String TASK = "verifying";

  private final CliEnvironment environment;
  private final Rows rows;

  RunDeterminismVerifier(CliEnvironment environment, Rows rows) {
    this.environment = environment;
    this.rows = rows;
  }

  /** Returns a run's result as JSON, without wall-clock time, version and command. */
  public static String comparable(CompletedRun run) {
    CompletedRun timeless =
        new CompletedRun(
            run.scenario(),
            run.result(),
            run.checkpoints(),
            run.keepGoing(),
            0,
            NodeNames.NONE,
            run.guaranteeShortfall(),
            Optional.empty(),
            Set.of(),
            run.retransmits(),
            Optional.empty(),
            () -> Diagnostics.NONE);
    return ResultJson.of(timeless, "", "");
  }

  /** Reruns the scenario file, here and in a second JVM, and returns an exit code. */
  int verify(Execution execution, Path scenario, ScenarioOptions options, boolean keepGoing) {
    List<String> arguments =
        options.arguments(
            VerificationRerunCommand.NAME, List.of(scenario.toString()), options.seed(), keepGoing);
    Verification verification =
        new Verification(execution, arguments, RunDeterminismVerifier::comparable);
    try (ProgressMonitor.Task task = startTask(execution)) {
      return report(verification.verify(new InterruptibleProgress(task)));
    } catch (IOException e) {
      environment.complain(
          "faultline: cannot verify determinism in a second JVM: " + e.getMessage());
      return ExitCode.INTERNAL_ERROR;
    }
  }

  /** For programs, a bar would stand still for minutes while the second JVM loads their classes. */
  private ProgressMonitor.Task startTask(Execution execution) {
    if (!execution.scenario().system().hasExternalProcesses()) {
      return environment.startTask(TASK);
    }
    CliEnvironment.printProgress(TASK + ": the seed runs again, here and in a second JVM");
    return new PeriodicStatusPrinter(
        CliEnvironment::printProgress, RunProgressReporter.FIRST_DELAY, () -> TASK);
  }

  private int report(Finding finding) {
    return switch (finding) {
      case Finding.Same(long events) -> {
        rows.row(
            "verified",
            "a second JVM with other hash codes, locale, time zone, collector and heap gave the same "
                + NumberFormats.count(events, "event"));
        yield ExitCode.AS_EXPECTED;
      }
      case Finding.Different different -> {
        environment.complain(
            "faultline: nondeterminism: the first event that differs in a second JVM is event "
                + different.event()
                + " at "
                + NumberFormats.moment(different.time())
                + ": "
                + different.what());
        rows.row(
            "differs",
            List.of(
                "event " + different.event() + ": " + different.what(),
                "here   " + different.here(),
                "there  " + different.there()));
        yield ExitCode.NONDETERMINISM;
      }
      case Finding.Elusive(String where) -> {
        environment.complain(
            "faultline: nondeterminism: a second JVM ran differently, but the difference did not recur in an event-by-event comparison: "
                + where);
        yield ExitCode.NONDETERMINISM;
      }
    };
  }
}
