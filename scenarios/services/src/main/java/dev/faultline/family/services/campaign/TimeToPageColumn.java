package dev.faultline.family.services.campaign;

import dev.faultline.execution.FaultTime;
import dev.faultline.execution.FaultTimePlugin;
import dev.faultline.metrics.TimeSinceFault;
import dev.faultline.protocols.services.metrics.PagingReport;
import dev.faultline.protocols.services.metrics.PagingReport.FaultPage;
import dev.faultline.protocols.services.metrics.TimeToPageThreshold;
import dev.faultline.simulation.RunResult;
import java.util.Optional;

/** The worst time to page of the faults that paged or should have. */
public final class TimeToPageColumn implements FaultTimePlugin {

  @Override
  public Optional<FaultTime> worst(RunResult result) {
    return PagingReport.of(result.ending())
        .filter(report -> !report.faults().isEmpty())
        .map(report -> TimeSinceFault.worst(report.faults().stream().map(TimeToPageColumn::needed)))
        .map(time -> new FaultTime("page", time));
  }

  private static TimeSinceFault needed(FaultPage fault) {
    if (fault.page().isPresent() || TimeToPageThreshold.shouldPage(fault.impact())) {
      return fault.timeToPage();
    }
    // A dip without losses needs no page either, but must not read "no dip".
    return fault.impact().recover().equals(TimeSinceFault.NO_DIP)
        ? TimeSinceFault.NO_DIP
        : TimeSinceFault.UNTOLD;
  }
}
