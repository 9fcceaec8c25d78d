package dev.faultline.comparison;

import dev.faultline.execution.CompletedRun;
import dev.faultline.metrics.Availability;
import dev.faultline.metrics.ClientLoad;
import dev.faultline.metrics.Latency;
import dev.faultline.scenario.Protocols;
import dev.faultline.simulation.RunResult;
import java.util.List;
import java.util.Optional;

/**
 * The metrics by which a run is compared with others. They cover its fault phase; latency and
 * availability exclude the warm-up.
 *
 * @param latency of the operations that succeeded; empty when none did
 * @param availability of the scheduled operations
 * @param messages the number of messages sent
 * @param syncs the number of completed disk syncs
 * @param clientLoad whether the clients kept up with their operations
 * @param levels the gauges that are marked for comparison
 * @param meanLatency nanoseconds; empty when no operation succeeded
 * @param succeeded the number of successful operations, including those of the warm-up
 */
public record Measures(
    Optional<Latency> latency,
    Availability availability,
    long messages,
    long syncs,
    ClientLoad clientLoad,
    List<GaugeTimePerWrite> levels,
    Optional<Long> meanLatency,
    long succeeded) {
  public Measures {
    levels = List.copyOf(levels);
  }

  /** Computes the comparison metrics of a run, omitting its gauges. */
  public static Measures of(RunResult result) {
    return of(result, List.of());
  }

  /** Computes the comparison metrics of a run, including its gauges. */
  public static Measures of(CompletedRun run, Protocols protocols) {
    return of(run.result(), GaugeTimePerWrite.of(run, protocols));
  }

  private static Measures of(RunResult result, List<GaugeTimePerWrite> levels) {
    return new Measures(
        result.latency(),
        result.availability(),
        result.messages(),
        result.syncs(),
        result.clientLoad(),
        levels,
        result.traffic().meanLatency(),
        result.traffic().outcomes().ok());
  }

  /** Returns the duration of the longest outage in nanoseconds; 0 if there was none. */
  public long longestOutage() {
    return availability.outages().stream()
        .mapToLong(outage -> outage.to() - outage.from())
        .max()
        .orElse(0);
  }

  /** Returns the number of messages sent per successful operation; empty if none succeeded. */
  public Optional<Double> messagesPerOperation() {
    return perOperation(messages);
  }

  /** Returns the number of disk syncs per successful operation; empty if none succeeded. */
  public Optional<Double> syncsPerOperation() {
    return perOperation(syncs);
  }

  private Optional<Double> perOperation(long total) {
    return succeeded == 0 ? Optional.empty() : Optional.of((double) total / succeeded);
  }
}
