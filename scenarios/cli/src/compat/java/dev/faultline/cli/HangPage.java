package dev.faultline.cli;

import dev.faultline.campaign.Hang;
import dev.faultline.campaign.HungRunRecorder;
import dev.faultline.cli.record.ReportPageDataAssembler;
import dev.faultline.reports.page.PageRun;
import dev.faultline.scenario.Protocols;
import java.util.Optional;

/**
 * The report page of a run whose code never returned.
 *
 * @deprecated Use {@link HungRunRecorder} and {@link ReportPageDataAssembler}.
 */
@Deprecated
public final class HangPage {
  private HangPage() {}

  /** Returns the report page of a hung run, or empty if the run had not begun. */
  public static Optional<PageRun> of(
      Hang hang, Protocols protocols, String version, String replay) {
    return HungRunRecorder.record(hang, protocols)
        .map(run -> ReportPageDataAssembler.of(run, version, replay));
  }
}
