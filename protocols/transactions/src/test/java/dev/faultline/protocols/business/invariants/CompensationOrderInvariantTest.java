package dev.faultline.protocols.business.invariants;

import static dev.faultline.protocols.business.invariants.Reports.BILL;
import static dev.faultline.protocols.business.invariants.Reports.PLAN;
import static dev.faultline.protocols.business.invariants.Reports.did;
import static dev.faultline.protocols.business.invariants.Reports.refused;
import static dev.faultline.protocols.business.invariants.Reports.undid;

import dev.faultline.testkit.InvariantHarness;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

class CompensationOrderInvariantTest {
  private final InvariantHarness court =
      new InvariantHarness(
          new CompensationOrderInvariant("saga", PLAN, new LatestStepStateIndex()));

  @Test
  @DisplayName("a step that is undone before a later one breaks the rule")
  void tooEarly() {
    court.sees("n2", did(1, BILL, "open")).sees("n4", did(1, BILL, "reserve"));
    court.sees("n2", undid(2, BILL, "open"));
    court.finds(
        "n2 compensated open for T1.1 out of order, before n4 compensated reserve",
        did(1, BILL, "reserve"),
        undid(2, BILL, "open"));
  }

  @Test
  @DisplayName("from the end, it is right; what was refused needs no undoing")
  void fromTheEnd() {
    court.sees("n2", did(1, BILL, "open")).sees("n3", did(1, BILL, "charge"));
    court.sees("n4", refused(1, BILL, "reserve")).sees("n3", undid(2, BILL, "charge"));
    court.sees("n2", undid(2, BILL, "open"));
    court.findsNothing();
  }

  @Test
  @DisplayName("what nobody can undo holds up nothing")
  void withoutUndo() {
    court.sees("n5", did(1, BILL, "ship")).sees("n4", undid(1, BILL, "reserve"));
    court.findsNothing();
  }
}
