package dev.faultline.protocols.timedlock;

import dev.faultline.protocols.exclusion.Tenure;
import dev.faultline.trace.Fact;

/** What lock servers report. */
public sealed interface TimedLockFact extends Fact {
  /** It keeps a lock for an owner from now on. */
  record LockTaken(String lock, Tenure owner) implements TimedLockFact {
    @Override
    public String inWords() {
      return "gave " + lock + " to " + owner;
    }
  }

  /** It found that a lock had run out, by its clock. */
  record LockRanOut(String lock, Tenure owner) implements TimedLockFact {
    @Override
    public String inWords() {
      return "found that " + lock + " of " + owner + " had run out";
    }
  }

  /** It removed a lock at somebody's request. */
  record LockRemoved(String lock, Tenure owner, Tenure by) implements TimedLockFact {
    @Override
    public String inWords() {
      return owner.equals(by)
          ? "released " + lock + " of " + owner
          : "removed " + lock + " of " + owner + " when " + by + " released";
    }
  }

  /**
   * @deprecated Servers report {@link dev.faultline.protocols.kit.FoundDamage} instead.
   */
  @Deprecated
  record FoundDamage(long position) implements TimedLockFact {}
}
