package dev.faultline.protocols.transactions.commitment;

import dev.faultline.node.Context;
import dev.faultline.protocols.transactions.commitment.CommitmentFact.DoubtLevel;
import dev.faultline.protocols.transactions.commitment.CommitmentFact.LockLevel;

/** Tells how many transactions a participant is in doubt about, and how many keys are locked. */
public final class LevelsTold {
  private final Context<?> context;

  /** A new life says what it begins with: an earlier one may have had more. */
  private long inDoubt = -1;

  private long locks = -1;

  public LevelsTold(Context<?> context) {
    this.context = context;
  }

  /** Reports what has changed. */
  public void tell(long inDoubtNow, long locksNow) {
    if (inDoubtNow != inDoubt) {
      inDoubt = inDoubtNow;
      context.report(new DoubtLevel(inDoubt));
    }
    if (locksNow != locks) {
      locks = locksNow;
      context.report(new LockLevel(locks));
    }
  }
}
