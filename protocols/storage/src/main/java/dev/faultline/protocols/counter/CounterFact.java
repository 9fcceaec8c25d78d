package dev.faultline.protocols.counter;

import dev.faultline.trace.Fact;

/** What servers of counters and their clients report. */
public sealed interface CounterFact extends Fact {
  /** A client asked for a change, which may take effect from now on. */
  record ChangeAsked(String counter, long delta) implements CounterFact {
    @Override
    public String inWords() {
      return "asked to " + (delta > 0 ? "raise " : "lower ") + counter;
    }
  }

  /** A client was told that its change took effect. */
  record ChangeConfirmed(String counter, long delta, long value) implements CounterFact {
    @Override
    public String inWords() {
      return "was told that it had "
          + (delta > 0 ? "raised " : "lowered ")
          + counter
          + " to "
          + value;
    }
  }

  /** A life of a server begins; all its counters are 0 until it says otherwise. */
  record CountersEmpty() implements CounterFact {
    @Override
    public String inWords() {
      return "started";
    }
  }

  /** A server's value of a counter has changed. */
  record CounterIs(String counter, long value) implements CounterFact {
    @Override
    public String inWords() {
      return "had " + counter + " = " + value;
    }
  }

  /**
   * @deprecated Servers report {@link dev.faultline.protocols.kit.FoundDamage} instead.
   */
  @Deprecated
  record FoundDamage(long position) implements CounterFact {}
}
