package dev.faultline.protocols.primarybackup;

/** Whom a primary waits for before it answers. */
public enum Mode {
  /** Every backup that is in sync. */
  SYNCHRONOUS,
  /** A number of backups that are in sync, or all of them if there are fewer. */
  SEMI_SYNCHRONOUS,
  /** None. */
  ASYNCHRONOUS
}
