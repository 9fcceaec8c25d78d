package dev.faultline.protocols.leaderless.server;

import dev.faultline.protocols.leaderless.QuorumFact.HintExpired;
import dev.faultline.protocols.leaderless.QuorumFact.HintWindowExceeded;
import dev.faultline.protocols.leaderless.RowOrigin;
import dev.faultline.protocols.leaderless.config.QuorumConfig;
import dev.faultline.protocols.leaderless.data.Dot;
import dev.faultline.protocols.leaderless.data.Hint;
import dev.faultline.protocols.leaderless.data.KeyedRow;
import dev.faultline.values.NodeId;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;

/** Keeps writes for replicas that missed them, and delivers them once those are up. */
final class HintedHandoff {
  private final ServerContext server;
  private final ChunkSender sender;

  HintedHandoff(ServerContext server, ChunkSender sender) {
    this.server = server;
    this.sender = sender;
  }

  /** Stores a hint and then runs the action, if the settings allow a hint. */
  void store(Dot id, NodeId target, KeyedRow write, Runnable stored) {
    QuorumConfig config = server.config;
    if (!config.server().hintedHandoffEnabled()) {
      return;
    }
    if (!config.isDynamo()
        && server.gossiper.downtime(target).compareTo(config.cassandra().maxHintWindow()) > 0) {
      server.context.report(new HintWindowExceeded(write.key(), target));
    } else {
      server.storage.addHint(
          id, new Hint(target, write.key(), write.row(), server.clock.now()), stored);
    }
  }

  void replay() {
    SortedMap<NodeId, Map<String, Hint>> due = new TreeMap<>();
    for (Hint hint : server.storage.hints()) {
      List<NodeId> replicas = server.ring().finalReplicas(hint.key());
      if (hasExpired(hint)) {
        server.context.report(new HintExpired(hint.key(), hint.target()));
        sender.cancel(hint.target());
        remove(hint);
      } else if (!replicas.contains(hint.target())) {
        redirect(hint, replicas);
      } else {
        due.computeIfAbsent(hint.target(), target -> new LinkedHashMap<>()).put(hint.key(), hint);
      }
    }
    due.forEach(this::deliver);
  }

  /** An older hint could bring back a value whose tombstone has been purged. */
  private boolean hasExpired(Hint hint) {
    return !server.config.isDynamo()
        && server.clock.now() - hint.createdMicros() >= server.config.cassandra().gcGraceMicros();
  }

  /** Replaces a hint for a former replica with one for each current replica. */
  private void redirect(Hint hint, List<NodeId> replicas) {
    for (NodeId replica : replicas) {
      server.storage.addHint(
          Dot.NONE, new Hint(replica, hint.key(), hint.row(), hint.createdMicros()), () -> {});
    }
    remove(hint);
  }

  private void deliver(NodeId target, Map<String, Hint> hints) {
    if (!server.gossiper.isUp(target)) {
      sender.cancel(target);
    } else if (!sender.isSendingTo(target)) {
      List<KeyedRow> rows =
          hints.values().stream().map(hint -> new KeyedRow(hint.key(), hint.row())).toList();
      sender.send(
          target,
          RowOrigin.HINT,
          rows,
          delivered ->
              delivered.forEach(row -> remove(Objects.requireNonNull(hints.get(row.key())))));
    }
  }

  private void remove(Hint hint) {
    server.storage.removeHint(hint, server.clock.now());
  }
}
