package dev.faultline.cli.command.find;

import dev.faultline.campaign.WatchedCall;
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

/** The page of a campaign: what it found, each failure as small as it is, on a switch. */
final class CampaignPage {
  /** A page with more of them is slow to open; the others are in their folders. */
  private static final int MOST = 12;

  private final Protocols protocols;
  private final String version;
  private final Duration patience;
  private final int share;
  private final List<PackedRun> runs = new ArrayList<>();
  private final List<String> diverged = new ArrayList<>();

  /**
   * @param version of this program
   * @param failures how many there are to show
   * @param patience how long a run may work or wait without an event
   */
  CampaignPage(Protocols protocols, String version, int failures, Duration patience) {
    this.share = Math.min(failures, MOST);
    this.version = version;
    this.protocols = protocols;
    this.patience = patience;
  }

  /**
   * Adds a failure, which runs once more.
   *
   * @param name of the finding
   * @param replay the command that runs it again
   */
  void add(String name, FuzzFailure failure, String replay) {
    if (runs.size() < MOST) {

      Execution execution = new Execution(failure.scenario(), protocols, false);
      RunRecording recorded =
          WatchedCall.call(patience, vigil -> execution.watchedBy(vigil).record(Progress.NONE));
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

  /** An invariant with static state leaves the fingerprint alone. */
  private static boolean isSame(RunResult judged, RunResult again) {
    return judged.fingerprint() == again.fingerprint()
        && judged.violations().isEmpty() == again.violations().isEmpty();
  }

  /** The findings that are left out because their second run was not the one that was judged. */
  List<String> diverged() {
    return List.copyOf(diverged);
  }

  /**
   * Writes the page; there is none when nothing was added.
   *
   * @throws IOException when the disk is full or cannot be written
   */
  void write(Path folder, String title) throws IOException {
    if (!runs.isEmpty()) {
      ReportPage.write(folder.resolve(ReportPage.FILE), title, runs);
    }
  }
}
