package dev.faultline.check;

/** The remaining step and memory limits of a linearizability search. */
final class LinearizationSearchBudget {
  private final long maxWords;
  private final boolean chargesUnknown;
  private long steps;

  /** Allows a search to try this many operations, and to memoize this many 64-bit words. */
  LinearizationSearchBudget(long steps, long maxWords) {
    this(steps, maxWords, false);
  }

  /**
   * Creates a budget that may also charge for looking at operations of unknown outcome. That of a
   * simulation does not, because the messages of stored failures depend on where a search stops.
   */
  LinearizationSearchBudget(long steps, long maxWords, boolean chargesUnknown) {
    this.chargesUnknown = chargesUnknown;
    this.steps = steps;
    this.maxWords = maxWords;
  }

  void spend(long count) {
    steps -= count;
  }

  void spendOnUnknown(long count) {
    spend(chargesUnknown ? count : 0);
  }

  /** Moves up to this many steps into a new, separate budget. */
  LinearizationSearchBudget slice(long wanted) {
    LinearizationSearchBudget slice =
        new LinearizationSearchBudget(Math.min(wanted, steps), maxWords, chargesUnknown);
    steps -= slice.steps;
    return slice;
  }

  /** Takes back the unused steps of a budget that {@link #slice} split off. */
  void join(LinearizationSearchBudget slice) {
    steps += slice.steps;
    slice.steps = 0;
  }

  long maxWords() {
    return maxWords;
  }

  long left() {
    return steps;
  }

  boolean isSpent(long words) {
    return steps < 0 || words > maxWords;
  }
}
