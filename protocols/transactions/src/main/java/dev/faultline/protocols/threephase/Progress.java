package dev.faultline.protocols.threephase;

/** The state of a transaction at a participant. */
public enum Progress {
  /** The participant never voted yes, or was told to abort. */
  ABORTED,
  /** The participant voted yes; others may have aborted. */
  UNCERTAIN,
  /** The participant has pre-committed: all voted yes, and others may have committed. */
  COMMITTABLE,
  COMMITTED;

  static Progress ofOutcome(boolean commit) {
    return commit ? COMMITTED : ABORTED;
  }
}
