package dev.faultline.protocols.counter;

import dev.faultline.trace.Fact;

/** The facts that counter servers and their clients report. */
public sealed interface CounterFact extends Fact {
  /** A client requested a change, which may take effect from now on. */
  record ChangeAsked(String counter, long delta) implements CounterFact {
    @Override
    public String describe() {
      return "asked to " + (delta > 0 ? "raise " : "lower ") + counter;
    }
  }

  /** A client received the acknowledgement of its change. */
  record ChangeConfirmed(String counter, long delta, long value) implements CounterFact {
    @Override
    public String describe() {
      return "was told that it had "
          + (delta > 0 ? "raised " : "lowered ")
          + counter
          + " to "
          + value;
    }
  }

  /** A server started; each of its counters is 0 until it reports another value. */
  record CountersEmpty() implements CounterFact {
    @Override
    public String describe() {
      return "started";
    }
  }

  /** A server's value of a counter has changed. */
  record CounterIs(String counter, long value) implements CounterFact {
    @Override
    public String describe() {
      return "had " + counter + " = " + value;
    }
  }
}
