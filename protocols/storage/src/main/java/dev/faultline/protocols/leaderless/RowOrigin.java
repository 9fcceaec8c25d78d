package dev.faultline.protocols.leaderless;

/** The way in which a row reaches a replica. */
public enum RowOrigin {
  WRITE,
  READ_REPAIR,
  HINT,
  ANTI_ENTROPY,
  RANGE_MOVEMENT
}
