package dev.faultline.simulation;

import dev.faultline.check.Validation;
import dev.faultline.fault.Cluster;
import dev.faultline.fault.Effect;
import dev.faultline.fault.FaultAction;
import dev.faultline.fault.FaultInjector;
import dev.faultline.fault.FaultSpan;
import dev.faultline.figures.DiagnosticCollectorAdapter;
import dev.faultline.figures.LazyMeasurements;
import dev.faultline.figures.LostWritesMetricCollector;
import dev.faultline.figures.MetricCollector;
import dev.faultline.figures.MetricCollectorGroup;
import dev.faultline.history.FaultObservations;
import dev.faultline.history.LedgerContext;
import dev.faultline.history.LedgerEntry;
import dev.faultline.history.Operation;
import dev.faultline.history.RunMeasurements;
import dev.faultline.history.Saturation;
import dev.faultline.history.TypeCounts;
import dev.faultline.metrics.FaultAwareMetricCollector;
import dev.faultline.metrics.HistoryMetricCollector;
import dev.faultline.metrics.OperationStatsAccumulator;
import dev.faultline.metrics.StreamingOperationStats;
import dev.faultline.metrics.SymptomCollector;
import dev.faultline.metrics.TypeCounter;
import dev.faultline.metrics.Windows;
import dev.faultline.network.Locality;
import dev.faultline.network.Network;
import dev.faultline.node.World;
import dev.faultline.service.CustomOperation;
import dev.faultline.service.DefaultTimeout;
import dev.faultline.service.Service;
import dev.faultline.servicelevel.OperationDictionary;
import dev.faultline.servicelevel.OperationLabels;
import dev.faultline.servicelevel.Reruns;
import dev.faultline.servicelevel.ServiceLevelObjective;
import dev.faultline.servicelevel.ServiceLevels;
import dev.faultline.values.NodeId;
import dev.faultline.work.Period;
import dev.faultline.work.ServerLoad;
import dev.faultline.workload.Counter;
import dev.faultline.workload.FaultPhaseEnd;
import dev.faultline.workload.Ledger;
import dev.faultline.workload.WorkloadSettings;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Collects the measurements of a run while it executes. */
final class RunMetrics {
  private final Period period;
  private final boolean severalOpen;
  private final Optional<StreamingOperationStats> stats;
  private final OperationStatsAccumulator totals;
  private final int closedLoops;
  private final Ledger ledger;
  private final SymptomCollector symptoms;
  private final Deployment<?> system;
  private final Optional<String> service;
  private final List<MetricCollector> ownCollectors;
  private final Optional<TypeCounter> typeCounter;
  private final MetricCollectorGroup collectors;

  /** The operations that have ended, and that the collectors have not received yet. */
  private final List<LedgerEntry> uncollected = new ArrayList<>();

