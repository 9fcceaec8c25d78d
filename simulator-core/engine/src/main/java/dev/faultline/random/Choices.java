package dev.faultline.random;

/**
 * The only source of randomness. Every random decision of a run is one call to {@link #bits}. By
 * default {@link KeyedRandomSource} derives the result from the seed; a search strategy may
 * override it.
 */
public interface Choices {
  /**
   * Returns the random bits for one decision.
   *
   * @param decision the kind of decision
   * @param who the subject of the decision: a hash of names, never of list positions
   * @param when virtual time in nanoseconds, or the item's index in a numbered sequence
   * @param ordinal distinguishes decisions whose other arguments are equal; starts at 0
   * @return 64 uniformly distributed bits, always the same for the same arguments
   */
  long bits(Decision decision, long who, long when, long ordinal);
}
