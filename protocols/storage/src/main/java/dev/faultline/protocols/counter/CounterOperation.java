package dev.faultline.protocols.counter;

import dev.faultline.service.Key;
import dev.faultline.values.About;

/** The operations of the service {@code counters}. Each counter starts at 0. */
public sealed interface CounterOperation {
  String counter();

  /** Returns the amount that the operation adds to the counter. */
  default long delta() {
    return switch (this) {
      case Increment increment -> 1;
      case Decrement decrement -> -1;
      case Count count -> 0;
    };
  }

  @About("Increments a counter, and returns its new value.")
  record Increment(@Key @About("its name, any text") String counter) implements CounterOperation {}

  @About("Decrements a counter, and returns its new value.")
  record Decrement(@Key @About("its name, any text") String counter) implements CounterOperation {}

  @About("Reads a counter.")
  record Count(@Key @About("its name, any text") String counter) implements CounterOperation {}
}
