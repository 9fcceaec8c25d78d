package dev.faultline.protocols.blocks.namenode;

import dev.faultline.protocols.blocks.BlockMessage.DataNodeReport;
import dev.faultline.protocols.blocks.BlockMessage.ReportResponse;
import dev.faultline.protocols.blocks.BlockStoreClusterSetup;
import dev.faultline.protocols.blocks.CopyCommand;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The copies and deletions that wait for the heartbeats of data nodes. A command is repeated until
 * it is known to have arrived.
 */
final class DataNodeCommandQueues {

  private static final class NodeCommands {
    final Deque<PendingReplicas.Entry> queued = new ArrayDeque<>();
    final List<CopyCommand> sent = new ArrayList<>();
    final Set<Integer> deletions = new LinkedHashSet<>();
  }

  private final long epoch;
  private final int maxStreams;

  /** Null for a node without commands, which keeps its heartbeats cheap. */
  private final @Nullable NodeCommands[] nodes;

  DataNodeCommandQueues(BlockStoreClusterSetup cluster, long epoch) {
    this.epoch = epoch;
    this.maxStreams = cluster.hdfs().maxStreams();
    this.nodes = new NodeCommands[cluster.dataNodes().size()];
  }

  void queueCopy(PendingReplicas.Entry copy) {
    of(copy.source).queued.add(copy);
  }

  void cancelCopy(PendingReplicas.Entry copy) {
    of(copy.source).queued.remove(copy);
  }

  int queuedCopies(int node) {
    NodeCommands commands = nodes[node];
    return commands == null ? 0 : commands.queued.size();
  }

  void delete(int block, int node) {
    of(node).deletions.add(block);
  }

  boolean isDeleting(int block, int node) {
    NodeCommands commands = nodes[node];
    return commands != null && commands.deletions.contains(block);
  }

  /** Withdraws a deletion. The data node ignores it too, once the replica has changed. */
  void replicaChanged(int block, int node) {
    if (isDeleting(block, node)) {
      of(node).deletions.remove(block);
    }
  }

  /** Forgets the copies that were sent to an earlier incarnation. */
  void restarted(int node) {
    of(node).sent.clear();
  }

  void expired(int node) {
    nodes[node] = null;
  }

  ReportResponse respond(int node, DataNodeReport report) {
    NodeCommands commands = nodes[node];
    if (commands == null) {
      return new ReportResponse(
          report.incarnation(), report.sequence(), epoch, List.of(), List.of());
    }
    commands.sent.removeIf(copy -> copy.sequence() <= report.acknowledged());
    while (report.heartbeat()
        && !commands.queued.isEmpty()
        && report.copies() + commands.sent.size() < maxStreams) {
      PendingReplicas.Entry copy = commands.queued.remove();
      commands.sent.add(new CopyCommand(report.sequence(), copy.block, copy.targets));
    }
    if (commands.queued.isEmpty() && commands.sent.isEmpty() && commands.deletions.isEmpty()) {
      nodes[node] = null;
    }
    return new ReportResponse(
        report.incarnation(),
        report.sequence(),
        epoch,
        commands.sent,
        report.heartbeat() ? List.copyOf(commands.deletions) : List.of());
  }

  private NodeCommands of(int node) {
    NodeCommands commands = nodes[node];
    if (commands == null) {
      commands = new NodeCommands();
      nodes[node] = commands;
    }
    return commands;
  }
}
