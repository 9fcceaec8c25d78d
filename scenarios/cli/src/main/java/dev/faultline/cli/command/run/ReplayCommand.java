package dev.faultline.cli.command.run;

import dev.faultline.campaign.OlderFailures;
import dev.faultline.campaign.fuzz.FailureFiles;
import dev.faultline.check.Verdict;
import dev.faultline.execution.CompletedRun;
import dev.faultline.execution.Execution;
import dev.faultline.execution.FingerprintFormat;
import dev.faultline.execution.FirstRun;
import dev.faultline.execution.RunRequest;
import dev.faultline.output.record.RecordedRun;
import dev.faultline.output.record.ResultJson;
import dev.faultline.output.record.TraceComparison;
import dev.faultline.output.support.ClassPathOption;
import dev.faultline.output.support.CliEnvironment;
import dev.faultline.output.support.ExitCode;
import dev.faultline.output.support.FileErrors;
import dev.faultline.output.support.ForegroundRunner;
import dev.faultline.output.support.HangTimeoutOption;
import dev.faultline.output.support.RunRecorder;
import dev.faultline.output.support.ShellCommand;
import dev.faultline.output.support.VerbosityOptions;
import dev.faultline.output.terminal.DelayedProgressBar;
import dev.faultline.output.terminal.NextSteps;
import dev.faultline.output.terminal.Rows;
import dev.faultline.output.terminal.Verbosity;
import dev.faultline.scenario.Expectation;
import dev.faultline.scenario.Found;
import dev.faultline.scenario.Protocols;
import dev.faultline.scenario.Recording;
import dev.faultline.scenario.Scenario;
import dev.faultline.scenario.ScenarioException;
import dev.faultline.scenario.ScheduleSupport;
import dev.faultline.scenario.file.ScenarioLoader;
import dev.faultline.values.NumberFormats;
import dev.faultline.values.Semantics;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** The {@code replay} command: reruns a recorded run and reports whether it differs. */
@Command(
    name = "replay",
    description = {
      "Replays a recorded run and reports whether and where it differs.",
      "With --set, it is a what-if replay: the recorded operations and faults run again with the",
      "changed setting, and both runs are shown side by side. Random draws are keyed by purpose",
      "and time, so an event at an unchanged time gets the same draw, and an event that moves may",
      "get a different one. The exit code is that of the modified run."
    },
    footer = {
      "",
      "Examples:",
      "  faultline replay faultline-out/raft-minority-partition/seed-1",
      "  faultline replay faultline-out/raft-pause/seed-7 --set system.config.heartbeat=20ms"
    })
public final class ReplayCommand implements Callable<Integer> {
  private final CliEnvironment environment;

  @Parameters(
      paramLabel = "RUN",
      description = "the folder of a recorded run or failure, or a file in it")
  private String run;

  @Mixin private WhatIfOptions whatIf;

  @Mixin private VerbosityOptions verbosity;

  @Mixin private HangTimeoutOption hangTimeout;

  @Mixin private ClassPathOption classPath;

  public ReplayCommand(CliEnvironment environment) {
    this.environment = environment;
  }

