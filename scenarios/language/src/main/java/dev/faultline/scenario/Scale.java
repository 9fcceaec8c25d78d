package dev.faultline.scenario;

import dev.faultline.values.Drift;
import dev.faultline.values.Rate;
import dev.faultline.values.Share;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.DoubleFunction;
import java.util.function.ToDoubleFunction;

/**
 * A numeric scale: converts values of a type to and from numbers, so that ranges can be sampled.
 *
 * @param type the type of the values
 * @param sizes converts a value to a number, preserving order
 * @param values converts a number to a value, rounding down
 */
public record Scale<T>(Class<T> type, ToDoubleFunction<T> sizes, DoubleFunction<T> values) {
  private static final List<Scale<?>> ALL =
      List.of(
          new Scale<>(Integer.class, Integer::doubleValue, size -> (int) Math.floor(size)),
          new Scale<>(Long.class, Long::doubleValue, size -> (long) Math.floor(size)),
          new Scale<>(Double.class, Double::doubleValue, Double::valueOf),
          new Scale<>(
              Duration.class, Duration::toNanos, size -> Duration.ofNanos((long) Math.floor(size))),
          new Scale<>(Share.class, Share::value, Share::new),
          new Scale<>(Rate.class, Rate::perSecond, Rate::new),
          new Scale<>(
              Drift.class, Drift::partsPerBillion, size -> new Drift((long) Math.floor(size))));

  /** Returns the scale of a type; empty if the type is not numeric. */
  @SuppressWarnings("unchecked") // The filter selects the scale of exactly this type.
  public static <T> Optional<Scale<T>> of(Class<T> type) {
    return ALL.stream()
        .filter(scale -> scale.type == type)
        .map(scale -> (Scale<T>) scale)
        .findFirst();
  }

  /**
   * Returns the scale of a value's type.
   *
   * @throws IllegalArgumentException when the type is not numeric
   */
  @SuppressWarnings("unchecked") // The class of a T is a Class<T> here.
  public static <T> Scale<T> of(T value) {
    return of((Class<T>) value.getClass())
        .orElseThrow(() ->
            new IllegalArgumentException(
                "values of the type " + value.getClass().getSimpleName() + " cannot form a range"));
  }

  public double size(T value) {
    return sizes.applyAsDouble(value);
  }

  public T value(double size) {
    return values.apply(size);
  }
}
