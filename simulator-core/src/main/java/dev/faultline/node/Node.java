package dev.faultline.node;

import dev.faultline.values.NodeId;
import org.apiguardian.api.API;

/**
 * One life of a node's program. A crash throws the object away; a restart builds a new one over the
 * same disk. One handler runs at a time: {@link #start}, {@link #receive}, a timer's action or a
 * sync's callback.
 *
 * @param <M> the messages of its protocol, a sealed interface of records
 */
@API(status = API.Status.STABLE)
public interface Node<M> {
  /** Recovers from the disk and arms timers. The first handler of a life. */
  void start();

  /** Handles a message; a {@code switch} over the sealed type, without a default. */
  void receive(NodeId from, M message);

  /**
   * Handles the fault {@code stop}: finishes what has to be finished, now or in later handlers, and
   * then calls {@link Shutdown#exit}. By default the node exits at once.
   */
  default void stop(Shutdown shutdown) {
    shutdown.exit();
  }

  /**
   * This incarnation has ended. It is no handler and cannot use its {@link Context}: it is for
   * releasing what the program holds outside of the simulation, such as the threads of a library.
   */
  default void terminated(Termination how) {}

  /** An immutable picture of the state, for traces and the debugger. Changes nothing. */
  Record view();
}
