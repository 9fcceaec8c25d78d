package dev.faultline.history;

import dev.faultline.work.Period;
import dev.faultline.work.ServerLoad;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.apiguardian.api.API;

/**
 * What a run measured as it went.
 *
 * @param period when, as it was planned: the run may have ended before
 * @param tally stands for the history, where none was kept
 * @param servers the load of each that has workers, in order
 * @param groups the load of each group that has such servers, in the order of the system
 * @param severalOpen may a client have several operations open?
 * @param symptoms what facts tell of the harm that faults did
 * @param kinds what the service calls each kind of operation, by the name of its class
 * @param idleBandwidth has the network a bandwidth that no message was subject to?
 * @param ledger what is needed beside the history to classify its operations
 */
@API(status = API.Status.STABLE)
public record Readings(
    Period period,
    Optional<Tally> tally,
    List<ServerLoad> servers,
    List<ServerLoad> groups,
    boolean severalOpen,
    Symptoms symptoms,
    SortedMap<String, String> kinds,
    boolean idleBandwidth,
    LedgerContext ledger) {

  /** Of a run with a history, without a warm-up and without workers. */
  public static final Readings NONE =
      new Readings(Period.NEVER, Optional.empty(), List.of(), List.of(), false);

  public Readings {
    servers = List.copyOf(servers);
    groups = List.copyOf(groups);
    kinds = Collections.unmodifiableSortedMap(new TreeMap<>(kinds));
  }

  /** Those of a run without faults, in which every operation ended by itself. */
  public Readings(
      Period period,
      Optional<Tally> tally,
      List<ServerLoad> servers,
      List<ServerLoad> groups,
      boolean severalOpen,
      Symptoms symptoms,
      SortedMap<String, String> kinds,
      boolean idleBandwidth) {
    this(
        period,
        tally,
        servers,
        groups,
        severalOpen,
        symptoms,
        kinds,
        idleBandwidth,
        LedgerContext.none());
  }

  /** Those without symptoms and kinds. */
  public Readings(
      Period period,
      Optional<Tally> tally,
      List<ServerLoad> servers,
      List<ServerLoad> groups,
      boolean severalOpen) {
    this(period, tally, servers, groups, severalOpen, Symptoms.NONE, new TreeMap<>(), false);
  }

  /** Has the run a warm-up or workers? Then people ask for means, as queueing theory does. */
  public boolean isAboutLoad() {
    return period.from() > 0 || !servers.isEmpty();
  }

  /** The server whose workers had least time to spare; among those with none, the longest queue. */
  public Optional<ServerLoad> busiest() {
    return servers.stream()
        .max(
            Comparator.comparingLong((ServerLoad server) -> Math.round(100 * server.utilisation()))
                .thenComparingDouble(ServerLoad::meanQueue));
  }

  /** The busiest server, if it had practically no idle time: more clients would not help. */
  public Optional<Saturation> saturated() {
    return ledger.saturation();
  }

  /** The groups that leave out some of the servers. */
  public List<ServerLoad> parts() {
    long workers = servers.stream().mapToLong(ServerLoad::workers).sum();
    return groups.stream().filter(group -> group.workers() < workers).toList();
  }
}
