package dev.faultline.history;

import java.util.Arrays;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Counts operations by how they ended: by {@link OperationClass} (succeeded, timed out, …) and by
 * {@link BusinessOutcome}.
 */
@SuppressWarnings("EnumOrdinal") // Every operation of a run passes here; an EnumMap would box.
public final class ClassCounts {
  private final long[] byClass = new long[OperationClass.values().length];
  private final long[] byOutcome = new long[BusinessOutcome.values().length];
  private final long[] countedByClass = new long[byClass.length];

  public void add(LedgerEntry entry) {
    byClass[entry.type().ordinal()]++;
    countedByClass[entry.type().ordinal()] += entry.counted() ? 1 : 0;
    Optional<BusinessOutcome> outcome = entry.businessOutcome();
    if (outcome.isPresent()) {
      byOutcome[outcome.get().ordinal()]++;
    }
  }

  /** Returns the number of operations that ended in this way, for example timed out. */
  public long of(OperationClass type) {
    return byClass[type.ordinal()];
  }

  /** Returns the number of business transactions, such as orders, that ended with this outcome. */
  public long of(BusinessOutcome outcome) {
    return byOutcome[outcome.ordinal()];
  }

  /** Returns the number of all operations, however they ended. */
  public long total() {
    return Arrays.stream(byClass).sum();
  }

  /** Returns the number of operations in the denominator of availability. */
  public long counted() {
    return Arrays.stream(countedByClass).sum();
  }

  /** Returns how many operations in the denominator of availability ended in this way. */
  public long counted(OperationClass type) {
    return countedByClass[type.ordinal()];
  }

  /** Whether any operation has a business outcome. */
  public boolean hasBusinessOutcomes() {
    return Arrays.stream(byOutcome).anyMatch(count -> count > 0);
  }

  @Override
  public boolean equals(@Nullable Object other) {
    return other instanceof ClassCounts that
        && Arrays.equals(countedByClass, that.countedByClass)
        && Arrays.equals(byClass, that.byClass)
        && Arrays.equals(byOutcome, that.byOutcome);
  }

  @Override
  public int hashCode() {
    return Arrays.hashCode(byClass);
  }

  @Override
  public String toString() {
    return Arrays.toString(byClass) + " " + Arrays.toString(byOutcome);
  }
}
