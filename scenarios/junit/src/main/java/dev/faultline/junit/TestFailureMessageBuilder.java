package dev.faultline.junit;

import dev.faultline.campaign.FailureReplayVerifier;
import dev.faultline.campaign.Hang;
import dev.faultline.campaign.fuzz.ChangedSettings;
import dev.faultline.campaign.fuzz.FaultBudgetExcess;
import dev.faultline.campaign.run.SeedRun;
import dev.faultline.execution.CompletedRun;
import dev.faultline.execution.Execution;
import dev.faultline.execution.Progress;
import dev.faultline.history.Operation;
import dev.faultline.output.record.RunFolder;
import dev.faultline.output.support.VerbosityOptions;
import dev.faultline.output.terminal.ConciseRunSummary;
import dev.faultline.output.terminal.FailureSummary;
import dev.faultline.output.terminal.MomentFormatter;
import dev.faultline.output.terminal.NextSteps;
import dev.faultline.output.terminal.Rows;
import dev.faultline.output.terminal.RunSummaryFormatter;
import dev.faultline.output.terminal.SummaryLayout;
import dev.faultline.output.terminal.TerminalStyle;
import dev.faultline.output.terminal.Verbosity;
import dev.faultline.reports.page.PageRun;
import dev.faultline.reports.page.ReportPage;
import dev.faultline.reports.story.DrawnState;
import dev.faultline.reports.story.ExplanationInput;
import dev.faultline.reports.story.MomentFinder;
import dev.faultline.scenario.Protocols;
import dev.faultline.scenario.Scenario;
import dev.faultline.simulation.RunResult;
import dev.faultline.values.NodeNames;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;

/** Builds the failure message for a seed that did not end as expected, and records the run. */
final class TestFailureMessageBuilder {
  private static final TerminalStyle INK = new TerminalStyle(false, true);

  private final Scenario written;
  private final Protocols protocols;
  private final TestFailureFileWriter files;
  private final FailureReplayVerifier verifier;

  TestFailureMessageBuilder(
      Scenario written, Protocols protocols, TestFailureFileWriter files, Duration hangTimeout) {
    this.written = written;
    this.protocols = protocols;
    this.files = files;
    this.verifier = new FailureReplayVerifier(protocols, hangTimeout);
  }

  /** Returns the output of {@code faultline run}, and the commands to reproduce it. */
  String of(SeedRun failed) {
    return summary(replay(failed.scenario(), failed.result(), remarks(failed)));
  }

  /** Like {@link #of(SeedRun)}, for a directed test whose steps are the written scenario. */
  String ofDirected(RunResult result) {
    return summary(replay(written, result, new Rows(INK)));
  }

  /**
   * Returns the evidence and the commands for a directed test that failed without a violation.
   *
   * @param awaited the operation that did not succeed, whose steps are then shown
   */
  String ofDirected(RunResult result, Optional<Operation> awaited, Rows remarks) {
    Replay replay = replay(written, result, remarks);
    Rows steps = new Rows(INK);
    awaited
        .flatMap(operation ->
            replay
                .account()
                .map(account ->
                    new MomentFinder(account, DrawnState.of(account)).ofOperation(operation)))
        .ifPresent(
            moment -> MomentFormatter.steps(steps, moment.named(replay.run().names()), false));
    SummaryLayout commands = replay.next().addTo(new SummaryLayout(INK, "", ""));
    return (steps.isEmpty() ? "" : steps + "\n") + remarks + commands.tail();
  }

  String withoutRerun(SeedRun failed) {
    return withoutRerun(
        failed.result(), protocols.deploy(failed.scenario().system()).names(), protocols);
  }

  /** Describes a failure from its result alone, so that a debugger sees only one run. */
  static String withoutRerun(RunResult result, NodeNames names, Protocols protocols) {
    SummaryLayout layout =
        new SummaryLayout(
                INK,
                result.verdict().name(),
                result.violations().stream()
                    .findFirst()
                    .map(violation -> FailureSummary.answer(violation, names))
                    .orElse("the scenario expects another verdict"))
            .context("seed " + result.seed());
    if (!result.violations().isEmpty()) {
      FailureSummary.of(result, names).addTo(layout);
    }
    layout.evidence(rows ->
        rows.line(2, "This seed ran once. Without -Dfaultline.seed, the test also writes a page."));
    return protocols.secrets().redacted(layout.format(Verbosity.NORMAL));
  }

