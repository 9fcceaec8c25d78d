package dev.faultline.protocols.leaderless.server;

import dev.faultline.node.Context;
import dev.faultline.protocols.client.TimerQueue;
import dev.faultline.protocols.leaderless.AuditFact.HintSkipped;
import dev.faultline.protocols.leaderless.AuditFact.RequestClosed;
import dev.faultline.protocols.leaderless.AuditFact.WriteStarted;
import dev.faultline.protocols.leaderless.Query;
import dev.faultline.protocols.leaderless.QuorumFact.FallbackUsed;
import dev.faultline.protocols.leaderless.QuorumFact.TimedOut;
import dev.faultline.protocols.leaderless.QuorumFact.Unavailable;
import dev.faultline.protocols.leaderless.QuorumFact.WriteAcknowledged;
import dev.faultline.protocols.leaderless.QuorumMessage;
import dev.faultline.protocols.leaderless.QuorumMessage.ReplicaWrite;
import dev.faultline.protocols.leaderless.RequestOutcome;
import dev.faultline.protocols.leaderless.config.ConsistencyLevel;
import dev.faultline.protocols.leaderless.config.QuorumConfig;
import dev.faultline.protocols.leaderless.data.Dot;
import dev.faultline.protocols.leaderless.data.KeyedRow;
import dev.faultline.protocols.leaderless.data.Row;
import dev.faultline.protocols.leaderless.data.Version;
import dev.faultline.protocols.leaderless.ring.Quorum;
import dev.faultline.protocols.leaderless.ring.TokenRing;
import dev.faultline.values.NodeId;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;

/**
 * Sends each write to all replicas, answers at its quorum, and stores hints for those that miss it.
 */
final class WriteCoordinator {
  private final ServerContext server;
  private final Context<QuorumMessage> context;
  private final HintedHandoff hints;
  private final Map<Dot, Attempt> open = new HashMap<>();
  private final TimerQueue<Attempt> timeouts;
  private final TimerQueue<Attempt> fallbackTimers;

  /**
   * The siblings that this incarnation has created for each key. A vector clock that includes a dot
   * includes all earlier dots of its actor, so a new version must never travel without them.
   */
  private final Map<String, Row> ownSiblings = new HashMap<>();

  WriteCoordinator(ServerContext server, HintedHandoff hints) {
    this.server = server;
    this.context = server.context;
    this.hints = hints;
    this.timeouts = new TimerQueue<>(context, "write timeout", Attempt::timeOut);
    this.fallbackTimers = new TimerQueue<>(context, "write fallback", Attempt::useFallbacks);
  }

  void write(Query query, Version proposed, BiConsumer<RequestOutcome, Version> done) {
    Version version =
        server.config.timestamps() == QuorumConfig.Timestamps.COORDINATOR
            ? proposed.withTimestamp(server.clock.next())
            : proposed;
    Attempt attempt =
        new Attempt(
            query,
            server.config.usesVectorClocks() ? version.withDot(server.nextId()) : version,
            done);
    if (attempt.isAvailable()) {
      attempt.start();
    } else {
      context.report(new Unavailable(query.key()));
      done.accept(RequestOutcome.UNAVAILABLE, version);
    }
  }

  void onAck(NodeId from, Dot id) {
    Attempt attempt = open.get(id);
    if (attempt != null) {
      attempt.onAck(from);
    }
  }

  /**
   * Sends a write again by the current ring. Some replicas may have it, so it can no longer be
   * unavailable.
   */
  void reroute(Dot id) {
    Attempt stale = open.get(id);
    if (stale != null) {
      stale.close();
      Attempt next = new Attempt(stale.query, stale.version, stale.done);
      next.answered = stale.answered;
      stale.answered = true;
      next.start();
    }
  }

  /** A write under one version of the ring. */
  private final class Attempt {
    final Dot id = server.nextId();
    final TokenRing ring = server.ring();
    final Query query;
    final Version version;
    final BiConsumer<RequestOutcome, Version> done;
    final Quorum quorum;

    /**
     * The replicas for which neither they nor a fallback have acknowledged, and that have no hint.
     */
    final List<NodeId> missing;

    /** For each server that was sent the write, the replica that it is or stands in for. */
    final Map<NodeId, NodeId> contacted = new HashMap<>();

