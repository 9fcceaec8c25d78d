package dev.faultline.protocols.sharded.client;

import dev.faultline.protocols.kit.RequestId;
import dev.faultline.protocols.sharded.client.Router.Part;
import dev.faultline.protocols.sharded.table.TableOperation.Write;
import dev.faultline.values.NodeId;
import java.time.Duration;
import java.util.List;

/** The attempts to get one shard's answer: which replica is asked, and how long to wait. */
final class ShardRequestAttempts {
  private static final int MAX_TIMEOUT_DOUBLINGS = 3;
  private static final int MAX_BACKOFF_DOUBLINGS = 5;
  private static final int FIRST_BACKOFF_DIVISOR = 64;

  final RequestId id;
  final Part part;
  final PendingTableOperation parent;
  final long startedNanos;
  NodeId target;
  boolean isBackingOff;
  boolean followsHint;
  boolean isHedged;

  private int turn;
  private int timeouts;
  private int backoffs;

  ShardRequestAttempts(
      RequestId id, Part part, PendingTableOperation parent, NodeId target, long startedNanos) {
    this.id = id;
    this.part = part;
    this.parent = parent;
    this.target = target;
    this.startedNanos = startedNanos;
    this.turn = replicas().indexOf(target);
  }

  List<NodeId> replicas() {
    return part.shard().replicas();
  }

  boolean isRead() {
    return !(part.operation() instanceof Write);
  }

  /** Tries all replicas in turn, whatever the hints were, so that wrong hints hide none. */
  void rotate() {
    turn++;
    if (replicas().get(turn % replicas().size()).equals(target)) {
      turn++;
    }
    target = replicas().get(turn % replicas().size());
    followsHint = false;
  }

  void countTimeout() {
    timeouts++;
  }

  Duration timeout(Duration clientRetry) {
    return Duration.ofNanos(clientRetry.toNanos() << Math.min(timeouts, MAX_TIMEOUT_DOUBLINGS));
  }

  Duration nextBackoff(Duration clientRetry) {
    return Duration.ofNanos(
        (clientRetry.toNanos() / FIRST_BACKOFF_DIVISOR)
            << Math.min(backoffs++, MAX_BACKOFF_DOUBLINGS));
  }
}
