package dev.faultline.protocols.leaderless.server;

import dev.faultline.protocols.leaderless.QuorumMessage.RingAck;
import dev.faultline.protocols.leaderless.RowOrigin;
import dev.faultline.protocols.leaderless.data.KeyedRow;
import dev.faultline.protocols.leaderless.ring.RingState;
import dev.faultline.protocols.leaderless.ring.TokenRing;
import dev.faultline.values.NodeId;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * A server's part in a membership change: it makes each step durable, and streams the rows that it
 * gives up. After a restart it streams them again.
 */
final class TokenRangeMovement {
  private final ServerContext server;
  private final ChunkSender sender;
  private long startedEpoch;
  private int undelivered;

  TokenRangeMovement(ServerContext server, ChunkSender sender) {
    this.server = server;
    this.sender = sender;
  }

  /**
   * After the sync, every write that this server will ever accept under an older ring is in its
   * rows.
   */
  void onUpdate(NodeId admin, long epoch) {
    server.storage.whenDurable(() -> {
      if (epoch == server.ring().epoch()) {
        takeStep(admin, epoch);
      }
    });
  }

  private void takeStep(NodeId admin, long epoch) {
    if (startedEpoch != epoch) {
      startedEpoch = epoch;
      undelivered = 0;
      if (server.ring().state().phase() == RingState.Phase.STREAMING) {
        outgoingRows().forEach((target, rows) -> stream(target, rows, admin));
      }
    }
    acknowledgeIfDone(admin);
  }

  private void stream(NodeId target, List<KeyedRow> rows, NodeId admin) {
    undelivered += rows.size();
    sender.send(
        target,
        RowOrigin.RANGE_MOVEMENT,
        rows,
        delivered -> {
          undelivered -= delivered.size();
          acknowledgeIfDone(admin);
        });
  }

  private void acknowledgeIfDone(NodeId admin) {
    if (undelivered == 0) {
      server.context.send(admin, new RingAck(startedEpoch));
    }
  }

  private SortedMap<NodeId, List<KeyedRow>> outgoingRows() {
    TokenRing ring = server.ring();
    SortedMap<NodeId, List<KeyedRow>> outgoing = new TreeMap<>();
    for (KeyedRow row : server.storage.rows()) {
      List<NodeId> gaining = ring.gaining(row.key());
      List<NodeId> losing = ring.losing(row.key());
      for (int i = 0; i < losing.size(); i++) {
        if (server
            .setup
            .rules()
            .streamSource(losing.get(i), ring.replicas(row.key()))
            .equals(server.context.self())) {
          outgoing.computeIfAbsent(gaining.get(i), target -> new ArrayList<>()).add(row);
        }
      }
    }
    return outgoing;
  }
}
