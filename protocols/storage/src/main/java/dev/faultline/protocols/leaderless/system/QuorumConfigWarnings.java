package dev.faultline.protocols.leaderless.system;

import static dev.faultline.simulation.InactiveSetting.unless;

import dev.faultline.fault.Effect;
import dev.faultline.network.Placement;
import dev.faultline.protocols.leaderless.QuorumClusterSetup;
import dev.faultline.protocols.leaderless.config.CassandraSettings;
import dev.faultline.protocols.leaderless.config.ConsistencyLevel;
import dev.faultline.protocols.leaderless.config.DriverSettings;
import dev.faultline.protocols.leaderless.config.DynamoSettings;
import dev.faultline.protocols.leaderless.config.QuorumConfig;
import dev.faultline.protocols.leaderless.config.QuorumGuarantee;
import dev.faultline.protocols.leaderless.service.QuorumKvOperation;
import dev.faultline.random.Distribution;
import dev.faultline.simulation.ConfigProblem;
import dev.faultline.simulation.HealingPolicy;
import dev.faultline.simulation.InactiveSetting;
import dev.faultline.simulation.PlannedFaults;
import dev.faultline.simulation.RunSettings;
import dev.faultline.simulation.Tier;
import dev.faultline.values.RecordShape;
import dev.faultline.workload.PlannedOperation;
import dev.faultline.workload.WorkloadSettings;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.stream.Stream;

/** Finds the settings that have no effect in a run, or that do not fit it. */
final class QuorumConfigWarnings {
  private QuorumConfigWarnings() {}

  static List<InactiveSetting> inactiveSettings(QuorumConfig config, RunSettings run) {
    boolean movesRanges = PlannedFaults.of(run).has(Effect.Order.class);
    return Stream.of(
            config.isDynamo() ? inactiveInDynamo(config, run) : inactiveInCassandra(config),
            inactiveInClients(config, run),
            unless(
                config.server().hintedHandoffEnabled(),
                "hinted_handoff_enabled: true",
                "hinted_handoff_throttle",
                "hintReplayInterval"),
            unless(
                !config.server().syncsBeforeAck(),
                "commitlog_sync: periodic",
                "commitlog_sync_period",
                "periodic_commitlog_sync_lag_block"),
            unless(
                movesRanges || config.repairInterval().isPresent(),
                "anti-entropy, or a server that is added or removed",
                "stream_throughput_outbound"),
            unless(
                config.isDynamo() || !run.placement().sites().isEmpty(),
                "regions, zones or racks in network",
                "class"),
            unless(hasWork(run), "workload.work", "workers"),
            unless(config.usesVectorClocks(), "mode: dynamo with vector clocks", "A11"),
            unless(!config.isDynamo(), "mode: cassandra", "A13"),
            unless(movesRanges, "a server that is added or removed", "H01"))
        .flatMap(Function.identity())
        .toList();
  }

  private static Stream<InactiveSetting> inactiveInClients(QuorumConfig config, RunSettings run) {
    Optional<DriverSettings> active = config.activeDriver();
    if (active.isEmpty()) {
      return unless(config.driver().isEmpty(), "mode: cassandra", "driver");
    }
    DriverSettings driver = active.get();
    boolean hasRegions = CassandraDifferenceFinder.hasSeveralRegions(run);
    return Stream.of(
            unless(false, "mode: dynamo, or driver: false", "clientHeartbeat"),
            unless(
                driver.idempotent(),
                DriverSettings.IDEMPOTENCE + ": true",
                "driver." + DriverSettings.MAX_EXECUTIONS),
            unless(
                driver.idempotent() && driver.maxExecutions() > 1,
                "idempotent requests and max-executions above 1",
                "driver." + DriverSettings.SPECULATION_DELAY),
            unless(
                driver.maxOrphans() == driver.effectiveMaxOrphans(),
                "a higher max-requests-per-connection",
                "driver." + DriverSettings.MAX_ORPHANS),
            unless(
                hasRegions, "servers in several regions", "driver." + DriverSettings.REMOTE_NODES),
            unless(
                hasRegions && driver.maxRemoteNodes() > 0,
                "several regions and max-nodes-per-remote-dc above 0",
                "driver." + DriverSettings.REMOTE_FOR_LOCAL_LEVELS))
        .flatMap(Function.identity());
  }

  private static Stream<InactiveSetting> inactiveInDynamo(QuorumConfig config, RunSettings run) {
    boolean hasFallbacks = Tier.SERVERS.among(run.servers()).size() > config.replicas();
    return Stream.of(
            unless(false, "mode: cassandra", keys(CassandraSettings.class))
                .filter(setting -> isNotSetByReplicas(setting, config)),
            unless(
                !config.dynamo().sloppyQuorum() || (config.isSloppy() && hasFallbacks),
                "hinted_handoff_enabled: true and more than n servers",
                "sloppyQuorum"),
            unless(
                config.isSloppy() && hasFallbacks,
                "sloppy quorums and more than n servers",
                "fallbackAfter"),
            unless(config.dynamo().antiEntropy(), "antiEntropy: true", "antiEntropyInterval"),
            unless(!config.usesVectorClocks(), "conflicts: last-write-wins", "timestamps"))
        .flatMap(Function.identity());
  }

