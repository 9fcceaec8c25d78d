package dev.faultline.junit;

import dev.faultline.campaign.FailureReplayVerifier;
import dev.faultline.campaign.Hang;
import dev.faultline.campaign.fuzz.ChangedSettings;
import dev.faultline.campaign.fuzz.FaultBudgetExcess;
import dev.faultline.campaign.run.SeedRun;
import dev.faultline.cli.record.RunFolder;
import dev.faultline.cli.support.VerbosityOptions;
import dev.faultline.cli.terminal.ConciseRunSummary;
import dev.faultline.cli.terminal.Ink;
import dev.faultline.cli.terminal.NextSteps;
import dev.faultline.cli.terminal.Rows;
import dev.faultline.cli.terminal.RunSummaryFormatter;
import dev.faultline.cli.terminal.SummaryLayout;
import dev.faultline.cli.terminal.Verbosity;
import dev.faultline.execution.CompletedRun;
import dev.faultline.execution.Execution;
import dev.faultline.execution.Progress;
import dev.faultline.reports.page.PageRun;
import dev.faultline.reports.page.ReportPage;
import dev.faultline.reports.story.Account;
import dev.faultline.scenario.Protocols;
import dev.faultline.scenario.Scenario;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;

/** Builds the failure message for a seed that did not end as expected, and records the run. */
final class TestFailureMessageBuilder {
  private static final Ink INK = new Ink(false, true);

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
    Execution execution = new Execution(failed.scenario(), protocols, false);
    CompletedRun run = execution.run(Progress.NONE);
    AtomicReference<Optional<Account>> account = new AtomicReference<>(Optional.empty());
    Rows remarks = remarks(failed);
    NextSteps next = new NextSteps(INK);
    try {
      Path folder =
          files.write(
              run,
              execution,
              contents -> {
                account.set(contents.page().map(PageRun::account));
                contents.nondeterminism().ifPresent(words -> remarks.row("differs", words));
              });
      reproduction(folder, run, next, remarks);
    } catch (IOException e) {
      remarks.row("files", "cannot be written: " + e);
    }
    next.add("this seed", SeedSystemProperties.option(run.result().seed()));
    if (VerbosityOptions.isVerboseByDefault(System.getenv())) {
      return RunSummaryFormatter.of(run, INK) + remarks + next.verbose();
    }
    SummaryLayout layout =
        new ConciseRunSummary(run, INK)
            .withEvidence(() -> Objects.requireNonNull(account.get()))
            .evidence(rows -> remarks.toString().lines().forEach(line -> rows.line(0, line)));
    return protocols.secrets().redacted(next.addTo(layout).format(Verbosity.NORMAL));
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
    return dev.faultline.cli.fuzz.FuzzFailureFormatter.of(hang, "the timeout of the test").strip()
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
            () ->
                next.replay(files.replay(folder), /* isNeeded= */ true)
                    .add("shrink", files.shrink(folder)));
  }

  private static void noReplay(String problem, Rows rows) {
    rows.row("no replay", RunFolder.SCENARIO + " " + problem);
  }

  /** Returns the report page, which is missing if memory ran out or the run had not started. */
  private static Optional<String> page(Path folder) {
    return Optional.of(folder.resolve(ReportPage.FILE)).filter(Files::exists).map(Path::toString);
  }
}
