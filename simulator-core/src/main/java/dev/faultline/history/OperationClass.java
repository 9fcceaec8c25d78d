package dev.faultline.history;

import org.apiguardian.api.API;

/** The accounting class of an operation. Each scheduled operation is in exactly one class. */
@API(status = API.Status.STABLE)
public enum OperationClass {
  /** The system did what was asked. */
  SUCCEEDED("succeeded", "ok"),
  /** The system answered that a business rule forbids it. */
  REFUSED("refused", "refused"),
  /** The system answered with an error, or could not finish it. */
  FAILED("failed", "failed"),
  /** Its client or the system gave it up after a timeout. */
  TIMED_OUT("timedOut", "timed out"),
  /** It waited for its client until its timeout, or until the load ended. */
  NEVER_STARTED("neverStarted", "never started"),
  /** It was within its timeout when the run stopped, or when the fault phase ended in a stall. */
  OPEN_AT_END("openAtEnd", "open at the end"),
  /** Its client crashed before it ended, or was down when it was scheduled. */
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
