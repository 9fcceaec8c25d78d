package dev.faultline.history;

import dev.faultline.figures.LazyMeasurements;
import dev.faultline.figures.Measurements;
import dev.faultline.work.Period;
import dev.faultline.work.ServerLoad;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The measurements taken during a run.
 *
 * @param period the planned measurement period; the run may have ended earlier
 * @param tally the summary that replaces the history if none was kept
 * @param servers the load of each server that has workers, in order
 * @param groups the load of each group that has such servers, in the order of the system
 * @param severalOpen whether a client may have several operations open
 * @param symptoms the effects of faults that the nodes' facts show
 * @param kinds what the service calls each kind of operation, by the name of its class
 * @param idleBandwidth whether the network has a bandwidth limit that applied to no message
 * @param ledger what is needed beside the history to classify its operations
 * @param hasContainers whether the servers are hosts that run containers
 * @param figures what the run's collectors measured, and what else a result has no component for;
 *     internal
 * @param typeCounts those of the facts and messages that gates name
 */
public record RunMeasurements(
    Period period,
    Optional<OperationSummary> tally,
    List<ServerLoad> servers,
    List<ServerLoad> groups,
    boolean severalOpen,
    FaultObservations symptoms,
    SortedMap<String, String> kinds,
    boolean idleBandwidth,
    LedgerContext ledger,
    boolean hasContainers,
    TypeCounts typeCounts,
    Optional<LazyMeasurements> figures) {

  /** The measurements of a run that keeps its history, and has no warm-up and no worker threads. */
  public static final RunMeasurements NONE =
      new RunMeasurements(Period.NEVER, Optional.empty(), List.of(), List.of(), false);

  public RunMeasurements {
    servers = List.copyOf(servers);
    groups = List.copyOf(groups);
    kinds = Collections.unmodifiableSortedMap(new TreeMap<>(kinds));
  }

  /**
   * Creates measurements without {@link FaultObservations} and without names for the kinds of
   * operation.
   */
  public RunMeasurements(
      Period period,
      Optional<OperationSummary> tally,
      List<ServerLoad> servers,
      List<ServerLoad> groups,
      boolean severalOpen) {
    this(
        period,
        tally,
        servers,
        groups,
        severalOpen,
        FaultObservations.NONE,
        new TreeMap<>(),
        false,
        LedgerContext.none(),
        /* hasContainers= */ false,
        TypeCounts.NONE,
        Optional.empty());
  }

  /**
   * Returns whether the run has a warm-up or servers with workers, as load tests do. Reports then
   * also show mean values for queueing.
   */
  public boolean isAboutLoad() {
    return period.from() > 0 || !servers.isEmpty();
  }

  /** Returns what the system's own collectors measured. */
  public Measurements measurements() {
    return figures.map(LazyMeasurements::get).orElse(Measurements.NONE);
  }

  /** Returns the busiest server if it was practically never idle, so more clients cannot help. */
  public Optional<Saturation> saturated() {
    return ledger.saturation();
  }

  /** Returns the load of each server group, except groups that contain all servers. */
  public List<ServerLoad> parts() {
    long workers = servers.stream().mapToLong(ServerLoad::workers).sum();
    return groups.stream().filter(group -> group.workers() < workers).toList();
  }
}
