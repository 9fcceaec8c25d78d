package dev.faultline.consistency;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** The increments and reads of one counter, in the order of invocation. */
final class CounterHistory {
  final Object name;
  final List<Entry> increments = new ArrayList<>();
  final List<Reading> reads = new ArrayList<>();

  /** An increment. */
  record Entry(HistoryEvent event, long amount) {}

  /**
   * A read.
   *
   * @param value relative to the initial value
   * @param ownSum the sum of the session's earlier increments
   * @param lastOwn the last of those
   */
  record Reading(HistoryEvent event, long value, long ownSum, @Nullable HistoryEvent lastOwn) {}

  /** The least and the greatest sum of a subset of increments. */
  record Range(long min, long max) {
    static final Range ZERO = new Range(0, 0);

    static Range of(long amount) {
      return new Range(Math.min(0, amount), Math.max(0, amount));
    }

    Range plus(Range other) {
      return new Range(min + other.min, max + other.max);
    }

    Range without(Range part) {
      return new Range(min - part.min, max - part.max);
    }

    boolean contains(long value) {
      return min <= value && value <= max;
    }
  }

  CounterHistory(Object name, long initial, List<ReadWriteHistory.Step> steps) {
    this.name = name;
    Map<Integer, Long> sums = new HashMap<>();
    Map<Integer, HistoryEvent> latest = new HashMap<>();
    for (ReadWriteHistory.Step step : steps) {
      int session = step.event().session();
      if (step.access() instanceof Access.Increment increment && increment.amount() != 0) {
        increments.add(new Entry(step.event(), increment.amount()));
        sums.merge(session, increment.amount(), Long::sum);
        latest.put(session, step.event());
      } else if (step.access() instanceof Access.ReadCounter read && step.event().isOk()) {
        reads.add(
            new Reading(
                step.event(),
                read.value() - initial,
                sums.getOrDefault(session, 0L),
                latest.get(session)));
      }
    }
  }

  Range range(Predicate<HistoryEvent> selected) {
    return increments.stream()
        .filter(entry -> selected.test(entry.event()))
        .map(entry -> Range.of(entry.amount()))
        .reduce(Range.ZERO, Range::plus);
  }

  SubsetSums sums(Predicate<HistoryEvent> selected) {
    return new SubsetSums(
        increments.stream()
            .filter(each -> selected.test(each.event()))
            .map(Entry::amount)
            .toList());
  }

  boolean onlyGrows() {
    return increments.stream().allMatch(entry -> entry.amount() > 0);
  }

  /** Returns whether all amounts are 1 or -1, so that every value in a {@link Range} is a sum. */
  boolean hasUnitSteps() {
    return increments.stream().allMatch(entry -> entry.amount() == 1 || entry.amount() == -1);
  }

  /** Returns the acknowledged increments, by completion. */
  List<Entry> acknowledged() {
    return increments.stream()
        .filter(entry -> entry.event().isOk())
        .sorted(Comparator.comparing(Entry::event, HistoryEvent.BY_COMPLETION))
        .toList();
  }
}
