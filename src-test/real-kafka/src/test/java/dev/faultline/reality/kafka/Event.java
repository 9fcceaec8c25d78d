package dev.faultline.reality.kafka;

import java.util.Collection;
import java.util.stream.IntStream;
import java.util.stream.LongStream;

/** A numbered record was acknowledged or processed, at a time of {@link System#nanoTime}. */
record Event(int number, long nanos) {
  static Event now(int number) {
    return new Event(number, System.nanoTime());
  }

  /** The longest interval between consecutive events that ends after the given time. */
  static double longestGapSeconds(Collection<Event> events, long afterNanos) {
    return longestGapSeconds(events.stream().mapToLong(Event::nanos), afterNanos);
  }

  static double longestGapSeconds(LongStream nanos, long afterNanos) {
    long[] times = nanos.sorted().toArray();
    return IntStream.range(1, times.length)
        .filter(i -> times[i] > afterNanos)
        .mapToDouble(i -> (times[i] - times[i - 1]) / 1e9)
        .max()
        .orElseThrow();
  }
}
