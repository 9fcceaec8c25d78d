package dev.faultline.cli.command.find;

import dev.faultline.campaign.WatchdogTaskRunner;
import dev.faultline.campaign.fuzz.FaultBudgetExcess;
import dev.faultline.campaign.fuzz.FuzzFailure;
import dev.faultline.cli.record.ReportPageDataAssembler;
import dev.faultline.execution.CompletedRun;
import dev.faultline.execution.Execution;
import dev.faultline.execution.OutOfMemoryReserve;
import dev.faultline.execution.Progress;
import dev.faultline.execution.RunRecording;
import dev.faultline.reports.page.PackedRun;
import dev.faultline.reports.page.PageRun;
import dev.faultline.reports.page.ReportPage;
import dev.faultline.scenario.Protocols;
import dev.faultline.scenario.Scenario;
import dev.faultline.simulation.RunResult;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Builds a campaign's HTML report, with a selectable run for each shrunk failure. */
final class CampaignHtmlReport {
  /** The most failures in one report, since a larger one is slow to open. */
  private static final int MAX_FAILURES = 12;

  private final Protocols protocols;
  private final String version;
  private final Duration hangTimeout;
  private final FuzzLikelihood likelihood;
  private final int shown;
  private final List<PackedRun> runs = new ArrayList<>();
  private final List<String> diverged = new ArrayList<>();

  /** Creates an empty report; {@code failures} is the number that will be added. */
  CampaignHtmlReport(
      Protocols protocols,
      String version,
      int failures,
      Duration hangTimeout,
      FuzzLikelihood likelihood) {
    this.likelihood = likelihood;
    this.shown = Math.min(failures, MAX_FAILURES);
    this.version = version;
    this.protocols = protocols;
    this.hangTimeout = hangTimeout;
  }

  /** Reruns a failure to record it, and adds it with the command that replays it. */
  void add(String name, FuzzFailure failure, String replay) throws IOException {
    if (runs.size() < MAX_FAILURES) {

      RunRecording recorded = record(failure.scenario());
      CompletedRun run = recorded.run();
      if (OutOfMemoryReserve.isNeededAfter(run.result())) {
        return;
      }
      if (OutOfMemoryReserve.isNeededAfter(failure.result())
          || isSame(failure.result(), run.result())) {
        PageRun page = ReportPageDataAssembler.of(recorded, version, replay);
        PackedRun packed = PackedRun.ofFinding(page.labelled(name + mark(failure)), shown);
        runs.addAll(
            OutOfMemoryReserve.isNeededAfter(failure.result())
                ? List.of(packed)
                : likelihood.pages(
                    packed, name, failure, shown, command -> asFound(name, failure, command)));
      } else {
        diverged.add(name);
      }
    }
  }

  private RunRecording record(Scenario scenario) {
    Execution execution = new Execution(scenario, protocols, false);
    return WatchdogTaskRunner.call(
        hangTimeout, listener -> execution.withListener(listener).record(Progress.NONE));
  }

  private PackedRun asFound(String name, FuzzFailure failure, String replay) {
    FuzzFailure found = new FuzzFailure(failure.group(), Optional.empty());
    PageRun page = ReportPageDataAssembler.of(record(found.scenario()), version, replay);
    return PackedRun.ofFinding(
        page.labelled(name + FuzzLikelihood.AS_FOUND + mark(found)), 2 * shown);
  }

  private String mark(FuzzFailure failure) {
    return FaultBudgetExcess.of(failure, protocols).isPresent() ? FaultBudgetExcess.MARK : "";
  }

  /**
   * Returns whether a rerun has the same fingerprint as the original run, and both or neither have
   * violations. The fingerprint alone would miss static state in an invariant.
   */
  private static boolean isSame(RunResult original, RunResult rerun) {
    return original.fingerprint() == rerun.fingerprint()
        && original.violations().isEmpty() == rerun.violations().isEmpty();
  }

  /** Returns the findings that were omitted because the rerun differed from the original run. */
  List<String> diverged() {
    return List.copyOf(diverged);
  }

  /** Writes the report, unless no failure was added. */
  void write(Path folder, String title) throws IOException {
    if (!runs.isEmpty()) {
      ReportPage.write(folder.resolve(ReportPage.FILE), title, runs);
    }
  }
}