  private static Stream<InactiveSetting> inactiveInCassandra(QuorumConfig config) {
    return Stream.of(
            unless(false, "mode: dynamo", keys(DynamoSettings.class))
                .filter(setting -> isNotSetByReplicas(setting, config)),
            unless(
                config.replicasByRegion().isEmpty(),
                "a configuration without replication",
                "replication_factor"),
            unless(
                config.server().hintedHandoffEnabled(),
                "hinted_handoff_enabled: true",
                "max_hint_window",
                "hint_window_persistent_enabled"))
        .flatMap(Function.identity());
  }

  /** The alias replicas sets the factors of both modes, and the one that applies is equal. */
  private static boolean isNotSetByReplicas(InactiveSetting setting, QuorumConfig config) {
    return config.dynamo().n() != config.cassandra().replicationFactor()
        || !List.of("n", "replication_factor").contains(setting.name());
  }

  private static String[] keys(Class<? extends Record> settings) {
    return RecordShape.of(settings).components().stream()
        .map(component -> RecordShape.key(component))
        .toArray(String[]::new);
  }

  private static boolean hasWork(RunSettings run) {
    return operations(run).anyMatch(operation -> operation.work().isPresent())
        || run.workload()
            .flatMap(WorkloadSettings::work)
            .filter(work -> !work.equals(new Distribution.Constant(Duration.ZERO)))
            .isPresent();
  }

  private static Stream<QuorumKvOperation> operations(RunSettings run) {
    return run.operations().stream()
        .map(PlannedOperation::operation)
        .filter(QuorumKvOperation.class::isInstance)
        .map(QuorumKvOperation.class::cast);
  }

  static List<ConfigProblem> misfits(QuorumClusterSetup setup, RunSettings run) {
    QuorumConfig config = setup.config();
    Placement placement = run.placement();
    SortedMap<String, Integer> servers = new TreeMap<>();
    setup
        .members()
        .forEach(node -> servers.merge(placement.locality(node).region(), 1, Integer::sum));
    List<ConfigProblem> misfits = new ArrayList<>();
    config
        .replicasByRegion()
        .forEach((region, factor) ->
            regionProblem(region, factor, servers)
                .ifPresent(problem ->
                    misfits.add(new ConfigProblem("replication." + region, problem, true))));
    if (!config.isDynamo() && config.replicasByRegion().isEmpty()) {
      strategyProblem(setup, run, servers).ifPresent(misfits::add);
    }
    BiConsumer<String, ConsistencyLevel> check =
        (setting, level) ->
            levelProblem(level, config, servers.size())
                .ifPresent(problem -> misfits.add(new ConfigProblem(setting, problem, true)));
    config.readLevel().ifPresent(level -> check.accept("readConsistency", level));
    config.writeLevel().ifPresent(level -> check.accept("writeConsistency", level));
    operations(run)
        .flatMap(operation -> operation.consistency().stream())
        .distinct()
        .forEach(level -> check.accept(config.replicasSetting(), level));
    if (run.recovery() == HealingPolicy.NONE
        && config.require().stream().anyMatch(QuorumGuarantee::needsQuiescence)) {
      misfits.add(
          new ConfigProblem(
              "require",
              "lost writes, lost updates and convergence are checked in the recovery phase, and this run has none; set 'recovery: true'",
              true));
    }
    return misfits;
  }

  /** Cassandra has no default strategy. */
  private static Optional<ConfigProblem> strategyProblem(
      QuorumClusterSetup setup, RunSettings run, SortedMap<String, Integer> regions) {
    QuorumConfig config = setup.config();
    if (!config.spreadsReplicas()) {
      return Optional.empty();
    }
    String perRegion =
        "replication: { " + regions.firstKey() + ": 3, " + regions.lastKey() + ": 3 }";
    if (config.cassandra().strategy().isPresent()) {
      return Optional.of(
              new ConfigProblem(
                  "class",
                  "with several regions, NetworkTopologyStrategy needs a factor for each, as in "
                      + perRegion,
                  true))
          .filter(misfit -> regions.size() > 1);
    }
    long domains = setup.members().stream().map(run.placement()::locality).distinct().count();
    if (domains == 1 || config.replicas() == 1 || config.replicas() >= setup.members().size()) {
      return Optional.empty();
    }
    return Optional.of(
        new ConfigProblem(
            "class",
            regions.size() == 1
                ? "not set, so replicas are spread over zones and racks; set NetworkTopologyStrategy to confirm that, or SimpleStrategy to ignore them"
                : "not set, so the replicas are spread over the regions, which no strategy of Cassandra does with one factor; set SimpleStrategy to ignore them, or "
                    + perRegion,
            false));
  }

  private static Optional<String> regionProblem(
      String region, int factor, SortedMap<String, Integer> servers) {
    Integer count = servers.get(region);
    if (count == null) {
      return Optional.of(
          servers.containsKey("")
              ? "the network has no regions; declare them in network.regions, or use replication_factor"
              : "expected a region with servers ("
                  + String.join(", ", servers.keySet())
                  + "), got '"
                  + region
                  + "'");
    }
    return factor > count
        ? Optional.of(factor + " replicas need as many servers, but the region has " + count)
        : Optional.empty();
  }

  private static Optional<String> levelProblem(
      ConsistencyLevel level, QuorumConfig config, int regions) {
    if (level.minReplicas() > config.replicas()) {
      return Optional.of(
          "an operation has the consistency level "
              + level
              + ", which needs more replicas than the replication factor of "
              + config.replicas());
    }
    return level.dependsOnRegions() && regions > 1 && config.replicasByRegion().isEmpty()
        ? Optional.of(
            "the consistency level "
                + level
                + " needs a replication factor for each region; set 'replication' with 'mode: cassandra'")
        : Optional.empty();
  }
}
