package dev.faultline.protocols.kafka.log;

/** The states of a transactional id at its coordinator (KIP-98). */
public enum TransactionState {
  EMPTY,
  ONGOING,
  PREPARE_COMMIT,
  PREPARE_ABORT,
  COMPLETE_COMMIT,
  COMPLETE_ABORT;

  /** Returns whether the outcome is decided, and markers remain to be written. */
  public boolean isPrepared() {
    return this == PREPARE_COMMIT || this == PREPARE_ABORT;
  }
}
