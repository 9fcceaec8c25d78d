package dev.faultline.protocols.exclusion;

/** A fencing check, with which a resource rejects stale lock holders. */
@FunctionalInterface
public interface Fence {
  /**
   * Rejects a token that is lower than one seen before (Kleppmann, "How to do distributed locking",
   * 2016). This needs no clock, and is safe under pauses of any length.
   */
  Fence BY_TOKEN = (token, greatest) -> token < greatest;

  Fence NONE = (token, greatest) -> false;

  /** Returns whether to reject a token, given the highest token seen so far. */
  boolean refuses(long token, long greatest);
}
