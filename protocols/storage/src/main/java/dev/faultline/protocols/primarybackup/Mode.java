package dev.faultline.protocols.primarybackup;

/** The replication mode: which backups a primary waits for before it responds. */
public enum Mode {
  /** The primary waits for every in-sync backup. */
  SYNCHRONOUS,
  /** The primary waits for a number of in-sync backups, or for all if there are fewer. */
  SEMI_SYNCHRONOUS,
  /** The primary waits for no backup. */
  ASYNCHRONOUS
}
