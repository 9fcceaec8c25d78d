package dev.faultline.scenario;

import java.util.List;

/** A value range: the values that may be drawn for a setting. A single value pins the setting. */
public sealed interface ValueRange<T> {
  /** Returns the range that contains only this value. */
  static <T> ValueRange<T> only(T value) {
    return new OneOf<>(List.of(value));
  }

  /** One of the listed values; a value that is listed twice is drawn twice as often. */
  record OneOf<T>(List<T> values) implements ValueRange<T> {
    public OneOf {
      values = List.copyOf(values);
      if (values.isEmpty()) {
        throw new IllegalArgumentException("oneOf: must list at least one value");
      }
    }
  }

  /**
   * A value between two inclusive bounds; small values are drawn more often.
   *
   * @param <T> a type that has a {@link Scale}
   */
  record Between<T>(T least, T most) implements ValueRange<T> {
    public Between {
      if (Scale.of(least).size(least) > Scale.of(most).size(most)) {
        throw new IllegalArgumentException("expected the smaller value first");
      }
    }
  }
}
