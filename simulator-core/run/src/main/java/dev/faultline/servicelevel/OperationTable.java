package dev.faultline.servicelevel;

import dev.faultline.service.Service;
import dev.faultline.servicelevel.OperationDictionary.Loss;
import dev.faultline.values.BinarySearch;
import java.util.BitSet;
import java.util.Optional;
import java.util.function.IntPredicate;

/** The rows of an {@link OperationLog}, in order of their scheduled time. */
final class OperationTable {
  /** The time of an event that did not happen. */
  static final long NEVER = Long.MAX_VALUE;

  private final OperationDictionary dictionary;
  private final long[] scheduled;
  private final long[] started;
  private final long[] ended;
  private final int[] attributes;
  private final short[] outcomes;
  private final double successWeight;
  private final double lossWeight;
  private final long censoredFrom;

  /** For each row, and for the end, how many earlier rows were lost. */
  private final int[] lostBefore;

  private final BitSet unsent = new BitSet();
  private long firstSuccess = NEVER;
  private long lastSuccess;
  private long longestLatency;

  OperationTable(
      OperationDictionary dictionary,
      long[] scheduled,
      long[] started,
      long[] ended,
      int[] attributes,
      short[] outcomes,
      double successWeight,
      double lossWeight,
      long censoredFrom) {
    this.dictionary = dictionary;
    this.scheduled = scheduled;
    this.started = started;
    this.ended = ended;
    this.attributes = attributes;
    this.outcomes = outcomes;
    this.successWeight = successWeight;
    this.lossWeight = lossWeight;
    this.censoredFrom = censoredFrom;
    this.lostBefore = new int[size() + 1];
    for (int row = 0; row < size(); row++) {
      lostBefore[row + 1] = lostBefore[row] + (isLost(row) ? 1 : 0);
      unsent.set(row, !wasSent(row));
      longestLatency = Math.max(longestLatency, latency(row));
      if (!isLost(row)) {
        firstSuccess = Math.min(firstSuccess, ended[row]);
        lastSuccess = Math.max(lastSuccess, ended[row]);
      }
    }
  }

  OperationDictionary dictionary() {
    return dictionary;
  }

  int size() {
    return scheduled.length;
  }

  long scheduled(int row) {
    return scheduled[row];
  }

  long started(int row) {
    return started[row];
  }

  long ended(int row) {
    return ended[row];
  }

  /** Returns the time that the user waited. */
  long latency(int row) {
    return ended[row] - scheduled[row];
  }

  /** Returns the latency without the wait for a busy client, which says nothing of the system. */
  long responseTime(int row) {
    return ended[row] - started[row];
  }

  int attributes(int row) {
    return attributes[row];
  }

  String clientRegion(int row) {
    return dictionary.attributes().get(attributes[row]).client().region();
  }

  /** Returns whether an operation is of the kind with this name; without a name, any is. */
  boolean isOfKind(int row, Optional<String> name) {
    return name.isEmpty()
        || name.equals(
            dictionary
                .kindOf(dictionary.attributes().get(attributes[row]))
                .map(Service.Kind::name));
  }

  /** Returns whether an operation is known to change nothing. */
  boolean readsOnly(int row) {
    return dictionary
        .kindOf(dictionary.attributes().get(attributes[row]))
        .filter(Service.Kind::readsOnly)
        .isPresent();
  }

  boolean isLost(int row) {
    return outcomes[row] != OperationDictionary.SUCCESS;
  }

  /** Returns how a lost operation ended. */
  Loss loss(int row) {
    return dictionary.loss(outcomes[row]);
  }

  boolean wasSent(int row) {
    return !isLost(row) || loss(row).wasSent();
  }

  /** Returns whether the end of the load or of the run ended an operation. */
  boolean wasCutOff(int row) {
    return isLost(row) && loss(row).wasCutOff();
  }

  /** Returns whether an operation that was scheduled in a period was never sent. */
  boolean hasUnsent(long from, long to) {
    int row = unsent.nextSetBit(rowAt(from));
    return row >= 0 && scheduled[row] < to;
  }

  /** Returns how many operations a row stands for: 1 unless the log is a sample. */
  double weight(int row) {
    return isLost(row) ? lossWeight : successWeight;
  }

  double successWeight() {
    return successWeight;
  }

  boolean isSample() {
    return successWeight != 1 || lossWeight != 1;
  }

  /** Returns the first row that was scheduled at or after a time, or else the size. */
  int rowAt(long time) {
    return BinarySearch.countWhile(size(), row -> scheduled[row] < time);
  }

  /** Returns the first row that may still have been open at a time. */
  int firstOpenAt(long time) {
    return rowAt(time - longestLatency);
  }

  long succeeded(long from, long to) {
    int first = rowAt(from);
    int end = Math.max(first, rowAt(to));
    return Math.round(successWeight * (end - first - (lostBefore[end] - lostBefore[first])));
  }

  long lost(long from, long to) {
    return Math.round(lossWeight * Math.max(0, lostBefore[rowAt(to)] - lostBefore[rowAt(from)]));
  }

  /** Counts the operations scheduled in {@code [from, to)} whose rows pass a test. */
  long count(long from, long to, IntPredicate test) {
    double count = 0;
    for (int row = rowAt(from); row < size() && scheduled[row] < to; row++) {
      count += test.test(row) ? weight(row) : 0;
    }
    return Math.round(count);
  }

  /** Counts the losses of a period that another run has too. Only a unique time identifies one. */
  long lostInBoth(OperationTable other, long from, long to) {
    return count(
        from,
        to,
        row ->
            isLost(row)
                && rowAt(scheduled[row] + 1) - rowAt(scheduled[row]) == 1
                && other.lost(scheduled[row], scheduled[row] + 1) > 0);
  }

  /** Counts the selected losses that were scheduled from {@code since} on and open at a time. */
  long lostWhileOpenAt(long since, long time, IntPredicate selected) {
    return count(
        Math.max(since, time - longestLatency),
        time,
        selected.and(row -> isLost(row) && ended[row] >= time));
  }

  /** Returns from when on operations are missing, because they were in progress at the end. */
  long censoredFrom() {
    return censoredFrom;
  }

  /** Returns when the first operation succeeded, or {@link #NEVER}. */
  long firstSuccess() {
    return firstSuccess;
  }

  /** Returns when the last operation succeeded, or 0. */
  long lastSuccess() {
    return lastSuccess;
  }
}
