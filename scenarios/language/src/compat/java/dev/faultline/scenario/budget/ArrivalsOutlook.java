package dev.faultline.scenario.budget;

import dev.faultline.diagnostic.Diagnostic;
import dev.faultline.workload.WorkloadSettings;
import java.time.Duration;
import java.util.Optional;

/**
 * @deprecated Use {@link ArrivalTimesPrecheck}.
 */
@Deprecated
public final class ArrivalsOutlook {
  private ArrivalsOutlook() {}

  public static Optional<String> warning(WorkloadSettings load, Duration duration) {
    return ArrivalTimesPrecheck.warning(load, duration).map(Diagnostic::sentence);
  }
}