    final Set<NodeId> acknowledged = new LinkedHashSet<>();
    Row row;
    boolean answered;
    boolean isHinted;

    Attempt(Query query, Version version, BiConsumer<RequestOutcome, Version> done) {
      this.query = query;
      this.version = version;
      this.done = done;
      this.row = Row.of(version);
      this.missing = ring.writeReplicas(query.key());
      Quorum level = server.quorum(query, server.config.dynamo().w());
      this.quorum =
          query.hasLevel(ConsistencyLevel.ANY)
              ? level
              : server.setup.rules().writeQuorum(level, ring.pending(query.key()), ring);
    }

    boolean isAvailable() {
      List<NodeId> live = server.live(missing);
      live.addAll(server.fallbacks(ring, query.key(), missing.size() - live.size(), List.of()));
      return query.hasLevel(ConsistencyLevel.ANY) || quorum.isMetBy(live, ring);
    }

    void start() {
      if (server.config.usesVectorClocks()) {
        row = server.setup.merge(ownSiblings.getOrDefault(query.key(), Row.EMPTY), row);
        ownSiblings.put(query.key(), row);
      }
      open.put(id, this);
      timeouts.set(this, server.config.server().writeRequestTimeout());
      if (server.config.isSloppy()) {
        fallbackTimers.set(this, server.config.dynamo().fallbackAfter());
      }
      context.report(new WriteStarted(id, query, version, ring.epoch(), server.region));
      for (NodeId replica : List.copyOf(missing)) {
        if (server.gossiper.isUp(replica)) {
          send(replica, replica);
        } else if (!sendToFallback(replica)) {
          hint(replica);
        }
      }
    }

    void send(NodeId to, NodeId replica) {
      contacted.put(to, replica);
      Optional<NodeId> hintFor = to.equals(replica) ? Optional.empty() : Optional.of(replica);
      context.send(
          to, new ReplicaWrite(id, ring.state(), query, row, hintFor, server.setup.bytes(row)));
    }

    boolean sendToFallback(NodeId replica) {
      List<NodeId> next = server.fallbacks(ring, query.key(), 1, contacted.keySet());
      for (NodeId fallback : next) {
        context.report(new FallbackUsed(query.key(), fallback));
        send(fallback, replica);
      }
      return !next.isEmpty();
    }

    void useFallbacks() {
      for (NodeId replica : missing) {
        if (sendToFallback(replica)) {
          fallbackTimers.set(this, server.config.dynamo().fallbackAfter());
        }
      }
    }

    /** A hint on the coordinator counts only for the level ANY. */
    void hint(NodeId replica) {
      missing.remove(replica);
      boolean stored =
          hints.store(
              id,
              replica,
              new KeyedRow(query.key(), row),
              () -> {
                if (query.hasLevel(ConsistencyLevel.ANY)) {
                  answer(RequestOutcome.OK);
                }
              });
      isHinted |= stored;
      if (!stored) {
        context.report(new HintSkipped(id));
      }
    }

    void onAck(NodeId from) {
      acknowledged.add(from);
      missing.remove(contacted.get(from));
      if (quorum.isMetBy(acknowledged, ring)) {
        answer(RequestOutcome.OK);
      }
      if (answered && missing.isEmpty()) {
        close();
      }
    }

    void timeOut() {
      List.copyOf(missing).forEach(this::hint);
      if (!answered && !isHinted && neverTimesOut()) {
        answer(RequestOutcome.OK);
        close();
      } else if (!answered && query.hasLevel(ConsistencyLevel.ANY)) {
        server.storage.whenDurable(this::giveUp);
      } else {
        giveUp();
      }
    }

    /** At ANY, {@code StorageProxy.mutate} answers success even if it could store no hint. */
    boolean neverTimesOut() {
      return query.hasLevel(ConsistencyLevel.ANY) && !server.config.isDynamo();
    }

    void giveUp() {
      answer(RequestOutcome.TIMEOUT);
      close();
    }

    void answer(RequestOutcome status) {
      if (!answered) {
        answered = true;
        context.report(
            status == RequestOutcome.OK
                ? new WriteAcknowledged(id, query.key(), version.edit())
                : new TimedOut(query.key()));
        done.accept(status, version);
      }
    }

    void close() {
      open.remove(id);
      timeouts.cancel(this);
      fallbackTimers.cancel(this);
      context.report(new RequestClosed(id));
    }
  }
}
