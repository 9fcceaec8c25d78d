package dev.faultline.protocols.leaderless.server;

import dev.faultline.protocols.leaderless.QuorumFact.HintDiscarded;
import dev.faultline.protocols.leaderless.QuorumFact.HintExpired;
import dev.faultline.protocols.leaderless.QuorumFact.HintWindowExceeded;
import dev.faultline.protocols.leaderless.RowOrigin;
import dev.faultline.protocols.leaderless.data.Dot;
import dev.faultline.protocols.leaderless.data.Hint;
import dev.faultline.protocols.leaderless.data.KeyedRow;
import dev.faultline.protocols.leaderless.ring.RingState;
import dev.faultline.values.NodeId;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/** Keeps writes for replicas that missed them, and delivers them once those are up. */
final class HintedHandoff {
  private final ServerContext server;
  private final ChunkSender sender;
  private final boolean isWindowPersistent;

  /** The time of each target's oldest hint, which merging by key would forget; never iterated. */
  private final Map<NodeId, Long> oldestHints = new HashMap<>();

  HintedHandoff(ServerContext server, ChunkSender sender) {
    this.server = server;
    this.sender = sender;
    this.isWindowPersistent = server.config.cassandra().persistentHintWindow();
  }

  /** Stores a hint and then runs the action; returns false if the settings allow no hint. */
  boolean store(Dot id, NodeId target, KeyedRow write, Runnable stored) {
    if (!server.config.server().hintedHandoffEnabled()) {
      return false;
    }
    if (!server.config.isDynamo() && isBeyondWindow(target)) {
      server.context.report(new HintWindowExceeded(write.key(), target));
      return false;
    }
    server.storage.addHint(
        id, new Hint(target, write.key(), write.row(), server.clock.now()), stored);
    return true;
  }

  /** As {@code StorageProxy.shouldHint}. */
  private boolean isBeyondWindow(NodeId target) {
    Duration window = server.config.cassandra().maxHintWindow();
    return server.gossiper.downtime(target).compareTo(window) > 0
        || (isWindowPersistent
            && server.clock.now() - oldestHintMicros(target) > window.toNanos() / 1_000);
  }

  private long oldestHintMicros(NodeId target) {
    return oldestHints.computeIfAbsent(
        target,
        first ->
            server.storage.hints(target).stream()
                .mapToLong(Hint::createdMicros)
                .min()
                .orElseGet(server.clock::now));
  }

  /**
   * The hints of a dead server are gone for good, even if it returns. One that has missed its own
   * removal altogether was declared dead too, since a decommission waits for it.
   */
  void onRingChange(RingState previous) {
    NodeId self = server.context.self();
    RingState ring = server.ring().state();
    boolean wasDeclaredDead =
        ring.dead().equals(Optional.of(self))
            || (previous.keeps(self) && !ring.nodes().contains(self));
    if (wasDeclaredDead) {
      server.storage.hints().forEach(this::discard);
    } else {
      discardHintsForDeadServer();
    }
  }

  /**
   * As {@code HintsService.excise}. Dynamo passes such hints on, because they count for quorums.
   */
  private void discardHintsForDeadServer() {
    RingState ring = server.ring().state();
    ring.dead()
        .filter(dead -> !server.config.isDynamo() && !ring.keeps(dead))
        .ifPresent(dead -> server.storage.hints(dead).forEach(this::discard));
  }

  private void discard(Hint hint) {
    server.context.report(new HintDiscarded(hint.key(), hint.target()));
    remove(hint);
  }

  void replay() {
    discardHintsForDeadServer();
    SortedMap<NodeId, Map<String, Hint>> due = new TreeMap<>();
    List<Hint> examined = new ArrayList<>();
    server.storage.forEachHintQueue((target, queue) -> {
      if (onlyAwaitsTarget(target, queue)) {
        due.put(target, Map.of());
      } else {
        examined.addAll(queue.hints());
      }
    });
    for (Hint hint : examined) {
      List<NodeId> replicas = server.ring().finalReplicas(hint.key());
      if (hasExpired(hint.createdMicros())) {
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

  /** Returns whether no hint of a queue can be delivered, has expired or must be redirected. */
  private boolean onlyAwaitsTarget(NodeId target, HintQueue queue) {
    return !queue.hints().isEmpty()
        && !queue.mayBeMisplaced()
        && !hasExpired(queue.earliestMicros())
        && !server.gossiper.isUp(target);
  }

  /** An older hint could bring back a value whose tombstone has been purged. */
  private boolean hasExpired(long createdMicros) {
    return !server.config.isDynamo()
        && server.clock.now() - createdMicros >= server.config.cassandra().gcGraceMicros();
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
    server.storage.removeHint(hint, server.clock.now(), () -> oldestHints.remove(hint.target()));
  }
}
