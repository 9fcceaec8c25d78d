package dev.faultline.protocols.blocks.namenode;

import dev.faultline.node.Context;
import dev.faultline.protocols.blocks.BlockFact.NodeExpired;
import dev.faultline.protocols.blocks.BlockFact.NodeKeptLive;
import dev.faultline.protocols.blocks.BlockFact.NodeRegistered;
import dev.faultline.protocols.blocks.BlockFact.StalenessChanged;
import dev.faultline.protocols.blocks.BlockMessage;
import dev.faultline.protocols.blocks.BlockMessage.DataNodeReport;
import dev.faultline.protocols.blocks.BlockMessage.Register;
import dev.faultline.protocols.blocks.BlockStoreClusterSetup;
import dev.faultline.protocols.blocks.ReplicaChange;
import dev.faultline.protocols.kit.PeriodicTimer;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Registers data nodes, applies their block reports in order, and expires those that are silent.
 */
final class DataNodeManager {

  /** Is told of changes after the replica map has them. */
  interface Listener {
    /** Called before the changes of the node's full report. */
    void registered(int node, boolean restarted);

    void expired(int node);

    void replicaChanged(int block, int node);
  }

  private static final class Descriptor {
    boolean live;
    boolean expired;
    boolean reportedStale;
    long incarnation = BlockStoreClusterSetup.INITIAL_ID;
    long registration = BlockStoreClusterSetup.INITIAL_ID;
    long nextRegistration;
    long sequence;
    long epoch = BlockStoreClusterSetup.FIRST_EPOCH;
    long heardAt;
  }

  private final Context<BlockMessage> context;
  private final BlockStoreClusterSetup cluster;
  private final ReplicaMap replicas;
  private final Listener listener;
  private final Descriptor[] nodes;
  private final long staleNanos;
  private int liveCount;
  private long checkDueAt;

  /** The live nodes that were stale at the last check. */
  private int staleCount;

  DataNodeManager(
      Context<BlockMessage> context,
      BlockStoreClusterSetup cluster,
      ReplicaMap replicas,
      Listener listener) {
    this.context = context;
    this.cluster = cluster;
    this.replicas = replicas;
    this.listener = listener;
    this.nodes = new Descriptor[cluster.dataNodes().size()];
    this.staleNanos = cluster.hdfs().staleAfter().toNanos();
    Arrays.setAll(nodes, index -> new Descriptor());
  }

  void start(boolean allRegistered, BooleanSupplier isInSafeMode) {
    long firstRegistration = context.random().nextLong();
    for (Descriptor node : nodes) {
      node.live = allRegistered;
      node.nextRegistration = firstRegistration;
      node.heardAt = context.nanoTime();
    }
    liveCount = allRegistered ? nodes.length : 0;
    checkDueAt = context.nanoTime() + cluster.hdfs().heartbeatCheckPeriod().toNanos();
    PeriodicTimer.start(
        context,
        "heartbeat check",
        cluster.hdfs().heartbeatCheckPeriod(),
        () -> {
          long now = context.nanoTime();
          boolean wasPaused = now - checkDueAt > cluster.hdfs().recheckInterval().toNanos();
          checkDueAt = now + cluster.hdfs().heartbeatCheckPeriod().toNanos();
          // HDFS's HeartbeatManager checks nothing while the name node starts, or after a long
          // pause.
          if (!(isInSafeMode.getAsBoolean() || wasPaused)) {
            expireSilentNodes();
          }
        });
  }

  int liveCount() {
    return liveCount;
  }

  /** HDFS's {@code DatanodeManager}: with too many stale nodes, the rest would get all writes. */
  boolean avoidsStaleForWrites() {
    return cluster.hdfs().avoidStaleForWrites()
        && staleCount <= liveCount * cluster.hdfs().staleWriteRatio().value();
  }

  boolean isLive(int node) {
    return nodes[node].live;
  }

