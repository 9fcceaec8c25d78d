package dev.faultline.histories;

import java.util.Arrays;
import java.util.Comparator;
import java.util.OptionalLong;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** The values of a field that orders the events, as the lines of a file do: time or index. */
final class OrderingField {
  private static final int NONE = -1;

  private final String name;
  private long[] values = new long[16];

  /** What follows the decimal point of each value; null while all are integers. */
  private double @Nullable [] fractions;

  private int count;
  private int latestInvocation = NONE;
  private int latestCompletion = NONE;
  private OptionalLong missing = OptionalLong.empty();
  private OptionalLong contradiction = OptionalLong.empty();
  private OptionalLong tie = OptionalLong.empty();

  OrderingField(String name) {
    this.name = name;
  }

  String name() {
    return name;
  }

  /** Adds the next event of the file. Elle's generated histories write -1 for no time. */
  void add(Event event, long line) {
    if (!(event.fields().get(name) instanceof Number value && value.doubleValue() >= 0)) {
      missing = first(missing, line);
      return;
    }
    int position = store(value);
    if (event.type() == Event.Type.INVOKE) {
      int order = compare(position, latestCompletion);
      contradiction = order < 0 ? first(contradiction, line) : contradiction;
      tie = order == 0 ? first(tie, line) : tie;
      latestInvocation = later(position, latestInvocation);
    } else {
      int order = compare(position, latestInvocation);
      contradiction = order < 0 ? first(contradiction, line) : contradiction;
      latestCompletion = later(position, latestCompletion);
    }
  }

  private static OptionalLong first(OptionalLong earlier, long line) {
    return earlier.isPresent() ? earlier : OptionalLong.of(line);
  }

  private int store(Number value) {
    if (count == values.length) {
      values = Arrays.copyOf(values, 2 * count);
    }
    values[count] = value.longValue();
    if (fractions != null || !(value instanceof Long)) {
      if (fractions == null || fractions.length < values.length) {
        fractions = Arrays.copyOf(fractions == null ? new double[0] : fractions, values.length);
      }
      fractions[count] = value instanceof Long ? 0 : value.doubleValue() - values[count];
    }
    return count++;
  }

  private int later(int position, int other) {
    return compare(position, other) > 0 ? position : other;
  }

  private int compare(int position, int other) {
    if (other == NONE) {
      return 1;
    }
    int order = Long.compare(values[position], values[other]);
    return order != 0 || fractions == null
        ? order
        : Double.compare(fractions[position], fractions[other]);
  }

  /** Returns the first line of an event without the field. */
  OptionalLong missing() {
    return missing;
  }

  /** Returns the first line at which the field and the file disagree on what precedes what. */
  OptionalLong contradiction() {
    return contradiction;
  }

  /** Returns the first line of an invocation with the value of the completion before it. */
  OptionalLong tie() {
    return tie;
  }

  /** Returns whether every event has an integer. */
  boolean isIntegral() {
    return missing.isEmpty() && fractions == null && count > 0;
  }

  /** Returns the values by position if they are integers, and otherwise their ranks. */
  long[] values() {
    if (fractions == null) {
      return Arrays.copyOf(values, count);
    }
    Comparator<Integer> byValue = this::compare;
    Integer[] sorted = IntStream.range(0, count).boxed().sorted(byValue).toArray(Integer[]::new);
    long[] ranks = new long[count];
    for (int i = 1; i < count; i++) {
      ranks[sorted[i]] = compare(sorted[i], sorted[i - 1]) == 0 ? ranks[sorted[i - 1]] : i;
    }
    return ranks;
  }
}
