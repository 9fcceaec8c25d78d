package dev.faultline.protocols.exclusion;

import dev.faultline.trace.Fact;
import dev.faultline.trace.Level;

/** The facts that resources and lock holders report. */
public sealed interface ExclusionFact extends Fact {
  /** A client believes that it holds a lock. */
  record Locked(String lock, Tenure tenure) implements ExclusionFact {
    @Override
    public String describe() {
      return "got the lock " + lock;
    }
  }

  /** A resource served a holder's read. */
  record ValueRead(String lock, Tenure tenure, long value) implements ExclusionFact {
    @Override
    public String describe() {
      return "let " + tenure.session().client() + " read " + lock + " = " + value;
    }
  }

  /** A resource persisted a holder's write. */
  record ValueStored(String lock, Tenure tenure, long value) implements ExclusionFact {
    @Override
    public String describe() {
      return "let " + tenure.session().client() + " write " + lock + " = " + value;
    }
  }

  /** A resource rejected a holder because it has seen a higher fencing token. */
  record HolderFenced(String lock, Tenure tenure, long token, long greatest)
      implements ExclusionFact {
    @Override
    public String describe() {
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

  /** The resource's disk lost a synced record, so the resource has stopped serving requests. */
  record FoundDamage(long position) implements ExclusionFact {}

  /** A gauge: 1 while a client believes that it holds a lock. */
  record Holding(long value) implements ExclusionFact, Level {
    @Override
    public String level() {
      return "holders";
    }
  }

  /** A gauge: 1 while a client waits for a lock. */
  record Queueing(long value) implements ExclusionFact, Level {
    @Override
    public String level() {
      return "waiters";
    }
  }
}
