package dev.faultline.node;

/** What the program in a container can use beside its {@link Context}. */
public interface ContainerContext {

  /** Uses so much CPU time, concurrently with other work; {@code done} runs as a new handler. */
  void compute(long nanos, Runnable done);

  /** Ends the process after the current handler. */
  void exit();

  /**
   * Returns whether the network has duplicated the message that is being handled, and this process
   * has already handled another copy. It stands for the sequence numbers of a connection, which
   * would take memory for every pair of containers.
   */
  boolean isHandlingDuplicate();

  /** Returns whether a {@code slow} fault currently multiplies the time that its work takes. */
  boolean isSlowed();

  /** Returns the share of requests that the active {@code errors} faults make fail. */
  double injectedErrorRate();

  /** Notes that a request has failed because of {@link #injectedErrorRate}. */
  void errorInjected();
}
