package dev.faultline.metrics;

import dev.faultline.history.BusinessOutcome;
import dev.faultline.history.LedgerEntry;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;

/** Counts operations in each time window of a chart. */
final class WindowedOperationCounter {
  private final Windows windows;
  private final long until;
  private final long[] due;
  private final long[] succeeded;
  private final long[] completed;
  private final List<Map<BusinessOutcome, Long>> business = new ArrayList<>();

  /** Creates a counter for entries scheduled before {@code until}, in virtual nanoseconds. */
  WindowedOperationCounter(Windows windows, long until) {
    this.windows = windows;
    this.until = until;
    this.due = new long[windows.count()];
    this.succeeded = new long[windows.count()];
    this.completed = new long[windows.count()];
    for (int i = 0; i < windows.count(); i++) {
      business.add(new EnumMap<>(BusinessOutcome.class));
    }
  }

  /** Adds an entry and returns the window in which it was scheduled. */
  int add(LedgerEntry entry) {
    int window = windows.indexOf(entry.operation().intended());
    due[window] += entry.counted() ? 1 : 0;
    if (entry.succeeded()) {
      succeeded[window]++;
      if (entry.operation().completed() < until) {
        completed[windows.indexOf(entry.operation().completed())]++;
      }
    }
    Optional<BusinessOutcome> outcome = entry.businessOutcome();
    if (outcome.isPresent()) {
      business.get(window).merge(outcome.get(), 1L, Long::sum);
    }
    return window;
  }

  List<Availability.Counts> counts() {
    return IntStream.range(0, windows.count())
        .mapToObj(i -> new Availability.Counts(due[i], succeeded[i], completed[i]))
        .toList();
  }

  List<Map<BusinessOutcome, Long>> business() {
    return business.stream().map(Collections::unmodifiableMap).toList();
  }
}
