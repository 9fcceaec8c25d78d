package dev.faultline.history;

/**
 * How an operation ended, as counted in reports: succeeded, refused, timed out and so on. Each
 * scheduled operation is in exactly one of these classes.
 */
public enum OperationClass {
  /** The system did what was asked. */
  SUCCEEDED("succeeded", "ok"),
  /** The system answered that a business rule forbids the operation. */
  REFUSED("refused", "refused"),
  /** The system answered with an error, or could not finish the operation. */
  FAILED("failed", "failed"),
  /** The client or the system gave up on the operation after a timeout. */
  TIMED_OUT("timedOut", "timed out"),
  /** The operation stayed in its client's queue until its timeout, or until the load ended. */
  NEVER_STARTED("neverStarted", "never started"),
  /**
   * The operation had neither ended nor timed out when the run stopped, or when the fault phase
   * ended with the system stalled.
   */
  OPEN_AT_END("openAtEnd", "open at the end"),
  /**
   * The client crashed before the operation ended, or was down when the operation was scheduled.
   */
  CLIENT_DIED("clientDied", "client died");

  private final String key;
  private final String label;

  OperationClass(String key, String label) {
    this.key = key;
    this.label = label;
  }

  /** Returns the name used in scenarios and JSON, such as {@code timedOut}. */
  public String key() {
    return key;
  }

  /** Returns the label printed after a count, such as {@code timed out}. */
  public String label() {
    return label;
  }
}
