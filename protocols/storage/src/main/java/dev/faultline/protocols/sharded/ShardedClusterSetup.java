package dev.faultline.protocols.sharded;

import dev.faultline.network.Topology;
import dev.faultline.node.Context;
import dev.faultline.protocols.logs.InnerLog;
import dev.faultline.protocols.raft.RaftConfig;
import dev.faultline.protocols.replicated.ReadMode;
import dev.faultline.protocols.sharded.ShardAudit.ServerStarted;
import dev.faultline.protocols.sharded.config.ScheduledShardChange;
import dev.faultline.protocols.sharded.config.ShardedConfig;
import dev.faultline.protocols.sharded.placement.InitialRoutes;
import dev.faultline.protocols.sharded.placement.Interval;
import dev.faultline.protocols.sharded.placement.Partitioner;
import dev.faultline.protocols.sharded.placement.Position;
import dev.faultline.protocols.sharded.placement.Shard;
import dev.faultline.protocols.sharded.table.PreloadedRows;
import dev.faultline.simulation.ClockAssumption;
import dev.faultline.simulation.Tier;
import dev.faultline.values.Drift;
import dev.faultline.values.NodeId;
import java.time.Duration;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * What all nodes know before a run. They share the initial shards and rows, which are pure
 * functions of the configuration and the topology.
 */
public final class ShardedClusterSetup {
  public static final Tier DIRECTORY = new Tier("directory", 'd', 3, 1);

  /** Makes a lease nine tenths of the election timeout, as TiKV's 9 s are of its 10 s. */
  private static final Drift CLOCK_ERROR = Drift.parse("5%");

  private final ShardedConfig config;
  private final List<NodeId> servers;
  private final List<NodeId> directory;
  private final ShardOwnershipRules rules;
  private final RaftConfig directoryRaft;
  private final RaftConfig shardRaft;
  private final Partitioner partitioner;
  private @Nullable Layout layout;
  private @Nullable List<Position> preloadedRows;

  private record Layout(
      Topology topology,
      List<Shard> shards,
      InitialRoutes routes,
      Map<List<NodeId>, List<Shard>> byReplicas) {}

  public ShardedClusterSetup(ShardedConfig config, List<NodeId> nodes, ShardOwnershipRules rules) {
    this(config, Tier.SERVERS.among(nodes), DIRECTORY.among(nodes), rules);
  }

  public ShardedClusterSetup(
      ShardedConfig config,
      List<NodeId> servers,
      List<NodeId> directory,
      ShardOwnershipRules rules) {
    this.config = config;
    this.servers = servers;
    this.directory = directory;
    this.directoryRaft =
        config.logSettings().raft().withFollowerReads(config.hedging().isPresent());
    this.shardRaft =
        config.reads() == ReadMode.LEASE ? directoryRaft.withLeases(CLOCK_ERROR) : directoryRaft;
    this.rules = rules;
    this.partitioner = new Partitioner(config);
  }

  public ShardedConfig config() {
    return config;
  }

  /** Returns the initial storage nodes. */
  public List<NodeId> servers() {
    return servers;
  }

  public List<NodeId> directory() {
    return directory;
  }

  public ShardOwnershipRules rules() {
    return rules;
  }

  public Partitioner partitioner() {
    return partitioner;
  }

  public InnerLog log(List<NodeId> replicas) {
    return new InnerLog(
        config.logSettings(), replicas.equals(directory) ? directoryRaft : shardRaft, replicas);
  }

  /** Returns what reads assume of the clocks. */
  public ClockAssumption clocks() {
    return shardRaft.elections().leases().clocks();
  }

  /** Returns how long a server waits before it repeats a message to another. */
  public Duration retryInterval() {
    return config.electionTimeout().min();
  }

  /** Returns how many servers, of any tier, may be down while every log has a majority. */
  public int toleratedFailures() {
    return (Math.min(config.replicas(), directory.size()) - 1) / 2;
  }

  /** Returns the scheduled changes in order of time. */
  public List<ScheduledShardChange> schedule() {
    return config.schedule().stream()
        .sorted(Comparator.comparing(ScheduledShardChange::at))
        .toList();
  }

  public long valueBytes() {
    return config.table().valueSize().bytes();
  }

  public long bytes(StoredCell cell) {
    return cell.value().isPresent() ? valueBytes() : 0;
  }

  public List<Shard> initialShards(Topology topology) {
    return layout(topology).shards();
  }

  /** Returns the initial routing table. */
  public InitialRoutes initialRoutes(Topology topology) {
    return layout(topology).routes();
  }

  /** Returns the initial shards by replica set, in a fixed order. */
  public Map<List<NodeId>, List<Shard>> initialReplicaSets(Topology topology) {
    return layout(topology).byReplicas();
  }

  private Layout layout(Topology topology) {
    Layout known = layout;
    if (known == null || !Objects.equals(known.topology(), topology)) {
      List<Shard> shards = partitioner.initialShards(servers, topology);
      known =
          new Layout(
              topology,
              shards,
              new InitialRoutes(shards),
              shards.stream()
                  .collect(
                      Collectors.groupingBy(
                          Shard::replicas, LinkedHashMap::new, Collectors.toList())));
      layout = known;
    }
    return known;
  }

  /** Returns the preloaded rows in an interval, in order. */
  public List<Position> preloadedRows(Interval interval) {
    List<Position> rows = preloadedRows;
    if (rows == null) {
      rows = PreloadedRows.keys(config.table().rows()).map(partitioner::position).sorted().toList();
      preloadedRows = rows;
    }
    return interval.slice(rows);
  }

  public List<String> columns(Shard shard) {
    return partitioner.groups().get(shard.group());
  }

  public ServerStarted started(Context<?> server) {
    Topology topology = server.topology();
    return new ServerStarted(initialShards(topology), topology.locality(server.self()));
  }
}
