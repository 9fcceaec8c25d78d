package dev.faultline.protocols.transactions.commitment;

import dev.faultline.node.Context;
import dev.faultline.protocols.transactions.commitment.CommitmentFact.DoubtLevel;
import dev.faultline.protocols.transactions.commitment.CommitmentFact.LockLevel;

/** Reports a participant's gauges for in-doubt transactions and locked keys. */
public final class LevelsTold {
  private final Context<?> context;

  /**
   * The last reported number of in-doubt transactions. It starts at -1, so that each incarnation
   * reports its initial value.
   */
  private long inDoubt = -1;

  private long locks = -1;

  public LevelsTold(Context<?> context) {
    this.context = context;
  }

  /** Reports the gauges that have changed. */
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
