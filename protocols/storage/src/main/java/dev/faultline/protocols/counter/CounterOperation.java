package dev.faultline.protocols.counter;

import dev.faultline.service.Key;
import dev.faultline.values.About;

/** What clients ask of counters. Each begins at 0. */
public sealed interface CounterOperation {
  String counter();

  /** What it adds. */
  default long delta() {
    return switch (this) {
      case Increment increment -> 1;
      case Decrement decrement -> -1;
      case Count count -> 0;
    };
  }

  @About("Adds one to a counter; the answer is its new value.")
  record Increment(@Key @About("its name, any text") String counter) implements CounterOperation {}

  @About("Takes one from a counter; the answer is its new value.")
  record Decrement(@Key @About("its name, any text") String counter) implements CounterOperation {}

  @About("Reads a counter.")
  record Count(@Key @About("its name, any text") String counter) implements CounterOperation {}
}
