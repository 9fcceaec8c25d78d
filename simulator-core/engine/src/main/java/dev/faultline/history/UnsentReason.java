package dev.faultline.history;

/** Why the workload failed an operation without passing it to the client's code. */
public enum UnsentReason {
  /** A fault had stopped the client. */
  CLIENT_DOWN("the client is down"),

  /** The operation timed out in its client's queue, behind operations that all succeeded. */
  CLIENT_BUSY("its client was busy with operations that succeeded"),

  /** The operation timed out in its client's queue, behind an operation that did not succeed. */
  WAITED_TOO_LONG("it waited longer than its time limit"),

  /** The operation was still queued when the load ended. */
  LOAD_ENDED("it still waited for its client when the load ended");

  private final String text;

  UnsentReason(String text) {
    this.text = text;
  }

  /** Returns the outcome that histories show. Its text is part of the fingerprint. */
  public Outcome<?> outcome() {
    return new Outcome.Failed<>(text);
  }
}