  @Override
  public Integer call() {
    whatIf.check();
    Path file = environment.findScenario(run);
    Protocols protocols = classPath.protocols();
    Scenario scenario = new ScenarioLoader(protocols).load(file, List.of());
    if (whatIf.givesSecrets()
        && new ScenarioLoader(protocols).load(file, whatIf.settings).equals(scenario)) {
      whatIf.settings = List.of(); // they only supply what the recording lacks
    }
    if (whatIf.changesSettings()) {
      ScheduleSupport.refuseToMeasure(scenario, "a what-if replay");
    }
    if (scenario.found().isPresent()) {
      return replayMinimal(scenario.found().get(), file, scenario, protocols);
    }
    if (scenario.recorded().isEmpty() && scenario.schedule().isPresent()) {
      return replaySchedule(scenario, protocols);
    }
    Recording recording = scenario.recorded().orElseThrow(this::notRecorded);
    RecordedRun recorded = beside(file);
    boolean sameVersion = compareVersions(recording, scenario);
    Execution execution = classPath.execution(scenario, protocols, recorded.keptGoing());
    FirstRun first = replay(execution);
    boolean same = first.run().result().fingerprint() == recording.fingerprint();
    boolean isOlder = scenario.semantics() != Semantics.CURRENT;
    if (whatIf.changesSettings()) {
      return whatIf(file, first, same || !sameVersion || isOlder, protocols);
    }
    if (isOlder && !same) {
      return compareVerdicts(file, first, execution);
    }
    CompletedRun replayed =
        same
            ? RecordedRun.withStoredDoubts(
                RecordedRun.withStoredDiagnostics(first.run(), file), file)
            : first.run();
    Rows rows = new Rows(environment.ink());
    rows.row("replayed", verdict(recording, replayed, same));
    if (!same) {
      rows.row("differs", where(recorded, replayed, execution));
    }
    print(first, replayed, execution, same, rows, new NextSteps(environment.ink()));
    int code = same || !sameVersion ? ExitCode.AS_EXPECTED : ExitCode.NONDETERMINISM;
    return ExitCode.mostSevere(List.of(code, ExitCode.of(replayed)));
  }

  /** Reports the replay of a run whose simulated behaviour has been corrected since. */
  private int compareVerdicts(Path file, FirstRun first, Execution execution) {
    CompletedRun replayed = first.run();
    String verdict = ResultJson.word(replayed.result().verdict());
    Optional<String> known =
        file.endsWith(FailureFiles.FOUND)
            ? Optional.of(ResultJson.word(Verdict.VIOLATION))
            : RecordedRun.storedVerdict(file);
    Optional<String> other = known.filter(stored -> !stored.equals(verdict));
    Rows rows = new Rows(environment.ink());
    rows.row(
        "replayed",
        other
                .map(stored -> "another verdict: " + verdict + ", recorded as " + stored)
                .orElse(
                    "with the verdict "
                        + verdict
                        + (known.isPresent()
                            ? ", as recorded"
                            : "; no result.json has the recorded one"))
            + "; the fingerprint differs, because the recording has an earlier 'semantics'");
    print(first, replayed, execution, other.isEmpty(), rows, new NextSteps(environment.ink()));
    // Other timing can hide the recorded violation, so a pass does not show that it is fixed.
    int code = other.isPresent() ? ExitCode.UNDECIDED : ExitCode.AS_EXPECTED;
    return ExitCode.mostSevere(List.of(code, ExitCode.of(replayed)));
  }

  private FirstRun replay(Execution execution) {
    return new ForegroundRunner(environment)
        .run("replaying", execution, hangTimeout.duration(), whatIf.runner());
  }

  /** Replays with the settings of {@code --set}, after a warning if the plain replay diverged. */
  private int whatIf(Path file, FirstRun recorded, boolean deterministic, Protocols protocols) {
    if (!deterministic) {
      environment.complain(
          "faultline: the unmodified replay differs from the recording; 'replay' without --set"
              + " shows where");
    }
    int code =
        new WhatIfReplay(
                environment,
                classPath,
                protocols,
                whatIf,
                verbosity.in(environment),
                hangTimeout.duration())
            .show(run, file, recorded);
    return ExitCode.mostSevere(
        List.of(code, deterministic ? ExitCode.AS_EXPECTED : ExitCode.NONDETERMINISM));
  }

  /** Replays a shrunk scenario, which has no fingerprint, and reports if it still fails. */
  private int replayMinimal(Found found, Path file, Scenario scenario, Protocols protocols) {
    Scenario failing =
        whatIf.changesSettings()
            ? scenario
            : OlderFailures.withFailingSeed(
                scenario, protocols, hangTimeout.duration(), environment::isCancelled);
    Execution execution = classPath.execution(failing, protocols, false);
    FirstRun first = replay(execution);
    CompletedRun run = first.run();
    if (whatIf.changesSettings()) {
      return whatIf(file, first, true, protocols);
    }
    boolean broken = new Expectation.Broken(Optional.of(found.check())).metBy(run.result());
    Rows rows = new Rows(environment.ink());
    rows.row(
        "replayed",
        found.check()
            + (broken ? " is broken, as it was found" : " is not broken")
            + (failing.seed() == scenario.seed() ? "" : ", now with seed " + failing.seed()));
    NextSteps next = new NextSteps(environment.ink());
    OutdatedReproducerHint.add(run.result(), environment, this.run, classPath, next);
    print(first, run, execution, broken, rows, next);
    return ExitCode.of(run);
  }

