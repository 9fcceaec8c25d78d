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
 * What a run is compared by, all of its fault phase; latency and availability leave its warm-up
 * out.
 *
 * @param latency of the operations that succeeded; empty when none did
 * @param availability of the operations that were due
 * @param messages that were sent
 * @param syncs of disks that completed
 * @param clientLoad whether the clients had time for their operations
 * @param levels those that nodes report for systems to be compared by
 * @param meanLatency nanoseconds; empty when no operation succeeded
 * @param succeeded operations that messages and syncs were for: those of the warm-up too
 */
public record Measures(
    Optional<Latency> latency,
    Availability availability,
    long messages,
    long syncs,
    ClientLoad clientLoad,
    List<LevelMeasure> levels,
    Optional<Long> meanLatency,
    long succeeded) {
  public Measures {
    levels = List.copyOf(levels);
  }

  /** Without a mean and a warm-up. */
  public Measures(
      Optional<Latency> latency,
      Availability availability,
      long messages,
      long syncs,
      ClientLoad clientLoad,
      List<LevelMeasure> levels) {
    this(
        latency,
        availability,
        messages,
        syncs,
        clientLoad,
        levels,
        Optional.empty(),
        availability.succeeded());
  }

  /** Without levels. */
  public Measures(
      Optional<Latency> latency,
      Availability availability,
      long messages,
      long syncs,
      ClientLoad clientLoad) {
    this(latency, availability, messages, syncs, clientLoad, List.of());
  }

  /** Of clients that had time for their operations. */
  public Measures(Optional<Latency> latency, Availability availability, long messages, long syncs) {
    this(latency, availability, messages, syncs, ClientLoad.of(List.of(), List.of(), 0));
  }

  /** Measures a run, but for its levels. */
  public static Measures of(RunResult result) {
    return of(result, List.of());
  }

  /**
   * Measures a run.
   *
   * @param protocols know which operations change something
   */
  public static Measures of(CompletedRun run, Protocols protocols) {
    return of(run.result(), LevelMeasure.of(run, protocols));
  }

  private static Measures of(RunResult result, List<LevelMeasure> levels) {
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

  /** The longest time without a success although operations were due, nanoseconds; 0 for none. */
  public long longestOutage() {
    return availability.outages().stream()
        .mapToLong(outage -> outage.to() - outage.from())
        .max()
        .orElse(0);
  }

  /** Messages for each operation that succeeded; empty when none did. */
  public Optional<Double> messagesPerOperation() {
    return perOperation(messages);
  }

  /** Syncs for each operation that succeeded; empty when none did. */
  public Optional<Double> syncsPerOperation() {
    return perOperation(syncs);
  }

  private Optional<Double> perOperation(long total) {
    return succeeded == 0 ? Optional.empty() : Optional.of((double) total / succeeded);
  }
}
