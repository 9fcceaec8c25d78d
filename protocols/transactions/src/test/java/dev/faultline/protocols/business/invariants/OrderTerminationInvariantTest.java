package dev.faultline.protocols.business.invariants;

import static dev.faultline.protocols.business.invariants.Reports.BILL;
import static dev.faultline.protocols.business.invariants.Reports.EVE;

import dev.faultline.protocols.business.BusinessFact.Ended;
import dev.faultline.protocols.business.BusinessFact.Recorded;
import dev.faultline.protocols.business.BusinessFact.Resumed;
import dev.faultline.protocols.business.BusinessFact.SetAside;
import dev.faultline.testkit.InvariantHarness;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

class OrderTerminationInvariantTest {
  private final OrderTerminationInvariant invariant = new OrderTerminationInvariant("saga");
  private final InvariantHarness court = new InvariantHarness(invariant);

  @Test
  @DisplayName("an order that nobody sees to any more breaks the rule")
  void forgotten() {
    court.sees("n1", new Recorded(EVE), new Ended(EVE, true), new Recorded(BILL));
    invariant.atRest(court);
    court.finds("n1 recorded order T1.1, but that order never finished", new Recorded(BILL));
  }

  @Test
  @DisplayName("so does one that was resumed and did not go on")
  void resumed() {
    court.sees("n1", new Recorded(BILL), new SetAside(BILL, "charge"), new Resumed(BILL));
    invariant.atRest(court);
    court.finds("n1 resumed T1.1, but that order never finished", new Resumed(BILL));
  }

  @Test
  @DisplayName("one that is set aside is named, and one that ended may be recorded once more")
  void seenTo() {
    court.sees("n1", new Recorded(BILL), new SetAside(BILL, "charge"));
    court.sees("n1", new Recorded(EVE), new Ended(EVE, false), new Recorded(EVE));
    invariant.atRest(court);
    court.findsNothing();
  }
}
