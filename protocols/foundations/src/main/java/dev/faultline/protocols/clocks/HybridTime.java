package dev.faultline.protocols.clocks;

import java.time.Instant;
import java.time.temporal.ChronoUnit;

/**
 * A timestamp of a hybrid logical clock: (l, c) in the paper, ordered lexicographically.
 *
 * @param micros the highest wall-clock reading known, in microseconds since the Unix epoch
 * @param counter orders the events that share that reading
 */
public record HybridTime(long micros, long counter) implements Comparable<HybridTime> {
  /** Lower than the timestamp of any event. */
  public static final HybridTime INITIAL = new HybridTime(Long.MIN_VALUE, 0);

  @Override
  public int compareTo(HybridTime other) {
    return micros == other.micros
        ? Long.compare(counter, other.counter)
        : Long.compare(micros, other.micros);
  }

  /** Converts a wall-clock reading for display. */
  public static Instant instant(long micros) {
    return Instant.EPOCH.plus(micros, ChronoUnit.MICROS);
  }

  @Override
  public String toString() {
    return equals(INITIAL) ? "(none)" : "(" + instant(micros) + ", " + counter + ")";
  }
}
