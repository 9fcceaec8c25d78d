package dev.faultline.protocols.transactions.commitment;

import dev.faultline.node.Context;
import dev.faultline.protocols.transactions.commitment.CommitmentFact.DoubtLevel;
import dev.faultline.protocols.transactions.commitment.CommitmentFact.LockLevel;

/** Reports a participant's gauges for in-doubt transactions and locked keys. */
public final class ParticipantGauges {
  private final Context<?> context;

  /** The last reported value; -1 at first, so that each incarnation reports its initial value. */
  private long inDoubt = -1;

  private long locks = -1;

  public ParticipantGauges(Context<?> context) {
    this.context = context;
  }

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
