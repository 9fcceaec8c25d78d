package dev.faultline.node;

import dev.faultline.values.NodeId;
import org.apiguardian.api.API;

/**
 * The program of a node. An instance is one incarnation: a crash discards it, and a restart creates
 * a new one with the same disk. Only one handler runs at a time: {@link #start}, {@link #receive},
 * a timer's action or a sync's callback.
 *
 * @param <M> the messages of its protocol, a sealed interface of records
 */
@API(status = API.Status.STABLE)
public interface Node<M> {
  /** The first handler of an incarnation. It recovers state from the disk and starts timers. */
  void start();

  /** Handles a message, typically with an exhaustive {@code switch} over the sealed type. */
  void receive(NodeId from, M message);

  /**
   * Handles a graceful shutdown (the fault {@code stop}). The node finishes its work, now or in
   * later handlers, and then calls {@link Shutdown#exit}. By default it exits immediately.
   */
  default void stop(Shutdown shutdown) {
    shutdown.exit();
  }

  /**
   * Called after this incarnation has ended, to release resources outside the simulation, such as a
   * library's threads. It is not a handler and must not use the {@link Context}.
   */
  default void terminated(Termination how) {}

  /**
   * Returns an immutable state snapshot for traces and the debugger, without side effects. By
   * default it says that the state is not shown. It affects neither a run nor the states that a
   * search tells apart.
   */
  default Record view() {
    record View(String state) {}
    return new View("not shown");
  }
}