  /** A failed run that was repeated and written to its folder. */
  private record Replay(
      CompletedRun run, Optional<ExplanationInput> account, Rows remarks, NextSteps next) {}

  private Replay replay(Scenario scenario, RunResult first, Rows remarks) {
    return ThreadNamingTape.named(
        "replay of seed " + first.seed(), () -> record(scenario, first, remarks));
  }

  private Replay record(Scenario scenario, RunResult first, Rows remarks) {
    Execution execution = new Execution(scenario, protocols, false);
    CompletedRun run = execution.run(Progress.NONE);
    if (run.result().fingerprint() != first.fingerprint()) {
      remarks.row(
          "differs",
          "the replay is another run; look for state that outlives a run, such as a static field");
    }
    AtomicReference<Optional<ExplanationInput>> account = new AtomicReference<>(Optional.empty());
    NextSteps next = new NextSteps(INK);
    try {
      Path folder =
          files.write(
              run,
              execution,
              place -> DrawnScenarioFile.write(place, written, scenario, protocols),
              contents -> {
                account.set(contents.page().map(PageRun::account));
                contents.nondeterminism().ifPresent(words -> remarks.row("differs", words));
              });
      reproduction(folder, run, next, remarks);
    } catch (IOException e) {
      remarks.row("files", "cannot be written: " + e);
    }
    next.add("this seed", SeedSystemProperties.option(run.result().seed()));
    return new Replay(run, Objects.requireNonNull(account.get()), remarks, next);
  }

  private String summary(Replay replay) {
    if (VerbosityOptions.isVerboseByDefault(System.getenv())) {
      return RunSummaryFormatter.of(replay.run(), INK) + replay.remarks() + replay.next().verbose();
    }
    SummaryLayout layout =
        new ConciseRunSummary(replay.run(), INK)
            .withEvidence(replay::account)
            .evidence(
                rows -> replay.remarks().toString().lines().forEach(line -> rows.line(0, line)));
    return protocols.secrets().redacted(replay.next().addTo(layout).format(Verbosity.NORMAL));
  }

  /** Describes and records a hang. */
  String of(Hang hang) {
    Rows rows = new Rows(INK);
    try {
      Path folder = files.writeUnended(hang, protocols);
      page(folder).ifPresent(page -> rows.whole("report", page));
      rows.whole("files", folder.toString());
      verifier
          .loadProblem(folder.resolve(RunFolder.SCENARIO))
          .ifPresentOrElse(
              problem -> noReplay(problem, rows), () -> rows.whole("replay", files.run(folder)));
    } catch (IOException e) {
      rows.row("files", "cannot be written: " + e);
    }
    rows.whole("this seed", SeedSystemProperties.option(hang.scenario().seed()));
    return dev.faultline.output.fuzz.FuzzFailureFormatter.of(hang, "the timeout of the test")
            .strip()
        + "\n\n"
        + changedSettings(new Rows(INK), hang.scenario())
        + rows;
  }

  private Rows remarks(SeedRun failed) {
    Rows rows = new Rows(INK);
    failed
        .violation()
        .flatMap(violation -> FaultBudgetExcess.of(failed.scenario(), failed.result(), protocols))
        .ifPresent(excess -> rows.row("budget", excess.describe()));
    return changedSettings(rows, failed.scenario());
  }

  private Rows changedSettings(Rows rows, Scenario failed) {
    return rows.row(ChangedSettings.LABEL, ChangedSettings.of(written, failed, protocols).lines());
  }

  private void reproduction(Path folder, CompletedRun run, NextSteps next, Rows remarks) {
    page(folder).ifPresent(page -> next.add("report", page));
    next.verbose().whole("files", folder.toString());
    verifier
        .problem(folder.resolve(RunFolder.SCENARIO), run.result())
        .ifPresentOrElse(
            problem -> noReplay(problem, remarks),
            () -> {
              next.replay(files.replay(folder), /* isNeeded= */ true);
              if (!run.result().violations().isEmpty()) {
                next.add("shrink", files.shrink(folder));
              }
            });
  }

  private static void noReplay(String problem, Rows rows) {
    rows.row("no replay", RunFolder.SCENARIO + " " + problem);
  }

  /** Returns the report page, which is missing if memory ran out or the run had not started. */
  private static Optional<String> page(Path folder) {
    return Optional.of(folder.resolve(ReportPage.FILE)).filter(Files::exists).map(Path::toString);
  }
}
