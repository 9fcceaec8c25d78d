package dev.faultline.protocols.exclusion;

import dev.faultline.trace.Fact;
import dev.faultline.trace.Level;

/** What resources and holders report. */
public sealed interface ExclusionFact extends Fact {
  /** A client takes itself for the holder of a lock. */
  record Locked(String lock, Tenure tenure) implements ExclusionFact {
    @Override
    public String inWords() {
      return "got the lock " + lock;
    }
  }

  /** A resource told a holder its number. */
  record ValueRead(String lock, Tenure tenure, long value) implements ExclusionFact {
    @Override
    public String inWords() {
      return "let " + tenure.session().client() + " read " + lock + " = " + value;
    }
  }

  /** A resource has a holder's number on its disk. */
  record ValueStored(String lock, Tenure tenure, long value) implements ExclusionFact {
    @Override
    public String inWords() {
      return "let " + tenure.session().client() + " write " + lock + " = " + value;
    }
  }

  /** A resource refused a holder, having seen a greater token. */
  record HolderFenced(String lock, Tenure tenure, long token, long greatest)
      implements ExclusionFact {
    @Override
    public String inWords() {
      return "refused "
          + tenure.session().client()
          + " with token "
          + token
          + " at "
          + lock
          + ", having seen "
          + greatest;
    }
  }

  /** The disk lost a record that it had synced; the resource takes no further part. */
  record FoundDamage(long position) implements ExclusionFact {}

  /** 1 while a client takes itself for a holder. */
  record Holding(long value) implements ExclusionFact, Level {
    @Override
    public String level() {
      return "holders";
    }
  }

  /** 1 while a client waits for a lock. */
  record Queueing(long value) implements ExclusionFact, Level {
    @Override
    public String level() {
      return "waiters";
    }
  }
}
