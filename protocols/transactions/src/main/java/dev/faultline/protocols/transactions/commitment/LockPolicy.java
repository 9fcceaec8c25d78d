package dev.faultline.protocols.transactions.commitment;

/** The policy for lock conflicts. */
public enum LockPolicy {
  /**
   * A transaction waits for younger ones and aborts on a conflict with an older one, which prevents
   * deadlocks (Rosenkrantz, Stearns and Lewis, TODS 1978).
   */
  WAIT_DIE,
  /**
   * A transaction always waits. A deadlock ends when the coordinator times out, or when a prepared
   * participant asks for the decision.
   */
  TIME_LIMIT
}
