package dev.faultline.protocols.leaderless.server;

import dev.faultline.protocols.leaderless.AuditFact.RepairServed;
import dev.faultline.protocols.leaderless.QuorumMessage.RepairRequest;
import dev.faultline.protocols.leaderless.RowOrigin;
import dev.faultline.protocols.leaderless.data.KeyedRow;
import dev.faultline.protocols.leaderless.repair.MerkleTree;
import dev.faultline.protocols.leaderless.ring.TokenRing;
import dev.faultline.values.Hash;
import dev.faultline.values.NodeId;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Sends each peer a Merkle tree of their common keys; the peer streams back its rows in the leaves
 * that differ (Dynamo, section 4.7).
 */
final class AntiEntropy {
  private static final int MAX_DEPTH = 15;

  private final ServerContext server;
  private final ChunkSender sender;

  AntiEntropy(ServerContext server, ChunkSender sender) {
    this.server = server;
    this.sender = sender;
  }

  void round() {
    if (!server.ring().nodes().contains(server.context.self())) {
      return;
    }
    Map<NodeId, List<KeyedRow>> common = rowsByReplica();
    for (NodeId peer : server.live(server.gossiper.others())) {
      List<KeyedRow> rows = common.getOrDefault(peer, List.of());
      // About one row for each leaf.
      int depth = Math.min(MAX_DEPTH, Integer.SIZE - Integer.numberOfLeadingZeros(rows.size()));
      server.context.send(peer, new RepairRequest(server.ring().epoch(), tree(rows, depth)));
    }
  }

  void onRequest(NodeId peer, RepairRequest request) {
    if (request.epoch() != server.ring().epoch() || sender.isSendingTo(peer)) {
      return;
    }
    List<KeyedRow> rows = rowsByReplica().getOrDefault(peer, List.of());
    int depth = request.tree().depth();
    Set<Integer> leaves = new HashSet<>(tree(rows, depth).differingLeaves(request.tree()));
    List<KeyedRow> differing =
        rows.stream()
            .filter(row -> leaves.contains(MerkleTree.leafOf(position(row), depth)))
            .toList();
    server.context.report(new RepairServed(peer, request.epoch(), differing));
    sender.send(peer, RowOrigin.ANTI_ENTROPY, differing, delivered -> {});
  }

  private Map<NodeId, List<KeyedRow>> rowsByReplica() {
    server.purgeTombstones();
    Map<NodeId, List<KeyedRow>> common = new HashMap<>();
    for (KeyedRow row : server.storage.rows()) {
      List<NodeId> replicas = server.ring().replicas(row.key());
      if (replicas.contains(server.context.self())
          && !server.storage.isPurged(row.key(), row.row())) {
        replicas.forEach(
            replica -> common.computeIfAbsent(replica, first -> new ArrayList<>()).add(row));
      }
    }
    return common;
  }

  private static MerkleTree tree(List<KeyedRow> rows, int depth) {
    MerkleTree.Builder tree = new MerkleTree.Builder(depth);
    rows.forEach(row -> tree.add(position(row), row.row().digest()));
    return tree.build();
  }

  /**
   * Two servers share only a few token ranges; hashing again spreads their keys over all leaves.
   */
  private static long position(KeyedRow row) {
    return Hash.mix(TokenRing.token(row.key()));
  }
}
