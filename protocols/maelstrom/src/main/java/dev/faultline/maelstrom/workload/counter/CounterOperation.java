package dev.faultline.maelstrom.workload.counter;

import dev.faultline.values.About;
import dev.faultline.values.Require;

/** The operations of a counter. */
public sealed interface CounterOperation {
  /** Keeps the sum of any history within 64 bits. */
  long MAX_DELTA = 1_000_000_000;

  /** An operation that changes the counter. */
  sealed interface Update extends CounterOperation {
    long delta();
  }

  @About("Adds a number to the counter.")
  record Add(@About("the number, which may be negative") long delta) implements Update {
    public Add {
      Require.between("delta", delta, -MAX_DELTA, MAX_DELTA);
    }
  }

  @About("Adds a number to the counter.")
  record Increment(@About("the number, which is not negative") long delta) implements Update {
    public Increment {
      Require.between("delta", delta, 0, MAX_DELTA);
    }
  }

  @About("Reads the counter.")
  record Read() implements CounterOperation {}
}
