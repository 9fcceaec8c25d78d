package dev.faultline.protocols.leaderless.server;

import dev.faultline.node.Context;
import dev.faultline.protocols.client.TimerQueue;
import dev.faultline.protocols.leaderless.AuditFact.ReadResolved;
import dev.faultline.protocols.leaderless.AuditFact.ReadStarted;
import dev.faultline.protocols.leaderless.AuditFact.RequestClosed;
import dev.faultline.protocols.leaderless.Query;
import dev.faultline.protocols.leaderless.QuorumFact.FallbackUsed;
import dev.faultline.protocols.leaderless.QuorumFact.Speculated;
import dev.faultline.protocols.leaderless.QuorumFact.TimedOut;
import dev.faultline.protocols.leaderless.QuorumFact.Unavailable;
import dev.faultline.protocols.leaderless.QuorumMessage;
import dev.faultline.protocols.leaderless.QuorumMessage.ReadRepair;
import dev.faultline.protocols.leaderless.QuorumMessage.ReadResponse;
import dev.faultline.protocols.leaderless.QuorumMessage.ReplicaRead;
import dev.faultline.protocols.leaderless.RequestOutcome;
import dev.faultline.protocols.leaderless.config.ConsistencyLevel;
import dev.faultline.protocols.leaderless.config.QuorumConfig;
import dev.faultline.protocols.leaderless.data.Dot;
import dev.faultline.protocols.leaderless.data.Row;
import dev.faultline.protocols.leaderless.ring.Quorum;
import dev.faultline.protocols.leaderless.ring.RegionProximityOrder;
import dev.faultline.protocols.leaderless.ring.TokenRing;
import dev.faultline.values.NodeId;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiConsumer;

/**
 * Reads from replicas, reconciles their rows and repairs the stale ones. Dynamo asks all replicas;
 * Cassandra asks the nearest that are just enough, and one more if they are slow.
 */
final class ReadCoordinator {
  private final ServerContext server;
  private final Context<QuorumMessage> context;
  private final QuorumConfig config;
  private final Map<Dot, Attempt> open = new HashMap<>();
  private final TimerQueue<Attempt> timeouts;
  private final TimerQueue<Attempt> retryTimers;
  private final SpeculativeRetryDelay speculation;

  /** The replicas that left a read unanswered and have been silent since. They are asked last. */
  private final Set<NodeId> slow = new HashSet<>();

  private final Comparator<NodeId> proximity = this::compareProximity;
  private final Comparator<NodeId> distance;
  private final boolean readsDigests;

  ReadCoordinator(ServerContext server) {
    this.server = server;
    this.context = server.context;
    this.config = server.config;
    this.timeouts = new TimerQueue<>(context, "read timeout", Attempt::timeOut);
    this.retryTimers =
        new TimerQueue<>(
            context, "read retry", config.isDynamo() ? Attempt::useFallbacks : Attempt::speculate);
    this.speculation =
        new SpeculativeRetryDelay(
            config.cassandra().speculativeRetry(), config.server().readRequestTimeout());
    this.distance = RegionProximityOrder.withRacks(context.topology(), context.self());
    this.readsDigests = !config.isDynamo();
  }

  private int compareProximity(NodeId one, NodeId other) {
    int bySpeed = slow.isEmpty() ? 0 : Boolean.compare(slow.contains(one), slow.contains(other));
    if (bySpeed != 0) {
      return bySpeed;
    }
    NodeId self = context.self();
    int selfFirst = Boolean.compare(other.equals(self), one.equals(self));
    return selfFirst != 0 ? selfFirst : distance.compare(one, other);
  }

  /**
   * Starts a read.
   *
   * @param repairs false for a read that must not change any replica
   */
  void read(Query query, boolean repairs, BiConsumer<RequestOutcome, Row> done) {
    new Attempt(query, repairs, done).start();
  }

  void heardFrom(NodeId node) {
    slow.remove(node);
  }

  void onResponse(NodeId from, ReadResponse response) {
    Attempt attempt = open.get(response.id());
    if (attempt != null) {
      attempt.onResponse(from, response.row());
    }
  }

  void onRepairAck(NodeId from, Dot id) {
    Attempt attempt = open.get(id);
    if (attempt != null && attempt.repairing.remove(from)) {
      attempt.returnIfRepaired();
    }
  }

  /** Starts a read again by the current ring. */
  void reroute(Dot id) {
    Attempt stale = open.get(id);
    if (stale != null && !stale.hasQuorum) {
      stale.close();
      read(stale.query, stale.repairs, stale.done);
    }
  }

  /** A read under one version of the ring. */
  private final class Attempt {
    final Dot id = server.nextId();
    final TokenRing ring = server.ring();
    final long started = context.nanoTime();
    final Query query;
    final boolean repairs;
    final BiConsumer<RequestOutcome, Row> done;
    final Quorum quorum;
    final List<NodeId> replicas;
    final List<NodeId> contacted = new ArrayList<>();
    final Map<NodeId, Row> responses = new LinkedHashMap<>();
    final List<NodeId> repairing = new ArrayList<>();
    Row merged = Row.EMPTY;
    boolean readsFullRows;
    boolean hasQuorum;
    boolean answered;

