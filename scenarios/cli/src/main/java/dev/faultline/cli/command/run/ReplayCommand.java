package dev.faultline.cli.command.run;

import dev.faultline.campaign.WatchedCall;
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
      "Runs a recorded run again; says whether and where it differs.",
      "With --set, it asks what if: the recorded operations and faults happen once more with the",
      "deviation, beside the run as it was. Chance is keyed by what it decides and when: what",
      "comes at an unchanged time meets the same chance, what the deviation moves may meet"
          + " another.",
      "The exit code is that of the run with the deviation."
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

  @Mixin private WhatIfOptions deviation;

  @Mixin private HangTimeoutOption patience;

  @Mixin private ClassPathOption classPath;

  public ReplayCommand(CliEnvironment environment) {
    this.environment = environment;
  }

  @Override
  public Integer call() {
    deviation.check();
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
    if (deviation.isAsked()) {
      return whatIf(file, again, same || !sameVersion, protocols);
    }
    Rows rows = new Rows(environment.ink());
    rows.row("replayed", verdict(recording, again, same));
    if (!same) {
      rows.row("differs", where(recorded, again, execution));
    }
    print(again, same, rows);
    int code = same || !sameVersion ? ExitCode.AS_EXPECTED : ExitCode.NONDETERMINISM;
    return ExitCode.gravest(List.of(code, ExitCode.of(again)));
  }

  private CompletedRun replay(Execution execution) {
    try (LateBar bar = environment.startTask("replaying")) {
      return WatchedCall.call(patience.duration(), vigil -> execution.watchedBy(vigil).run(bar));
    }
  }

  /** A run that is not the recorded one is no ground for asking what if, and says so. */
  private int whatIf(Path file, CompletedRun was, boolean deterministic, Protocols protocols) {
    if (!deterministic) {
      environment.complain(
          "faultline: as it was, the run is another one than the recorded; 'replay' without --set"
              + " says where");
    }
    int code =
        new WhatIfReplay(environment, classPath, protocols, deviation, patience.duration())
            .show(run, file, was);
    return ExitCode.gravest(
        List.of(code, deterministic ? ExitCode.AS_EXPECTED : ExitCode.NONDETERMINISM));
  }

  /**
   * What a search made small has no recorded run to be compared with: it breaks its check or not.
   */
  private int show(Found found, Path file, Scenario scenario, Protocols protocols) {
    CompletedRun run = replay(new Execution(scenario, protocols, false));
    if (deviation.isAsked()) {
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

  /** Beside JSON, only a replay that went otherwise is worth a word. */
  private void print(CompletedRun again, boolean asRecorded, Rows rows) {
    if (deviation.json()) {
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

  /** By the trace to the event, when there is one; by the checkpoints to the stretch. */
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
      lines.add("nothing beside the scenario says where");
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
