package dev.faultline.simulation;

import dev.faultline.check.Validation;
import dev.faultline.fault.Cluster;
import dev.faultline.fault.FaultInjector;
import dev.faultline.fault.FaultSpan;
import dev.faultline.figures.LazyMeasurements;
import dev.faultline.figures.LostWritesMetricCollector;
import dev.faultline.figures.MetricCollector;
import dev.faultline.history.FaultTimes;
import dev.faultline.history.LedgerContext;
import dev.faultline.history.LedgerEntry;
import dev.faultline.history.Operation;
import dev.faultline.history.Readings;
import dev.faultline.history.Saturation;
import dev.faultline.metrics.FaultObserver;
import dev.faultline.metrics.OperationStatsAccumulator;
import dev.faultline.metrics.StreamingOperationStats;
import dev.faultline.metrics.Windows;
import dev.faultline.network.Network;
import dev.faultline.node.World;
import dev.faultline.service.DefaultTimeout;
import dev.faultline.values.NodeId;
import dev.faultline.work.Period;
import dev.faultline.work.ServerLoad;
import dev.faultline.workload.Ledger;
import dev.faultline.workload.WorkloadSettings;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** Collects the measurements of a run while it executes. */
final class RunMetrics {
  private final Period period;
  private final boolean severalOpen;
  private final Optional<StreamingOperationStats> stats;
  private final OperationStatsAccumulator totals;
  private final BatchingOperationCounter counter;
  private final int closedLoops;
  private final Ledger ledger;
  private final FaultObserver watch;
  private final Deployment<?> system;
  private final Optional<String> service;
  private final List<Validation> gates;
  private final Optional<MetricCollector> figures;

  RunMetrics(Deployment<?> system, RunSettings settings, Options options, FaultInjector faults) {
    long end = settings.duration().toNanos();
    boolean keepsHistory =
        settings.history() == Retention.FULL
            || options.validations().stream().anyMatch(Validation::readsHistory);
    this.period = new Period(settings.warmUp().toNanos(), end, Windows.of(end).length());
    this.severalOpen = settings.workload().filter(WorkloadSettings::allowsSeveralOpen).isPresent();
    boolean hasFaults =
        !settings.actions().isEmpty()
            || !settings.rules().isEmpty()
            || settings.network().isLossy();
    this.watch =
        new FaultObserver(
            period, hasFaults, system.detectsFailures(), system.lostWrites(), faults.times());
    this.system = system;
    this.gates = options.validations();
    this.figures =
        MetricCollectorLookup.of(
            system, settings.extensions(), period.from(), end, options.validations());
    this.service = settings.workload().map(WorkloadSettings::service);
    this.closedLoops =
        settings
            .workload()
            .filter(load -> settings.replayed() || settings.operations().isEmpty())
            .map(WorkloadSettings::closedLoops)
            .orElse(0);
    long timeout = settings.workload().map(load -> load.timeout().toNanos()).orElse(0L);
    this.totals = new OperationStatsAccumulator(period, faults.times(), timeout, closedLoops > 0);
    if (service.isPresent()
        && DefaultTimeout.isLongRunning(GuardedDeployment.service(service.get(), system))) {
      totals.ignoreOutages();
    }
    this.stats =
        keepsHistory ? Optional.empty() : Optional.of(new StreamingOperationStats(period, totals));
    Consumer<LedgerEntry> count = stats.isPresent() ? stats.get()::add : totals::add;
    this.counter =
        new BatchingOperationCounter(
            figures.isPresent() ? count.andThen(this::passToMeters) : count);
    this.ledger = new Ledger(end, Optional.of(counter), keepsHistory, faults.times());
  }

  private void passToMeters(LedgerEntry entry) {
    Operation operation = entry.operation();
    // Later operations, such as probes, belong to the recovery phase.
    if (operation.intended() < period.until()) {
      figures
          .orElseThrow()
          .onOperation(operation.intended(), operation.completed(), entry.succeeded());
    }
  }

  Period period() {
    return period;
  }

  Optional<MetricCollector> figures() {
    return figures;
  }

  FaultObserver watch() {
    return watch;
  }

  Ledger ledger() {
    return ledger;
  }

  /** Returns whether an open loop has saturated a server; a closed loop does so by design. */
  boolean isSaturated(Cluster cluster) {
    return closedLoops == 0 && saturation(cluster).isPresent();
  }

  private static Optional<Saturation> saturation(Cluster cluster) {
    return cluster.servers().stream()
        .map(server -> new Saturation(server.id(), server.utilisation()))
        .filter(server -> server.utilisation() >= Saturation.THRESHOLD)
        .max(Comparator.comparingDouble(Saturation::utilisation));
  }

  /** Returns the measurements of a run that ended at {@code end}, in virtual nanoseconds. */
  Readings read(
      World world,
      Cluster cluster,
      Network network,
      List<FaultSpan> faults,
      List<Operation> history,
      long end) {
    counter.flush();
    figures.ifPresent(
        collector -> world.forEachCpuUsage(end, (group, usage) -> collector.on(usage, group, end)));
    SequencedMap<NodeId, ServerLoad> servers = new LinkedHashMap<>();
    if (figures.filter(MetricCollector::replacesServerLoad).isEmpty()) {
      cluster
          .servers()
          .forEach(server -> server.load().ifPresent(load -> servers.put(server.id(), load)));
    }
    long firstActed =
        faults.stream()
            .filter(fault -> fault.skipped().isEmpty())
            .mapToLong(FaultSpan::from)
            .min()
            .orElse(FaultTimes.NEVER);
    return new Readings(
        period,
        stats.map(counted -> counted.tally(end, firstActed)),
        List.copyOf(servers.values()),
        servers.isEmpty() ? List.of() : groups(system, servers),
        severalOpen,
        figures
            .flatMap(LostWritesMetricCollector::in)
            .flatMap(LostWritesMetricCollector::lossTimes)
            .map(watch::symptoms)
            .orElseGet(watch::symptoms),
        kinds(),
        network.hasIdleBandwidth(),
        new LedgerContext(
            ledger.interrupted(),
            stats.isPresent()
                ? Optional.empty()
                : Optional.of(totals.breakdown(end, firstActed, List.of())),
            closedLoops,
            saturation(cluster)),
        Optional.empty(),
        Optional.empty(),
        LazyMeasurements.of(
            Stream.concat(figures.stream(), ofHistory(history).stream()).toList(), end));
  }

  private Optional<MetricCollector> ofHistory(List<Operation> history) {
    return service
        .filter(name -> stats.isEmpty())
        .flatMap(name -> MetricCollectorLookup.ofHistory(system, name, history, period, gates));
  }

  private SortedMap<String, String> kinds() {
    SortedMap<String, String> kinds = new TreeMap<>();
    service.ifPresent(name ->
        GuardedDeployment.service(name, system)
            .kinds()
            .forEach(kind -> kinds.putIfAbsent(kind.type().getName(), kind.name())));
    return kinds;
  }

  private static List<ServerLoad> groups(Deployment<?> system, Map<NodeId, ServerLoad> servers) {
    List<ServerLoad> groups = new ArrayList<>();
    system
        .groups()
        .forEach((name, members) -> {
          List<ServerLoad> loads =
              members.stream().filter(servers::containsKey).map(servers::get).toList();
          if (!loads.isEmpty()) {
            groups.add(ServerLoad.together(name, loads));
          }
        });
    return groups;
  }
}
