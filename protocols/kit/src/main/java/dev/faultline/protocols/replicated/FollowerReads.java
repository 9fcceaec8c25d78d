package dev.faultline.protocols.replicated;

import dev.faultline.node.Context;
import dev.faultline.node.Timer;
import dev.faultline.values.DurationRange;
import dev.faultline.values.NodeId;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Follower reads (Ongaro's dissertation, end of section 6.4). The follower requests a read index
 * from the leader, waits until it has applied the log up to it, and replies from its own state.
 * Reads that arrive during a request are batched into the next one.
 *
 * @param <T> terms or ballots
 * @param <R> read requests
 */
public final class FollowerReads<T, R> {
  private final Context<?> context;
  private final boolean active;
  private final Duration retryInterval;
  private final Host<T, R> host;
  private final Timer timer;
  private final Timer applyTimer;
  private final Duration applyTimeout;
  private final List<IndexedBatch<R>> indexed = new ArrayList<>();
  private List<R> waiting = new ArrayList<>();
  private @Nullable IndexRequest<T, R> request;
  private long number;

  public interface Host<T, R> {
    /** Returns whether the server is a member, and so receives the log. */
    boolean isMember();

    /** Returns the follower's leader, if that is a known member. */
    Optional<Member> leader();

    T term();

    /** Returns whether the given server is the follower's leader in the current term. */
    boolean follows(NodeId server);

    /** Sends a read index request to the leader. */
    void ask(Member leader, T term, long number);

    /** Returns the index up to which the follower has applied the log. */
    long executed();

    /** Returns whether the follower may serve reads that have this read index. */
    default boolean mayAnswer(long index) {
      return index <= executed();
    }

    void answer(R read);

    /** Redirects the client to another server. */
    void refuse(R read);
  }

  private record IndexRequest<T, R>(Member leader, T term, long number, List<R> reads) {}

  /** Reads that have their read index and wait until the log is applied up to it. */
  private record IndexedBatch<R>(long index, List<R> reads, long since) {}

  /**
   * @param active whether follower reads are enabled
   * @param heartbeat the retry interval of a read index request
   * @param electionTimeout its maximum limits how long reads wait for the log to be applied
   */
  public FollowerReads(
      Context<?> context,
      boolean active,
      Duration heartbeat,
      DurationRange electionTimeout,
      Host<T, R> host) {
    this.context = context;
    this.active = active;
    this.retryInterval = heartbeat;
    this.host = host;
    this.timer = context.timer("read index", this::retry);
    this.applyTimeout = electionTimeout.max();
    this.applyTimer = context.timer("applying", this::rejectTimedOut);
  }

  /**
   * Picks a random first request number, so that responses sent to this server before a restart
   * match no new request.
   */
  public void start() {
    if (active) {
      number = context.random().nextLong();
    }
  }

  /** Accepts a read if this server can request a read index; otherwise returns false. */
  public boolean accepts(R read) {
    if (!active || !host.isMember() || host.leader().isEmpty()) {
      return false;
    }
    waiting.add(read);
    ask();
    return true;
  }

  private void ask() {
    if (request == null && !waiting.isEmpty()) {
      Optional<Member> leader = host.leader();
      if (leader.isEmpty()) {
        rejectAll();
        return;
      }
      request = new IndexRequest<>(leader.get(), host.term(), ++number, waiting);
      waiting = new ArrayList<>();
      send(request);
    }
  }

  private void send(IndexRequest<T, R> asked) {
    host.ask(asked.leader(), asked.term(), asked.number());
    timer.restart(retryInterval);
  }

  /** Handles a timeout: either a message was lost, or the leader has changed. */
  private void retry() {
    if (request == null) {
      return;
    }
    if (host.term().equals(request.term()) && host.follows(request.leader().server())) {
      send(request);
    } else {
      rejectAll();
    }
  }

  private void rejectAll() {
    if (request != null) {
      request.reads().forEach(host::refuse);
      request = null;
    }
    waiting.forEach(host::refuse);
    waiting.clear();
  }

  /**
   * Handles the leader's response.
   *
   * @param term the leader's term
   * @param asked the number of the request
   * @param index the read index
   */
  public void receive(T term, long asked, long index) {
    if (request == null || asked != request.number() || !term.equals(request.term())) {
      return;
    }
    indexed.add(new IndexedBatch<>(index, request.reads(), context.nanoTime()));
    request = null;
    timer.cancel();
    proceed();
    startApplyTimer();
    ask();
  }

  private void startApplyTimer() {
    if (!indexed.isEmpty() && !applyTimer.isRunning()) {
      long waited = context.nanoTime() - indexed.get(0).since();
      applyTimer.restart(Math.max(0, applyTimeout.toNanos() - waited));
    }
  }

  /** Rejects reads that have waited too long, because the server is partitioned or was removed. */
  private void rejectTimedOut() {
    indexed.removeIf(batch -> {
      boolean late = context.nanoTime() - batch.since() >= applyTimeout.toNanos();
      if (late) {
        batch.reads().forEach(host::refuse);
      }
      return late;
    });
    startApplyTimer();
  }

  /** Serves the reads whose index is applied. Call it after applying entries. */
  public void proceed() {
    if (indexed.isEmpty()) {
      return;
    }
    indexed.removeIf(batch -> {
      boolean due = host.mayAnswer(batch.index());
      if (due) {
        batch.reads().forEach(host::answer);
      }
      return due;
    });
  }
}
