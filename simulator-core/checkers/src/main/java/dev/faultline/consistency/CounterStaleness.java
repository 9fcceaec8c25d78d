package dev.faultline.consistency;

import dev.faultline.consistency.CounterHistory.Range;
import dev.faultline.consistency.CounterHistory.Reading;
import dev.faultline.values.BinarySearch;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Measures the lag of the reads of one counter, by lower bounds. */
final class CounterStaleness {
  private final Range range;
  private final List<Prefix> prefixes = new ArrayList<>();

  /** The increments that were acknowledged up to one of them. */
  private record Prefix(HistoryEvent last, long sum, long largest) {}

  CounterStaleness(CounterHistory counter) {
    range = counter.range(event -> true);
    long sum = 0;
    long largest = 0;
    for (CounterHistory.Entry entry : counter.acknowledged()) {
      sum += entry.amount();
      largest = Math.max(largest, entry.amount());
      prefixes.add(new Prefix(entry.event(), sum, largest));
    }
  }

  /** Returns a read's lag; empty if the counter has decrements, or the value is out of range. */
  Optional<ReadStaleness> lagOf(Reading read) {
    if (range.min() < 0 || !range.contains(read.value())) {
      return Optional.empty();
    }
    long invoked = read.event().invoked();
    int before = BinarySearch.countWhile(prefixes, each -> each.last().completed() < invoked);
    while (before < prefixes.size()
        && prefixes.get(before).last().precedesInSession(read.event())) {
      before++;
    }
    int included = BinarySearch.countWhile(prefixes, each -> each.sum() <= read.value());
    if (included >= before) {
      return Optional.of(ReadStaleness.NONE);
    }
    Prefix expected = prefixes.get(before - 1);
    return Optional.of(
        new ReadStaleness(
            Math.ceilDiv(expected.sum() - read.value(), expected.largest()),
            invoked - prefixes.get(included).last().completed()));
  }
}
