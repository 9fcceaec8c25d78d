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
 * Everything a node may touch; handed to its constructor. A node has no clock, thread, randomness
 * or I/O of its own.
 *
 * @param <M> the messages this node sends
 */
@API(status = API.Status.STABLE)
public interface Context<M> {
  /** This node. */
  NodeId self();

  /**
   * This node's monotonic clock, in nanoseconds. It may drift; its origin differs per node and
   * life, so only differences mean something.
   */
  long nanoTime();

  /** This node's wall clock. It drifts and jumps. */
  InstantSource clock();

  /**
   * Sends a message; it may be lost, delayed, duplicated or reordered. Sending to oneself works.
   */
  void send(NodeId to, M message);

  /**
   * Makes a timer of this life of the node; it fires once per {@link Timer#restart}, on this node's
   * own monotonic clock.
   *
   * @param name what the timer is for, shown in traces: "election timeout"
   * @param action runs as a handler of its own when the timer fires; never after a crash
   * @return a handle to restart and cancel; both may be called at any time, any number of times
   */
  Timer timer(String name, Runnable action);

  /**
   * Runs something after the code of the present handler, in the order of the calls and as a part
   * of it: for programs that hand on work to themselves. What a deferred action defers runs too.
   * Between handlers, it becomes one of its own.
   */
  default void defer(Runnable action) {
    timer("deferred", action).restart(0);
  }

  /**
   * A generator for the handler that is running. Each handler invocation gets a fresh one, so an
   * extra draw changes nothing outside that handler; do not keep it in a field.
   */
  RandomGenerator random();

  /** This node's disk. */
  Disk disk();

  /** The version of simulated behaviour; a correction that changes runs is conditional on it. */
  default Semantics semantics() {
    return Semantics.CURRENT;
  }

  /** Where this node and the others stand. */
  default Topology topology() {
    return Topology.FLAT;
  }

  /**
   * Gives this life of the node its workers; a run measures how loaded they are.
   *
   * @param jobs says how long each job takes, and hears what became of it
   * @throws IllegalStateException when it has some already
   */
  default <J> Workers<J> workers(WorkerSettings settings, Jobs<J> jobs) {
    throw new UnsupportedOperationException(getClass().getName() + " has no workers");
  }

  /** Reports that something happened. Invariants see it when the handler returns. */
  void report(Fact fact);

  /**
   * A context for a protocol inside this one: it sends the inner protocol's messages wrapped.
   *
   * @param wrap makes a message of the outer protocol from one of the inner
   */
  <N> Context<N> embed(Function<N, M> wrap);

  /**
   * The same for one with a disk or timers. Their names are its own: two protocols in one node may
   * both keep a journal {@code wal}.
   *
   * @param name of the inner protocol in this one, the same in every life
   */
  default <N> Context<N> embed(String name, Function<N, M> wrap) {
    return new EmbeddedContext<>(this, wrap, name);
  }
}
