package dev.faultline.schedule;

import java.util.List;
import java.util.OptionalLong;

/**
 * The random values and clock readings that the handler of a step sees.
 *
 * @param choices the results of its first draws among few values, each counted from 0
 * @param random selects the generator of its other draws
 * @param clock what its monotonic clock is set to, in nanoseconds
 * @param wallClock what its wall clock is set to, in nanoseconds since 1970
 */
public record HandlerInputs(
    List<Integer> choices, long random, OptionalLong clock, OptionalLong wallClock) {
  public static final HandlerInputs NONE = new HandlerInputs(List.of(), 0);

  public HandlerInputs {
    choices = List.copyOf(choices);
  }

  /** Creates inputs that leave the clocks alone. */
  public HandlerInputs(List<Integer> choices, long random) {
    this(choices, random, OptionalLong.empty(), OptionalLong.empty());
  }
}
