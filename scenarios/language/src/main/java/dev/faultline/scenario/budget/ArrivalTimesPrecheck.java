package dev.faultline.scenario.budget;

import dev.faultline.diagnostic.CommonDiagnostics;
import dev.faultline.diagnostic.Diagnostic;
import dev.faultline.values.Durations;
import dev.faultline.values.NumberFormats;
import dev.faultline.workload.Arrivals;
import dev.faultline.workload.WorkloadSettings;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** Precheck that a workload's listed arrival times span the run and are not rounded. */
public final class ArrivalTimesPrecheck {
  /**
   * The minimum number of arrival times for the warning about rounded times. A shorter list was
   * probably written by hand, so its round times are intended.
   */
  private static final int MIN_MEASURED = 10;

  private ArrivalTimesPrecheck() {}

  /** Warns if the times look rounded to seconds, which turns a steady load into bursts. */
  public static Optional<Diagnostic> resolutionWarning(WorkloadSettings load) {
    if (!(load.arrivals().orElse(null) instanceof Arrivals.Times(List<Duration> times))
        || times.size() < MIN_MEASURED
        || times.getFirst().equals(times.getLast())
        || times.stream().anyMatch(time -> time.toNanosPart() != 0)) {
      return Optional.empty();
    }
    int largest = 1;
    int burst = 1;
    for (int i = 1; i < times.size(); i++) {
      burst = times.get(i).equals(times.get(i - 1)) ? burst + 1 : 1;
      largest = Math.max(largest, burst);
    }
    return largest == 1
        ? Optional.empty()
        : Optional.of(
            CommonDiagnostics.LOAD_RESOLUTION
                .of("all arrivals are at whole seconds, so they come in bursts of up to " + largest)
                .withRemedy("export finer timestamps, or give the rate as arrivals.curve"));
  }

  /**
   * Warns if some arrivals are after the end of the run, or all are in its first half. A workload
   * with a rate repeats its list, and gets no warning.
   */
  public static Optional<Diagnostic> warning(WorkloadSettings load, Duration duration) {
    if (load.rate().isPresent()
        || !(load.arrivals().orElse(null) instanceof Arrivals.Times(List<Duration> times))) {
      return Optional.empty();
    }
    String ends =
        "the last arrival is at "
            + Durations.format(Duration.ofMillis(times.getLast().toMillis()))
            + ", and 'duration' is "
            + Durations.format(duration)
            + ": ";
    long late = times.stream().filter(time -> time.compareTo(duration) >= 0).count();
    if (late > 0) {
      return Optional.of(
          CommonDiagnostics.LOAD_NO_EFFECT.of(
              ends
                  + late
                  + " of "
                  + times.size()
                  + NumberFormats.plural(late, " is", " are")
                  + " left out"));
    }
    return times.getLast().compareTo(duration.dividedBy(2)) < 0
        ? Optional.of(
            CommonDiagnostics.LOAD_NO_EFFECT
                .of(ends + "most of the run has no load")
                .withRemedy("shorten it, or repeat them with workload.rate"))
        : Optional.empty();
  }
}
