package dev.faultline.protocols.sharded.server;

import dev.faultline.disk.Disk;
import dev.faultline.disk.Stored;
import dev.faultline.node.Context;
import dev.faultline.node.Node;
import dev.faultline.node.Shutdown;
import dev.faultline.protocols.kit.FoundDamage;
import dev.faultline.protocols.sharded.ShardMessage;
import dev.faultline.protocols.sharded.ShardMessage.OfReplicaLog;
import dev.faultline.protocols.sharded.ShardMessage.Probe;
import dev.faultline.protocols.sharded.ShardMessage.Probed;
import dev.faultline.protocols.sharded.ShardMessage.ToReplica;
import dev.faultline.protocols.sharded.ShardMessage.Upload;
import dev.faultline.protocols.sharded.ShardMessage.Uploaded;
import dev.faultline.protocols.sharded.ShardedClusterSetup;
import dev.faultline.protocols.sharded.placement.Shard;
import dev.faultline.values.NodeId;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** A node that stores shards. It opens the log of a replica set when that is first needed. */
public final class StorageNode implements Node<ShardMessage> {
  private static final String FORMATTED = "formatted";

  private final Context<ShardMessage> context;
  private final ShardedClusterSetup cluster;
  private final RequestWorkers workers;
  private final Map<List<NodeId>, ReplicaGroup> groups = new LinkedHashMap<>();
  private boolean lostDisk;
  private @Nullable Shutdown shutdown;

  public StorageNode(Context<ShardMessage> context, ShardedClusterSetup cluster) {
    this.context = context;
    this.cluster = cluster;
    this.workers = new RequestWorkers(context, cluster.config());
  }

  /** Marks a disk before the run. A node that loses its disk must not vote again. */
  public static void format(Disk disk) {
    disk.cell(FORMATTED).write(true);
  }

  @Override
  public void start() {
    context.report(cluster.started(context));
    lostDisk = context.disk().cell(FORMATTED).read() instanceof Stored.Empty;
    if (lostDisk) {
      context.report(new FoundDamage(0));
      return;
    }
    for (List<NodeId> replicas : cluster.initialReplicaSets(context.topology()).keySet()) {
      if (replicas.getFirst().equals(context.self())) {
        open(replicas, true);
      }
    }
  }

  @Override
  public void receive(NodeId from, ShardMessage message) {
    if (lostDisk) {
      return;
    }
    if (message instanceof ToReplica addressed) {
      open(addressed.replicas(), !(message instanceof OfReplicaLog)).receive(from, addressed);
    } else if (message instanceof Upload upload) {
      context.send(from, new Uploaded(upload.chunk()));
    } else if (message instanceof Probe probe) {
      context.send(from, new Probed(probe.chunk(), probe.attempt()));
    }
  }

  /**
   * Hands over the logs that it leads, as CockroachDB's drain and TiKV's leader eviction do. It
   * waits no longer than an election would take.
   */
  @Override
  public void stop(Shutdown request) {
    if (isDrained()) {
      request.exit();
      return;
    }
    shutdown = request;
    context.timer("drain", request::exit).restart(cluster.config().electionTimeout().max());
    groups.values().forEach(group -> group.drain(this::exitIfDrained));
  }

  private boolean isDrained() {
    return groups.values().stream().allMatch(ReplicaGroup::isDrained);
  }

  private void exitIfDrained() {
    if (shutdown != null && isDrained()) {
      shutdown.exit();
    }
  }

  private ReplicaGroup open(List<NodeId> replicas, boolean campaign) {
    ReplicaGroup group = groups.get(replicas);
    if (group == null) {
      group = new ReplicaGroup(context, cluster, replicas, workers);
      groups.put(replicas, group);
      group.start(campaign);
      if (shutdown != null) {
        group.drain(this::exitIfDrained);
      }
    }
    return group;
  }

  private record View(int openLogs, List<Integer> leadsShards, List<Integer> followsShards) {}

  @Override
  public Record view() {
    return new View(groups.size(), shardIds(true), shardIds(false));
  }

  private List<Integer> shardIds(boolean led) {
    return groups.values().stream()
        .filter(group -> group.leads() == led)
        .flatMap(group -> group.shards().stream())
        .map(Shard::id)
        .sorted()
        .toList();
  }
}