    Attempt(Query query, boolean repairs, BiConsumer<RequestOutcome, Row> done) {
      this.query = query;
      this.repairs = repairs;
      this.done = done;
      this.quorum = server.quorum(query, config.dynamo().r());
      this.replicas = ring.replicas(query.key());
    }

    void start() {
      List<NodeId> targets =
          config.isDynamo() ? firstHealthy() : quorum.select(nearestLive(), ring);
      if (!quorum.isMetBy(targets, ring)) {
        context.report(new Unavailable(query.key()));
        done.accept(RequestOutcome.UNAVAILABLE, Row.EMPTY);
        return;
      }
      open.put(id, this);
      timeouts.set(this, config.server().readRequestTimeout());
      context.report(new ReadStarted(id, query, repairs, ring.epoch(), server.region));
      ask(targets);
    }

    void ask(List<NodeId> targets) {
      targets.forEach(this::send);
      if (config.isSloppy()) {
        retryTimers.set(this, config.dynamo().fallbackAfter());
      } else if (!config.isDynamo() && !query.hasLevel(ConsistencyLevel.EACH_QUORUM)) {
        speculation.current().ifPresent(this::speculateAfter);
      }
    }

    List<NodeId> firstHealthy() {
      List<NodeId> live = server.live(replicas);
      live.addAll(server.fallbacks(ring, query.key(), replicas.size() - live.size(), List.of()));
      return live;
    }

    List<NodeId> nearestLive() {
      List<NodeId> live = server.live(replicas);
      live.sort(proximity);
      return live;
    }

    void send(NodeId to) {
      if (!replicas.contains(to)) {
        context.report(new FallbackUsed(query.key(), to));
      }
      contacted.add(to);
      context.send(to, new ReplicaRead(id, ring.state(), query));
    }

    void speculateAfter(Duration delay) {
      if (delay.isZero()) {
        askOneMore();
      } else {
        retryTimers.set(this, delay);
      }
    }

    void speculate() {
      markSlow();
      askOneMore();
    }

    void askOneMore() {
      for (NodeId replica : nearestLive()) {
        if (!contacted.contains(replica) && quorum.accepts(replica, ring)) {
          context.report(new Speculated(query.key(), replica));
          send(replica);
          return;
        }
      }
    }

    void markSlow() {
      contacted.stream().filter(node -> !responses.containsKey(node)).forEach(slow::add);
    }

    void useFallbacks() {
      for (NodeId fallback :
          server.fallbacks(ring, query.key(), replicas.size() - responses.size(), contacted)) {
        send(fallback);
        retryTimers.set(this, config.dynamo().fallbackAfter());
      }
    }

    void onResponse(NodeId from, Row row) {
      if (!repairing.isEmpty() || responses.putIfAbsent(from, row) != null) {
        return;
      }
      merged = server.setup.merge(merged, row);
      if (!hasQuorum && quorum.isMetBy(responses.keySet(), ring)) {
        if (hasDigestMismatch()) {
          readFullRows();
        } else {
          onQuorum();
        }
      }
      if (answered && repairsInBackground()) {
        repairStaleReplicas();
        if (responses.size() == contacted.size()) {
          close();
        }
      }
    }

    /** All replicas but one answer with a digest at first, which cannot be merged. */
    boolean hasDigestMismatch() {
      if (readsDigests && !readsFullRows) {
        for (Row row : responses.values()) {
          if (!row.equals(merged)) {
            return true;
          }
        }
      }
      return false;
    }

    void readFullRows() {
      readsFullRows = true;
      List<NodeId> responders = List.copyOf(responses.keySet());
      responses.clear();
      contacted.clear();
      ask(responders);
    }

    void onQuorum() {
      hasQuorum = true;
      retryTimers.cancel(this);
      speculation.record(context.nanoTime() - started);
      if (repairs && config.hasBlockingReadRepair()) {
        repairing.addAll(repairStaleReplicas());
      }
      returnIfRepaired();
    }

    boolean repairsInBackground() {
      return repairs && config.isDynamo() && config.dynamo().asyncReadRepair();
    }

    /** Sends the merged row to the replicas that responded with another, and returns them. */
    List<NodeId> repairStaleReplicas() {
      List<NodeId> stale = new ArrayList<>();
      for (NodeId replica : replicas) {
        if (!responses.getOrDefault(replica, merged).equals(merged)) {
          stale.add(replica);
          responses.put(replica, merged);
          context.send(
              replica, new ReadRepair(id, query.key(), merged, server.setup.bytes(merged)));
        }
      }
      return stale;
    }

    void returnIfRepaired() {
      if (!server.setup.rules().mayReturn(repairing.size())) {
        return;
      }
      answered = true;
      context.report(new ReadResolved(id, query.key(), merged));
      done.accept(RequestOutcome.OK, merged);
      if (!repairsInBackground()) {
        close();
      }
    }

    void timeOut() {
      markSlow();
      if (!answered) {
        context.report(new TimedOut(query.key()));
        done.accept(RequestOutcome.TIMEOUT, Row.EMPTY);
      }
      close();
    }

    void close() {
      open.remove(id);
      timeouts.cancel(this);
      retryTimers.cancel(this);
      context.report(new RequestClosed(id));
    }
  }
}
