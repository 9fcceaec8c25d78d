package dev.faultline.protocols.business;

/** A countermeasure for the lack of isolation between sagas (Richardson 2018, section 4.3.2). */
public enum Countermeasure {
  /**
   * A step that finds too low a balance waits while unfinished orders might still refund enough.
   */
  SEMANTIC_LOCK,
  /** A compensation adds the amount back instead of restoring the old balance. */
  COMMUTATIVE_UPDATE,
  /** A compensation restores the old balance only if it has not changed since. */
  RE_READ
}
