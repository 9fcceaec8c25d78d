package dev.faultline.protocols.timedlock;

import dev.faultline.protocols.exclusion.Tenure;
import dev.faultline.trace.Fact;

/** The facts that lock servers report. */
public sealed interface TimedLockFact extends Fact {
  /** The server granted a lock to an owner. */
  record LockTaken(String lock, Tenure owner) implements TimedLockFact {
    @Override
    public String describe() {
      return "gave " + lock + " to " + owner;
    }
  }

  /** The server found that a lock had expired, by its own clock. */
  record LockRanOut(String lock, Tenure owner) implements TimedLockFact {
    @Override
    public String describe() {
      return "found that " + lock + " of " + owner + " had run out";
    }
  }

  /** The server removed a lock on a release request. */
  record LockRemoved(String lock, Tenure owner, Tenure by) implements TimedLockFact {
    @Override
    public String describe() {
      return owner.equals(by)
          ? "released " + lock + " of " + owner
          : "removed " + lock + " of " + owner + " when " + by + " released";
    }
  }
}