  /** Replays a counterexample, whose schedule fixes the run without a fingerprint. */
  private int replaySchedule(Scenario scenario, Protocols protocols) {
    Execution execution = classPath.execution(scenario, protocols, false);
    FirstRun first = replay(execution);
    print(
        first,
        first.run(),
        execution,
        true,
        new Rows(environment.ink()),
        new NextSteps(environment.ink()));
    return ExitCode.of(first.run());
  }

  /** Prints the result. What {@code --json} or {@code --quiet} would hide goes to stderr. */
  private void print(
      FirstRun first,
      CompletedRun replayed,
      Execution execution,
      boolean asRecorded,
      Rows rows,
      NextSteps next) {
    Verbosity detail = verbosity.in(environment);
    if (whatIf.json) {
      String command = environment.commandLine(classPath, "replay", this.run);
      environment.out().print(ResultJson.of(replayed, environment.version(), command));
      environment.report(replayed.diagnosticsBesideJson());
    } else {
      RunResultPrinter printer =
          new RunResultPrinter(
              environment, detail, execution.protocols(), /* isAsWritten= */ false);
      printer.evidence(replayed, () -> RunRecorder.account(first, execution, environment));
      printer.finish(replayed, rows, next);
    }
    if (!asRecorded && (whatIf.json || detail == Verbosity.QUIET)) {
      environment.complain((rows.toString() + next.verbose()).stripTrailing());
    }
  }

  private static RecordedRun beside(Path file) {
    try {
      return RecordedRun.beside(file);
    } catch (IOException e) {
      throw new ScenarioException(FileErrors.explain(e));
    }
  }

  private ScenarioException notRecorded() {
    return new ScenarioException(
        run
            + ": expected a recorded run, got a scenario; '"
            + environment.quotedCommand()
            + " run "
            + ShellCommand.quoted(run)
            + "' runs it");
  }

  private boolean compareVersions(Recording recording, Scenario scenario) {
    String running = scenario.system().withServers(environment.version());
    boolean same = recording.version().equals(running);
    if (!same) {
      environment.complain(
          "faultline: the run was recorded with version "
              + recording.version()
              + ", but this is version "
              + running);
    }
    return same;
  }

  private static String verdict(Recording recording, CompletedRun replayed, boolean same) {
    return same
        ? "the same run: the fingerprint is the recorded one"
        : "another run: the recorded fingerprint is "
            + FingerprintFormat.text(recording.fingerprint())
            + ", this one's is "
            + FingerprintFormat.text(replayed.result().fingerprint());
  }

  /** Describes the checkpoints and the trace step at which a replay first differs. */
  private List<String> where(RecordedRun recorded, CompletedRun replayed, Execution execution) {
    List<String> lines = new ArrayList<>();
    recorded.parting(replayed).ifPresent(parting -> lines.add(describe(parting)));
    recorded
        .traceComparison()
        .ifPresent(comparison -> {
          try (DelayedProgressBar bar = environment.startTask("comparing")) {
            execution.run(RunRequest.tracedTo(comparison), bar);
          }
          comparison.difference().ifPresent(found -> lines.addAll(describe(found)));
        });
    if (lines.isEmpty()) {
      lines.add("there is no trace or checkpoint that locates the difference");
    }
    return lines;
  }

  private static String describe(RecordedRun.Parting parting) {
    return "after event "
        + parting.same().events()
        + " at "
        + NumberFormats.moment(parting.same().time())
        + ", by event "
        + parting.different().events()
        + " at "
        + NumberFormats.moment(parting.different().time());
  }

  private static List<String> describe(TraceComparison.Difference found) {
    return List.of(
        "first in event " + found.event() + " at " + NumberFormats.moment(found.time()) + ":",
        "recorded  " + found.recorded(),
        "now       " + found.now());
  }
}
