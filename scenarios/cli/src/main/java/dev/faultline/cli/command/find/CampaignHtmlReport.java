package dev.faultline.cli.command.find;

import dev.faultline.campaign.WatchdogTaskRunner;
import dev.faultline.campaign.fuzz.FuzzFailure;
import dev.faultline.cli.record.PageRuns;
import dev.faultline.execution.CompletedRun;
import dev.faultline.execution.Execution;
import dev.faultline.execution.Progress;
import dev.faultline.execution.Reserve;
import dev.faultline.execution.RunRecording;
import dev.faultline.reports.page.PackedRun;
import dev.faultline.reports.page.PageRun;
import dev.faultline.reports.page.ReportPage;
import dev.faultline.scenario.Protocols;
import dev.faultline.simulation.RunResult;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** Builds a campaign's HTML report, with a selectable run for each shrunk failure. */
final class CampaignHtmlReport {
  /** The most failures in one report, since a larger one is slow to open. */
  private static final int MOST = 12;

  private final Protocols protocols;
  private final String version;
  private final Duration hangTimeout;
  private final int share;
  private final List<PackedRun> runs = new ArrayList<>();
  private final List<String> diverged = new ArrayList<>();

  /**
   * Creates an empty report page.
   *
   * @param version the version of Faultline
   * @param failures the number of failures to show
   * @param hangTimeout how long code may run or block before it counts as hung
   */
  CampaignHtmlReport(Protocols protocols, String version, int failures, Duration hangTimeout) {
    this.share = Math.min(failures, MOST);
    this.version = version;
    this.protocols = protocols;
    this.hangTimeout = hangTimeout;
  }

  /**
   * Reruns a failure to record it, and adds it to the report.
   *
   * @param name the name of the finding
   * @param replay the command that replays the run
   */
  void add(String name, FuzzFailure failure, String replay) {
    if (runs.size() < MOST) {

      Execution execution = new Execution(failure.scenario(), protocols, false);
      RunRecording recorded =
          WatchdogTaskRunner.call(
              hangTimeout, vigil -> execution.watchedBy(vigil).record(Progress.NONE));
      CompletedRun run = recorded.run();
      if (Reserve.isNeededAfter(run.result())) {
        return;
      }
      if (Reserve.isNeededAfter(failure.result()) || isSame(failure.result(), run.result())) {
        PageRun page = PageRuns.of(recorded, version, replay);
        runs.add(PackedRun.of(page.labelled(name), share));
      } else {
        diverged.add(name);
      }
    }
  }

  /**
   * Returns whether a rerun has the same fingerprint as the original run, and both or neither have
   * violations. The fingerprint alone would miss static state in an invariant.
   */
  private static boolean isSame(RunResult judged, RunResult again) {
    return judged.fingerprint() == again.fingerprint()
        && judged.violations().isEmpty() == again.violations().isEmpty();
  }

  /** Returns the findings that were omitted because the rerun differed from the original run. */
  List<String> diverged() {
    return List.copyOf(diverged);
  }

  /**
   * Writes the report, unless no failure was added.
   *
   * @throws IOException when the disk is full or cannot be written
   */
  void write(Path folder, String title) throws IOException {
    if (!runs.isEmpty()) {
      ReportPage.write(folder.resolve(ReportPage.FILE), title, runs);
    }
  }
}
