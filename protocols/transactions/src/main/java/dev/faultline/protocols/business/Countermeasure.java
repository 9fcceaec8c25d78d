package dev.faultline.protocols.business;

/**
 * What is done about orders that see each other half done, for long transactions hold no locks
 * (Richardson 2018, section 4.3.2).
 */
public enum Countermeasure {
  /**
   * A service knows what orders took that are not over yet. Whoever finds too little because of
   * them waits for their end.
   */
  SEMANTIC_LOCK,
  /** What was taken is added again, rather than the old number written back. */
  COMMUTATIVE_UPDATE,
  /** Before an old number is written back, a look whether somebody has changed it. */
  RE_READ
}
