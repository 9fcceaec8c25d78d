package dev.faultline.protocols.business.invariants;

import static dev.faultline.protocols.business.invariants.Reports.BILL;
import static dev.faultline.protocols.business.invariants.Reports.EVE;
import static dev.faultline.protocols.business.invariants.Reports.did;

import dev.faultline.protocols.business.BusinessFact.Recorded;
import dev.faultline.testkit.InvariantHarness;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

class RecordedFirstTest {
  private final InvariantHarness court =
      new InvariantHarness(WorkflowInvariants.recordedFirst("saga"));

  @Test
  @DisplayName("what is done for an order that nobody has a record of breaks the rule")
  void tooEarly() {
    court.sees("n1", new Recorded(EVE)).sees("n2", did(1, BILL, "open"));
    court.finds(
        "n2 executed the step open for T1.1 before that order was durably recorded",
        did(1, BILL, "open"));
  }

  @Test
  @DisplayName("the record comes first")
  void inTime() {
    court.sees("n1", new Recorded(BILL)).sees("n2", did(1, BILL, "open"));
    court.findsNothing();
  }
}