  RunMetrics(
      Deployment<?> system,
      RunSettings settings,
      Options options,
      FaultInjector faults,
      Function<NodeId, Locality> localities) {
    long end = settings.duration().toNanos();
    List<Validation> gates = options.validations();
    this.period = new Period(settings.warmUp().toNanos(), end, Windows.of(end).length());
    this.severalOpen = settings.workload().filter(WorkloadSettings::allowsSeveralOpen).isPresent();
    boolean hasFaults = !PlannedFaults.of(settings).isEmpty() || settings.network().isLossy();
    this.symptoms =
        new SymptomCollector(
            period, hasFaults, system.detectsFailures(), system.lostWrites(), faults.times());
    this.system = system;
    this.service = settings.workload().map(WorkloadSettings::service);
    this.ownCollectors =
        MetricCollectorLookup.of(system, settings.extensions(), period.from(), end, gates);
    // The symptoms come first: every run measures them, and the system's counts override theirs.
    List<MetricCollector> all = new ArrayList<>(List.of(symptoms));
    all.addAll(ownCollectors);
    DiagnosticLookup.collectors(system, period.from(), end)
        .forEach(collector -> all.add(new DiagnosticCollectorAdapter(collector)));
    service.ifPresent(name -> all.addAll(serviceCollectors(system, name, period, gates)));
    this.typeCounter = TypeCounter.neededBy(gates, end);
    typeCounter.ifPresent(all::add);
    this.collectors = new MetricCollectorGroup(all);
    boolean keepsHistory =
        settings.history() == Retention.FULL
            || FinalCheckPhase.checkerOf(system).isPresent()
            || gates.stream().anyMatch(gate -> MetricCollectorLookup.needsHistory(gate, all));
    this.closedLoops =
        settings
            .workload()
            .filter(load -> settings.replayed() || settings.operations().isEmpty())
            .map(WorkloadSettings::closedLoops)
            .orElse(0);
    Optional<Service> offered =
        settings.workload().map(load -> GuardedDeployment.service(load, system));
    this.totals =
        new OperationStatsAccumulator(
            period,
            new ServiceLevels.Settings(
                ServiceLevelObjective.of(
                    settings.extensions(), system.capability(ServiceLevelObjective.Provider.class)),
                period.from(),
                closedLoops > 0,
                offered.filter(DefaultTimeout::isLongRunning).isEmpty(),
                settings.network().isLossy()),
            new OperationDictionary(offered.map(Service::kinds).orElse(List.of()), localities));
    totals.useProgressBound(() -> system.recovery().bound().toNanos());
    this.stats =
        keepsHistory ? Optional.empty() : Optional.of(new StreamingOperationStats(period, totals));
    this.ledger =
        new Ledger(end, Optional.of(new OperationCounter()), keepsHistory, faults.times());
  }

  /** Counts the messages of a network by type, if a gate needs that. */
  void countMessagesOf(Network network) {
    typeCounter
        .filter(TypeCounter::countsMessages)
        .ifPresent(counter -> network.observeSends(counter::onSent));
  }

  boolean keepsHistory() {
    return stats.isEmpty();
  }

  /** A linearizable system has no staleness to show, so that is measured only for a gate. */
  private static List<MetricCollector> serviceCollectors(
      Deployment<?> system, String service, Period period, List<Validation> gates) {
    boolean isLinearizable = GuaranteedConsistencyModels.of(system, service).isLinearizable();
    Service used = GuardedDeployment.service(service, system);
    return Stream.concat(
            MetricCollectorLookup.definedBy(used, period.from(), period.until()),
            MetricCollectorLookup.ofService(used, period.from(), period.until())
                .filter(collector ->
                    !isLinearizable || MetricCollectorLookup.isGated(collector, gates)))
        .toList();
  }

  private final class OperationCounter implements Counter {
    @Override
    public void started(long now) {}

    @Override
    public void ended(Operation operation, boolean started) {
      ended(LedgerEntry.of(operation), started, new OperationLabels());
    }

    @Override
    public void ended(LedgerEntry entry, boolean started, OperationLabels labels) {
      if (stats.isPresent()) {
        stats.get().ended(entry, started, labels);
      } else {
        totals.add(entry, started, labels);
      }
      // Later operations, such as probes, belong to the recovery phase.
      if (!ownCollectors.isEmpty() && entry.operation().intended() < period.until()) {
        uncollected.add(entry);
      }
    }
  }

  /**
   * Passes the operations of an instant to the collectors, which have its facts by now. Operations
   * end in their clients' handlers, where a collector's exception would count as the client's.
   */
  void endInstant() {
    for (int i = 0; i < uncollected.size(); i++) {
      LedgerEntry entry = uncollected.get(i);
      Operation operation = entry.operation();
      collectors.onOperation(operation.intended(), operation.completed(), entry.succeeded());
    }
    uncollected.clear();
  }

  Period period() {
    return period;
  }

  MetricCollectorGroup collectors() {
    return collectors;
  }

  long unsettledWrites() {
    return symptoms.unsettledWrites();
  }

  Ledger ledger() {
    return ledger;
  }

