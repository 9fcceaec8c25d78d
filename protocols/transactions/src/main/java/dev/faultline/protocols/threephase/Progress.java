package dev.faultline.protocols.threephase;

/** How far a transaction has come at a participant. */
public enum Progress {
  /** It never voted for the transaction, or was told to abort it. */
  ABORTED,
  /** It voted for the transaction, and others may have aborted it. */
  UNCERTAIN,
  /** It knows that all voted for the transaction, and others may have committed it. */
  COMMITTABLE,
  COMMITTED;

  static Progress over(boolean commit) {
    return commit ? COMMITTED : ABORTED;
  }
}
