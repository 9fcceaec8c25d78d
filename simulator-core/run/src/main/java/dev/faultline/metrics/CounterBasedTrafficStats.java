package dev.faultline.metrics;

import dev.faultline.history.BusinessOutcome;
import dev.faultline.history.OperationSummary;
import dev.faultline.history.RunMeasurements;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;

/** The traffic statistics of a run that only counted its operations. */
record CounterBasedTrafficStats(OperationSummary tally, RunMeasurements readings)
    implements ClientStatistics {
  @Override
  public OperationSummary.Breakdown breakdown() {
    return tally.breakdown();
  }

  @Override
  public List<Map<BusinessOutcome, Long>> businessPerWindow() {
    return tally.breakdown().business();
  }

  @Override
  public SortedMap<String, OperationSummary.Served> byKind() {
    return OperationKindCounter.named(tally.byClass(), readings);
  }

  @Override
  public Availability availability() {
    return new Availability(
        tally.asked(),
        tally.latencies().count(),
        new Windows(readings.period().window(), tally.windows().size()),
        tally.windows().stream().map(CounterBasedTrafficStats::counts).toList(),
        Availability.outagesAfter(
            readings.period().from(),
            OperationStatsAccumulator.serviceLevels(breakdown()).outageSpans()));
  }

  private static Availability.Counts counts(OperationSummary.Window window) {
    return new Availability.Counts(window.due(), window.latencies().count(), window.completed());
  }

  @Override
  public List<Optional<Latency>> latencyPerWindow() {
    return tally.windows().stream().map(window -> Latency.of(window.latencies())).toList();
  }

  @Override
  public long neverStarted() {
    return tally.neverStarted();
  }
}
