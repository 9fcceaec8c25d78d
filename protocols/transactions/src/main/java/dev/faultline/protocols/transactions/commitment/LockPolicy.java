package dev.faultline.protocols.transactions.commitment;

/** What a transaction does about keys that another one holds. */
public enum LockPolicy {
  /**
   * It waits for younger ones, and gives way to older ones (Rosenkrantz, Stearns and Lewis, TODS
   * 1978): nobody waits in a circle.
   */
  WAIT_DIE,
  /**
   * It waits, until the coordinator loses its patience, or a participant that has voted already
   * asks for the decision: that ends circles too, late.
   */
  TIME_LIMIT
}
