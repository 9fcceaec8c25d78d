package dev.faultline.node;

/**
 * The requests that stand-ins have refused although the real servers may accept them. A run has
 * these if its nodes keep them as {@link RunScopedState} under this type.
 */
public interface RefusedRequests {

  /** Returns whether a refusal up to this time may be the cause of a failure. */
  boolean mayExplainFailureAt(long time);

  /** Returns how the user can avoid the refusals; empty if there is no way. */
  String remedy();

  /**
   * From now on, ends the run if refusals go on, because waiting for the system would be in vain.
   *
   * @param hasWorked whether the system has shown that it can work despite them
   */
  void limitRetries(boolean hasWorked);

  /** Returns whether the limit on retries has ended the run. */
  boolean hasEndedRun();
}
