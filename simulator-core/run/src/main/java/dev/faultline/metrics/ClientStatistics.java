package dev.faultline.metrics;

import dev.faultline.check.Ending;
import dev.faultline.fault.FaultSpan;
import dev.faultline.history.BusinessOutcome;
import dev.faultline.history.ClassCounts;
import dev.faultline.history.Disruptions;
import dev.faultline.history.Latencies;
import dev.faultline.history.Operation;
import dev.faultline.history.OperationClass;
import dev.faultline.history.OperationStats;
import dev.faultline.history.OperationSummary;
import dev.faultline.history.RunMeasurements;
import dev.faultline.servicelevel.ServiceLevels;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;

/**
 * The client-side statistics of the fault phase, with or without a history. Overall latency and
 * availability exclude the warm-up and the start-up; counts and time series include them.
 */
public sealed interface ClientStatistics
    permits HistoryBasedTrafficStats, CounterBasedTrafficStats {
  /**
   * Returns the statistics of a run, from its history or else from the counts in its readings.
   *
   * @param until the end of the fault phase, as far as the run came; virtual nanoseconds
   * @param planned the planned length of the fault phase
   */
  static ClientStatistics of(
      List<Operation> history, RunMeasurements readings, long until, long planned) {
    return of(history, readings, until, planned, List.of());
  }

  private static ClientStatistics of(
      List<Operation> history,
      RunMeasurements readings,
      long until,
      long planned,
      List<FaultSpan> faults) {
    return readings
        .tally()
        .<ClientStatistics>map(tally -> new CounterBasedTrafficStats(tally, readings))
        .orElseGet(() -> new HistoryBasedTrafficStats(history, readings, until, planned, faults));
  }

  /** Returns the statistics of a finished run. */
  static ClientStatistics of(Ending ending) {
    return of(
        ending.history(), ending.readings(), ending.duration(), ending.duration(), ending.faults());
  }

  /** Returns the run's operation counts, which are the same whether or not a history was kept. */
  OperationSummary.Breakdown breakdown();

  /**
   * Returns how many operations succeeded, failed, timed out and so on; the counts add up to all
   * scheduled operations.
   */
  default ClassCounts classes() {
    return breakdown().classes();
  }

  /** Returns the outcome counts and latencies of the operations after warm-up and start-up. */
  default OperationStats measured() {
    return breakdown().measured();
  }

  /** Returns the outages, and the losses over time. The first call may simulate the baseline. */
  default Disruptions computeDisruptions() {
    return breakdown().computeDisruptions();
  }

  /** Returns the outages by subject, the dips, and the figures of any period. */
  default ServiceLevels serviceLevels() {
    return OperationStatsAccumulator.serviceLevels(breakdown());
  }

  /** Returns the business outcomes for each window of {@link #availability}. */
  List<Map<BusinessOutcome, Long>> businessPerWindow();

  /**
   * Returns how many operations timed out in their client's queue while the client was {@linkplain
   * Operation#isClientBusy busy with successful operations}.
   */
  default long clientBusy() {
    return breakdown().clientBusy();
  }

  /** Returns how many operations succeeded, failed, have an unknown outcome or stayed queued. */
  default OperationSummary.Outcomes outcomes() {
    return breakdown().outcomes();
  }

  /** Returns whether any operation got a result. */
  default boolean anySucceeded() {
    return breakdown().anyAnswered();
  }

  /** Returns how many operations scheduled after the warm-up never started. */
  default long neverStarted() {
    return measured().counts().of(OperationClass.NEVER_STARTED);
  }

  /**
   * Returns how many operations returned each category of {@link dev.faultline.history.Counted}
   * result.
   */
  default SortedMap<String, Long> answers() {
    return breakdown().answers();
  }

  /** Returns the latencies of successful operations, measured from their scheduled time. */
  default Latencies latencies() {
    Latencies copy = Latencies.fine();
    copy.addAll(measured().latencies());
    return copy;
  }

  /** Returns the standard latency quantiles; empty if no operation succeeded. */
  default Optional<Latency> latency() {
    return Latency.of(latencies());
  }

  /** Returns the mean latency in nanoseconds; empty if no operation succeeded. */
  default Optional<Long> meanLatency() {
    return Optional.of(latencies()).filter(all -> all.count() > 0).map(Latencies::mean);
  }

  /** Returns the success counts and the outages. */
  Availability availability();

  /** Returns the scheduled and successful counts for each kind of operation. */
  SortedMap<String, OperationSummary.Served> byKind();

  /** The latency in each of the windows of {@link #availability}; empty where none succeeded. */
  List<Optional<Latency>> latencyPerWindow();
}
