package dev.faultline.cli.command.find;

import dev.faultline.campaign.CancellableTasks;
import dev.faultline.campaign.fuzz.FaultBudgetExcess;
import dev.faultline.campaign.fuzz.FuzzFailure;
import dev.faultline.execution.CompletedRun;
import dev.faultline.execution.Execution;
import dev.faultline.execution.OutOfMemoryReserve;
import dev.faultline.execution.Progress;
import dev.faultline.execution.RunRecording;
import dev.faultline.output.fuzz.CampaignFolder;
import dev.faultline.output.record.ReportPageDataAssembler;
import dev.faultline.output.terminal.FailureSummary;
import dev.faultline.reports.page.PackedRun;
import dev.faultline.reports.page.PageRun;
import dev.faultline.scenario.Protocols;
import dev.faultline.scenario.Scenario;
import dev.faultline.simulation.RunResult;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Builds a campaign's HTML report, with a selectable run for each shrunk failure. */
final class CampaignHtmlReport {
  /** The most failures in one report, since a larger one is slow to open. */
  private static final int MAX_FAILURES = 12;

  private final Protocols protocols;
  private final String version;
  private final CancellableTasks reruns;
  private final FuzzLikelihood likelihood;
  private final CampaignFolder folder;
  private final int shown;
  private final List<PackedRun> runs = new ArrayList<>();
  private final List<String> diverged = new ArrayList<>();
  private final Map<String, FailureSummary> summaries = new HashMap<>();
  private final Map<String, String> labels = new HashMap<>();
  private boolean isCutShort;

  /** Creates an empty report; {@code failures} is the number that will be added. */
  CampaignHtmlReport(
      Protocols protocols,
      String version,
      int failures,
      CancellableTasks reruns,
      FuzzLikelihood likelihood,
      CampaignFolder folder) {
    this.folder = folder;
    this.likelihood = likelihood;
    this.shown = Math.min(failures, MAX_FAILURES);
    this.version = version;
    this.protocols = protocols;
    this.reruns = reruns;
  }

  /** Reruns a failure to record it, writes its logs, and adds it with its replay command. */
  void add(String name, FuzzFailure failure, String replay) throws IOException {
    if (runs.size() < MAX_FAILURES) {
      Optional<RunRecording> rerun = record(failure.scenario());
      if (rerun.isEmpty()) {
        isCutShort = true;
        return;
      }
      RunRecording recorded = rerun.get();
      CompletedRun run = recorded.run();
      if (OutOfMemoryReserve.isNeededAfter(run.result())) {
        return;
      }
      if (OutOfMemoryReserve.isNeededAfter(failure.result())
          || isSame(failure.result(), run.result())) {
        folder.writeLogs(name, recorded.recording().logs());
        PageRun page = ReportPageDataAssembler.of(recorded, version, replay);
        summaries.put(name, FailureSummary.of(page.account(), run.names()));
        String label = name + mark(failure);
        labels.put(name, label);
        PackedRun packed = PackedRun.ofFinding(page.labelled(label), shown);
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

  private Optional<RunRecording> record(Scenario scenario) {
    Execution execution = new Execution(scenario, protocols, false);
    return reruns.one(listener -> execution.withListener(listener).record(Progress.NONE));
  }

  private Optional<PackedRun> asFound(String name, FuzzFailure failure, String replay) {
    FuzzFailure found = new FuzzFailure(failure.group(), Optional.empty());
    return record(found.scenario())
        .map(recorded -> ReportPageDataAssembler.of(recorded, version, replay))
        .map(page ->
            PackedRun.ofFinding(
                page.labelled(name + FuzzLikelihood.AS_FOUND + mark(found)), 2 * shown));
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

  /** Returns the summary of a failure that was recorded for the page. */
  Optional<FailureSummary> summary(String name) {
    return Optional.ofNullable(summaries.get(name));
  }

  /** Returns whether Ctrl-C has kept a failure out of the report. */
  boolean isCutShort() {
    return isCutShort;
  }

  /** Returns the label of each failure's run, by the name of its finding. */
  Map<String, String> labels() {
    return labels;
  }

  List<PackedRun> runs() {
    return runs;
  }
}
