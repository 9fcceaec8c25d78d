package dev.faultline.consistency;

/** The limits on the steps and the memory of one search. */
final class ConsistencySearchBudget {
  private static final long MAX_BYTES = 256_000_000;

  private final String task;
  private final long maxSteps;
  private long steps;
  private long bytes;

  /** Ends a search; the message is the reason for the verdict undecided. */
  static final class ExhaustedException extends RuntimeException {
    private static final long serialVersionUID = 1;

    ExhaustedException(String message) {
      super(message, null, false, false);
    }
  }

  ConsistencySearchBudget(String task, long maxSteps) {
    this.task = task;
    this.maxSteps = maxSteps;
  }

  void spend(long count) {
    steps += count;
    if (steps > maxSteps) {
      throw new ExhaustedException(task + " reached its limit of " + maxSteps + " steps");
    }
  }

  /** Accounts for memory; a negative amount frees it. */
  void allocate(long amountBytes) {
    bytes += amountBytes;
    if (bytes > MAX_BYTES) {
      throw new ExhaustedException(task + " reached its limit of " + MAX_BYTES / 1_000_000 + " MB");
    }
  }
}
