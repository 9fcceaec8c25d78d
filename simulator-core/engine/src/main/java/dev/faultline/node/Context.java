package dev.faultline.node;

import dev.faultline.disk.Disk;
import dev.faultline.network.Topology;
import dev.faultline.trace.Fact;
import dev.faultline.values.NodeId;
import dev.faultline.values.Semantics;
import dev.faultline.work.Jobs;
import dev.faultline.work.WorkerSettings;
import dev.faultline.work.Workers;
import java.time.InstantSource;
import java.util.function.Function;
import java.util.random.RandomGenerator;
import org.apiguardian.api.API;

/**
 * A node's only access to the outside world, passed to its constructor. To stay deterministic, a
 * node must not use any other clock, thread, randomness or I/O.
 *
 * @param <M> the messages this node sends
 */
@API(status = API.Status.STABLE)
public interface Context<M> {
  /** Returns the id of this node. */
  NodeId self();

  /**
   * Returns this node's monotonic time in nanoseconds. It may drift, and its origin differs per
   * node and incarnation, so only differences are meaningful.
   */
  long nanoTime();

  /** Returns this node's wall clock, which may drift and jump. */
  InstantSource clock();

  /** Sends a message, possibly to this node. It may be lost, delayed, duplicated or reordered. */
  void send(NodeId to, M message);

  /**
   * Creates a stopped timer for this incarnation. It fires once per {@link Timer#restart}, by this
   * node's monotonic clock.
   *
   * @param name the name shown in traces, such as "election timeout"
   * @param action runs as a separate handler when the timer fires; never after a crash
   * @return the timer, which may be restarted and cancelled at any time, any number of times
   */
  Timer timer(String name, Runnable action);

  /**
   * Like {@link #timer}, but its delay is work that this node does: it takes longer while the
   * machine is slowed, stops while it is paused, and does not depend on the node's clock. Use
   * {@link #workers} if jobs compete for a limited number of workers.
   */
  default Timer workTimer(String name, Runnable action) {
    return timer(name, action);
  }

  /**
   * Draws whether an {@code errors} fault makes the current request fail. Call it once for each
   * request. Scenarios accept that fault for the servers that the deployment lists in {@code
   * ServerTraits.errorTargets}.
   */
  default boolean drawInjectedError() {
    return false;
  }

  /**
   * Runs an action at the end of the current handler, as part of it. Deferred actions run in call
   * order and may defer further ones. If no handler is running, the action runs as a separate
   * handler.
   */
  default void defer(Runnable action) {
    timer("deferred", action).restart(0);
  }

  /**
   * Returns the random generator of the running handler. Each invocation gets a fresh one, so an
   * extra draw changes nothing outside that handler. Do not store it in a field.
   */
  RandomGenerator random();

  /** Returns this node's disk, which survives crashes. */
  Disk disk();

  /** Returns the version of simulated behaviour, which is always the current one. */
  default Semantics semantics() {
    return Semantics.CURRENT;
  }

  /** Returns the regions, zones and racks of all nodes, and the distances between regions. */
  default Topology topology() {
    return Topology.FLAT;
  }

  /**
   * Creates the worker pool of this incarnation. The run measures its load.
   *
   * @param jobs supplies the duration of each job, and is notified of its outcome
   * @throws IllegalStateException if this incarnation already has a pool
   */
  default <J> Workers<J> workers(WorkerSettings settings, Jobs<J> jobs) {
    throw new UnsupportedOperationException(
        getClass().getName() + " does not support worker pools");
  }

  /** Reports a fact. Invariants see it when the handler returns. */
  void report(Fact fact);

  /**
   * Returns a context for an embedded protocol, which wraps each message before it is sent.
   *
   * @param wrap converts a message of the inner protocol to one of the outer protocol
   */
  <N> Context<N> embed(Function<N, M> wrap);

  /**
   * Like {@link #embed(Function)}, but also prefixes the names of timers, cells and journals, so
   * that two protocols in one node can each have a journal {@code wal}.
   *
   * @param name the prefix, which must be the same in every incarnation
   */
  default <N> Context<N> embed(String name, Function<N, M> wrap) {
    return new EmbeddedProtocolContext<>(this, wrap, name);
  }
}