  boolean isExpired(int node) {
    return nodes[node].expired;
  }

  boolean isStale(int node) {
    return context.nanoTime() - nodes[node].heardAt > staleNanos;
  }

  /** Returns the newest epoch that the node knew in its latest report. */
  long reportedEpoch(int node) {
    return nodes[node].epoch;
  }

  /** Applies a report, and returns whether to acknowledge it. */
  boolean accept(int index, DataNodeReport report) {
    Descriptor node = nodes[index];
    if (report.registration() == node.nextRegistration) {
      register(index, report);
    } else if (!node.live
        || report.registration() != node.registration
        || report.incarnation() != node.incarnation) {
      context.send(
          cluster.dataNodes().get(index),
          new Register(report.incarnation(), report.sequence(), node.nextRegistration));
      return false;
    } else if (report.sequence() <= node.sequence) {
      return false;
    } else if (!report.changes().isEmpty()) {
      applyIncremental(index, report.changes());
    }
    node.sequence = report.sequence();
    node.epoch = report.epoch();
    node.heardAt = context.nanoTime();
    return true;
  }

  /** Tells the meter which nodes may have failed, long before they are declared dead. */
  void reportStaleness() {
    long now = context.nanoTime();
    for (int index = 0; index < nodes.length; index++) {
      Descriptor node = nodes[index];
      boolean stale = now - node.heardAt > staleNanos;
      if (stale != node.reportedStale) {
        node.reportedStale = stale;
        context.report(new StalenessChanged(cluster.dataNodes().get(index), stale));
      }
    }
  }

  private void applyIncremental(int index, List<ReplicaChange> changes) {
    for (ReplicaChange change : changes) {
      if (change.sequence() > nodes[index].sequence) {
        replicas.set(change.block(), index, replicaAfter(change, index));
        listener.replicaChanged(change.block(), index);
      }
    }
  }

  private void register(int index, DataNodeReport report) {
    Descriptor node = nodes[index];
    liveCount += node.live ? 0 : 1;
    node.live = true;
    node.expired = false;
    node.registration = node.nextRegistration++;
    context.report(new NodeRegistered(cluster.dataNodes().get(index)));
    listener.registered(index, report.incarnation() != node.incarnation);
    node.incarnation = report.incarnation();
    replaceReplicas(index, report.changes());
  }

  private void replaceReplicas(int index, List<ReplicaChange> all) {
    Set<Integer> reported = HashSet.newHashSet(all.size());
    for (ReplicaChange change : all) {
      reported.add(change.block());
      replicas.set(change.block(), index, replicaAfter(change, index));
      listener.replicaChanged(change.block(), index);
    }
    for (int block : replicas.candidatesOn(index)) {
      if (!reported.contains(block) && replicas.set(block, index, null)) {
        listener.replicaChanged(block, index);
      }
    }
  }

  private static ReplicaMap.@Nullable Replica replicaAfter(ReplicaChange change, int node) {
    return switch (change.kind()) {
      case STORED -> new ReplicaMap.Replica(node, change.stamp(), false);
      case CORRUPT -> new ReplicaMap.Replica(node, change.stamp(), true);
      case DELETED -> null;
    };
  }

  private void expireSilentNodes() {
    long now = context.nanoTime();
    long limit = cluster.hdfs().deadAfter().toNanos();
    staleCount = 0;
    for (int index = 0; index < nodes.length; index++) {
      Descriptor node = nodes[index];
      if (node.live && now - node.heardAt > limit) {
        node.live = false;
        node.expired = true;
        liveCount--;
        context.report(new NodeExpired(cluster.dataNodes().get(index), now - node.heardAt));
        listener.expired(index);
        replaceReplicas(index, List.of());
      } else if (node.live && now - node.heardAt > staleNanos) {
        staleCount++;
        context.report(new NodeKeptLive(cluster.dataNodes().get(index), now - node.heardAt));
      }
    }
  }
}
