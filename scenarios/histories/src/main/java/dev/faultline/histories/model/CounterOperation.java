package dev.faultline.histories.model;

/** The operations of a counter. */
public sealed interface CounterOperation {
  /** Adds a number, which may be negative, and returns {@link Done}. */
  record Add(long delta) implements CounterOperation {}

  /** Returns the {@link Count}. */
  record Read() implements CounterOperation {}

  /** The result of a read. */
  record Count(long value) {}
}