  /** A closed loop saturates servers and fills their queues by design, which is no overload. */
  FaultPhaseEnd faultPhaseEnd(Cluster cluster, FaultInjector injector) {
    Set<String> smallOffsets =
        injector.recording().stream()
            .filter(action -> isSmallClockOffset(action.effect()))
            .map(FaultAction::id)
            .collect(Collectors.toSet());
    List<FaultSpan> faults =
        injector.spans().stream().filter(span -> !smallOffsets.contains(span.id())).toList();
    long queued = cluster.servers().stream().mapToLong(server -> server.waiting()).sum();
    return closedLoops == 0
        ? new FaultPhaseEnd(saturation(cluster).isPresent(), queued, faults)
        : new FaultPhaseEnd(false, 0, faults);
  }

  /** It cannot hold an operation until that is overdue, which takes at least a second. */
  private boolean isSmallClockOffset(Effect effect) {
    if (effect instanceof Effect.ClockDrift changed) {
      double seconds = (double) period.until() / 1e9;
      return (double) Math.abs(changed.drift().partsPerBillion()) * seconds < 1e9;
    }
    return effect instanceof Effect.ClockJump jump && jump.by().abs().toSeconds() == 0;
  }

  private static Optional<Saturation> saturation(Cluster cluster) {
    return cluster.servers().stream()
        .map(server -> new Saturation(server.id(), server.utilisation()))
        .filter(server -> server.utilisation() >= Saturation.THRESHOLD)
        .max(Comparator.comparingDouble(Saturation::utilisation));
  }

  /** Sets what simulates the same seed with fewer faults, if a figure needs it. */
  void use(Reruns reruns) {
    totals.use(reruns);
  }

  long endedEarly() {
    return totals.endedEarly();
  }

  long firstSuccess() {
    return totals.firstSuccess();
  }

  /** Returns only the service levels of a rerun that ended at this time. */
  ServiceLevels serviceLevels(long end, List<FaultSpan> faults) {
    ServiceLevels levels =
        OperationStatsAccumulator.serviceLevels(totals.breakdown(end, faults, List.of()));
    symptoms.executedTwice().ifPresent(levels::useDuplicates);
    symptoms.suspicions().ifPresent(levels::useSuspicions);
    return levels;
  }

  /** Returns the measurements of a run that ended at {@code end}, in virtual nanoseconds. */
  RunMeasurements read(
      World world,
      Cluster cluster,
      Network network,
      List<FaultSpan> faults,
      List<Operation> history,
      long end) {
    endInstant();
    world.forEachCpuUsage(end, (group, usage) -> collectors.on(usage, group, end));
    if (stats.isEmpty()) {
      collectors.forEach(
          HistoryMetricCollector.class, "onHistory", each -> each.onHistory(history));
    }
    collectors.forEach(
        LostWritesMetricCollector.class,
        "lossTimes",
        each -> each.lossTimes().ifPresent(symptoms::useLossTimes));
    collectors.forEach(FaultAwareMetricCollector.class, "onFaults", each -> each.onFaults(faults));
    LazyMeasurements measurements = collectors.measure(end);

    SequencedMap<NodeId, ServerLoad> servers = new LinkedHashMap<>();
    if (ownCollectors.stream().noneMatch(MetricCollector::replacesServerLoad)) {
      cluster
          .servers()
          .forEach(server -> server.load().ifPresent(load -> servers.put(server.id(), load)));
    }
    return new RunMeasurements(
        period,
        stats.map(counted -> counted.tally(end, faults)),
        List.copyOf(servers.values()),
        servers.isEmpty() ? List.of() : groups(system, servers),
        severalOpen,
        measurements.details(FaultObservations.class).orElseThrow(),
        kinds(),
        network.hasIdleBandwidth(),
        new LedgerContext(
            ledger.interrupted(),
            stats.isPresent()
                ? Optional.empty()
                : Optional.of(totals.breakdown(end, faults, List.of())),
            closedLoops,
            saturation(cluster)),
        OrchestrationSpec.of(system).isPresent(),
        typeCounter.map(TypeCounter::counts).orElse(TypeCounts.NONE),
        Optional.of(measurements));
  }

  private SortedMap<String, String> kinds() {
    SortedMap<String, String> kinds = new TreeMap<>();
    service.ifPresent(name ->
        GuardedDeployment.service(name, system).kinds().stream()
            .filter(kind -> kind.type() != CustomOperation.class)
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
