package dev.faultline.protocols.tcc.invariants;

import dev.faultline.protocols.business.BusinessFact.Recorded;
import dev.faultline.protocols.tcc.TccFact.Confirmed;
import dev.faultline.protocols.transactions.commitment.Txid;
import dev.faultline.testkit.InvariantHarness;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

class ConfirmsWhatWasRecordedTest {
  private static final Txid ID = new Txid(1, 1);
  private static final Confirmed CONFIRMED = new Confirmed(ID, "charge");

  private final InvariantHarness court =
      new InvariantHarness(TccInvariants.confirmsWhatWasRecorded("try-confirm-cancel"));

  @Test
  @DisplayName("a service that confirms before the decision is safe breaks the rule")
  void confirmedEarly() {
    court
        .sees("n1", new Recorded(new Txid(1, 2)))
        .sees("n3", CONFIRMED)
        .sees("n1", new Recorded(ID));
    court.finds("n3 confirmed charge for T1.1 before the decision was durable", CONFIRMED);
  }

  @Test
  @DisplayName("one that confirms afterwards does not")
  void confirmedInTime() {
    court.sees("n1", new Recorded(ID)).sees("n3", CONFIRMED);
    court.findsNothing();
  }
}
