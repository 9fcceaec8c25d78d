package dev.faultline.check;

/** The remaining step and memory limits of a linearizability search. */
final class SearchBudget {
  private final long maxWords;
  private long steps;

  /**
   * Creates a budget.
   *
   * @param steps how many operations it may try
   * @param maxWords how many words of memory it may fill with configurations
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

  /** Takes back the unused steps of a slice. */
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
