package dev.faultline.cli.command.run;

import dev.faultline.campaign.WatchdogTaskRunner;
import dev.faultline.cli.record.RecordedRun;
import dev.faultline.cli.record.ResultJson;
import dev.faultline.cli.record.TraceComparison;
import dev.faultline.cli.support.ClassPathOption;
import dev.faultline.cli.support.CliEnvironment;
import dev.faultline.cli.support.ExitCode;
import dev.faultline.cli.support.FileErrors;
import dev.faultline.cli.support.HangTimeoutOption;
import dev.faultline.cli.support.ScenarioFinder;
import dev.faultline.cli.support.ShellCommand;
import dev.faultline.cli.terminal.Figures;
import dev.faultline.cli.terminal.LateBar;
import dev.faultline.cli.terminal.Rows;
import dev.faultline.cli.terminal.Summary;
import dev.faultline.execution.CompletedRun;
import dev.faultline.execution.Execution;
import dev.faultline.execution.Fingerprints;
import dev.faultline.execution.RunRequest;
import dev.faultline.scenario.Expectation;
import dev.faultline.scenario.Found;
import dev.faultline.scenario.Protocols;
import dev.faultline.scenario.Recording;
import dev.faultline.scenario.Scenario;
import dev.faultline.scenario.ScenarioException;
import dev.faultline.scenario.ScenarioLoader;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** Runs a recorded run again and says whether it was the same. */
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

  @Mixin private HangTimeoutOption hangTimeout;

  @Mixin private ClassPathOption classPath;

  public ReplayCommand(CliEnvironment environment) {
    this.environment = environment;
  }

  @Override
  public Integer call() {
    whatIf.check();
    Path file = new ScenarioFinder(environment.library()).find(run);
    Protocols protocols = classPath.protocols();
    Scenario scenario = new ScenarioLoader(protocols).load(file, List.of());
    if (scenario.found().isPresent()) {
      return show(scenario.found().get(), file, scenario, protocols);
    }
    Recording recording = scenario.recorded().orElseThrow(this::notRecorded);
    RecordedRun recorded = beside(file);
    boolean sameVersion = compareVersions(recording);
    Execution execution = new Execution(scenario, protocols, recorded.keptGoing());
    CompletedRun again = replay(execution);
    boolean same = again.result().fingerprint() == recording.fingerprint();
    if (whatIf.isAsked()) {
      return whatIf(file, again, same || !sameVersion, protocols);
    }
    Rows rows = new Rows(environment.ink());
    rows.row("replayed", verdict(recording, again, same));
    if (!same) {
      rows.row("differs", where(recorded, again, execution));
    }
    print(again, same, rows);
    int code = same || !sameVersion ? ExitCode.AS_EXPECTED : ExitCode.NONDETERMINISM;
    return ExitCode.mostSevere(List.of(code, ExitCode.of(again)));
  }

  private CompletedRun replay(Execution execution) {
    try (LateBar bar = environment.startTask("replaying")) {
      return WatchdogTaskRunner.call(
          hangTimeout.duration(), vigil -> execution.watchedBy(vigil).run(bar));
    }
  }

  /**
   * Replays the recorded run with the settings from {@code --set}. It warns first if even the
   * unmodified replay differs from the recording.
   */
  private int whatIf(Path file, CompletedRun was, boolean deterministic, Protocols protocols) {
    if (!deterministic) {
      environment.complain(
          "faultline: the unmodified replay differs from the recording; 'replay' without --set"
              + " shows where");
    }
    int code =
        new WhatIfReplay(environment, classPath, protocols, whatIf, hangTimeout.duration())
            .show(run, file, was);
    return ExitCode.mostSevere(
        List.of(code, deterministic ? ExitCode.AS_EXPECTED : ExitCode.NONDETERMINISM));
  }

  /** Replays a shrunk scenario, which has no fingerprint, and reports if it still fails. */
  private int show(Found found, Path file, Scenario scenario, Protocols protocols) {
    CompletedRun run = replay(new Execution(scenario, protocols, false));
    if (whatIf.isAsked()) {
      return whatIf(file, run, true, protocols);
    }
    boolean broken = new Expectation.Broken(Optional.of(found.check())).metBy(run.result());
    Rows rows = new Rows(environment.ink());
    rows.row(
        "replayed", found.check() + (broken ? " is broken, as it was found" : " is not broken"));
    StaleReproHint.row(run.result(), environment, this.run, classPath, rows);
    print(run, broken, rows);
    return ExitCode.of(run);
  }

  /** Prints the result. With {@code --json}, only a mismatch is also reported on stderr. */
  private void print(CompletedRun again, boolean asRecorded, Rows rows) {
    if (whatIf.json()) {
      String command =
          ShellCommand.of(environment.command(), classPath, List.of("replay", this.run));
      environment.out().print(ResultJson.of(again, environment.version(), command));
      if (!asRecorded) {
        environment.complain(rows.toString().stripTrailing());
      }
    } else {
      environment.out().print(Summary.of(again, environment.ink()) + rows);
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
            + environment.command()
            + " run "
            + ShellCommand.quoted(run)
            + "' runs it");
  }

  private boolean compareVersions(Recording recording) {
    String running = environment.version();
    boolean same = recording.version().equals(running);
    if (!same) {
      environment.complain(
          "faultline: recorded with " + recording.version() + ", running " + running);
    }
    return same;
  }

  private static String verdict(Recording recording, CompletedRun again, boolean same) {
    return same
        ? "the same run: the fingerprint is the recorded one"
        : "another run: the recorded fingerprint is "
            + Fingerprints.text(recording.fingerprint())
            + ", this one's is "
            + Fingerprints.text(again.result().fingerprint());
  }

  /**
   * Describes where a replay first differs from the recording: between which checkpoints, and at
   * which step if the recording has a trace.
   */
  private List<String> where(RecordedRun recorded, CompletedRun again, Execution execution) {
    List<String> lines = new ArrayList<>();
    recorded.parting(again).ifPresent(parting -> lines.add(describe(parting)));
    recorded
        .traceComparison()
        .ifPresent(comparison -> {
          try (LateBar bar = environment.startTask("comparing")) {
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
        + Figures.moment(parting.same().time())
        + ", by event "
        + parting.different().events()
        + " at "
        + Figures.moment(parting.different().time());
  }

  private static List<String> describe(TraceComparison.Difference found) {
    return List.of(
        "first in event " + found.event() + " at " + Figures.moment(found.time()) + ":",
        "recorded  " + found.recorded(),
        "now       " + found.now());
  }
}
