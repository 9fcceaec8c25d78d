package dev.faultline.protocols.business;

/** A countermeasure for the lack of isolation between sagas (Richardson 2018, section 4.3.2). */
public enum Countermeasure {
  /**
   * A step whose balance is too low waits for the unfinished orders that may return enough to that
   * balance.
   */
  SEMANTIC_LOCK,
  /** A compensation adds the amount back instead of restoring the old balance. */
  COMMUTATIVE_UPDATE,
  /** A compensation restores the old balance only if it has not changed since. */
  RE_READ
}
