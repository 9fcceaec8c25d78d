package dev.faultline.node;

import java.util.function.BiFunction;

/**
 * A host's handle on one of its containers. Only the host starts it.
 *
 * @param <M> the messages of the protocol
 */
public interface ContainerHandle<M> {

  /**
   * Starts a new process, after the host's current handler.
   *
   * @param exited runs as a handler of the host when the process has ended, for whatever reason,
   *     unless the host has gone down
   */
  void start(BiFunction<Context<M>, ContainerContext, Node<M>> program, Runnable exited);

  /** Sends the stop signal, and kills the process if it outlasts the grace period. */
  void stop(long graceNanos);

  /** Returns the CPU time that its processes have used so far. */
  long cpuNanos();

  /** Removes a container whose process has ended. Its address refuses connections from then on. */
  void remove();
}
