package dev.faultline.check;

/** The remaining step and memory limits of a linearizability search. */
final class SearchBudget {
  private final long maxWords;
  private long steps;

  /**
   * Creates a budget.
   *
   * @param steps how many operations the search may try
   * @param maxWords how many 64-bit words of memory the search may use to remember what it tried
   */
  SearchBudget(long steps, long maxWords) {
    this.steps = steps;
    this.maxWords = maxWords;
  }

  /** Charges the budget for this many steps. */
  void spend(long worth) {
    steps -= worth;
  }

  /** Moves up to this many steps into a new, separate budget. */
  SearchBudget slice(long wanted) {
    SearchBudget slice = new SearchBudget(Math.min(wanted, steps), maxWords);
    steps -= slice.steps;
    return slice;
  }

  /** Takes back the unused steps of a budget that {@link #slice} split off. */
  void join(SearchBudget slice) {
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
