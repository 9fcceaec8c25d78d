package dev.faultline.protocols.business.invariants;

import static dev.faultline.protocols.business.invariants.Reports.BILL;
import static dev.faultline.protocols.business.invariants.Reports.EVE;
import static dev.faultline.protocols.business.invariants.Reports.PLAN;
import static dev.faultline.protocols.business.invariants.Reports.gaveBack;
import static dev.faultline.protocols.business.invariants.Reports.lacked;
import static dev.faultline.protocols.business.invariants.Reports.took;

import dev.faultline.protocols.business.BusinessFact.CarriedOut;
import dev.faultline.protocols.business.BusinessFact.Ended;
import dev.faultline.protocols.business.BusinessFact.Undone;
import dev.faultline.protocols.business.StepLedger.Shift;
import dev.faultline.protocols.transactions.commitment.Txid;
import dev.faultline.testkit.InvariantHarness;
import java.util.Optional;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

class NoDirtyReadRefusalInvariantTest {
  private final InvariantHarness court =
      new InvariantHarness(
          new NoDirtyReadRefusalInvariant("saga", PLAN, new LatestStepStateIndex()));

  @Test
  @DisplayName("whoever is refused for want of what another gives back was refused in vain")
  void refusedInVain() {
    court.sees("n3", took(1, BILL, 5, 2), lacked(2, EVE, 2), gaveBack(3, BILL, 5, 7));
    court.finds(
        "n3 refused the step charge for T1.2 because it lacked 5 money, which other orders had taken and later returned (dirty read)",
        took(1, BILL, 5, 2),
        lacked(2, EVE, 2),
        gaveBack(3, BILL, 5, 7));
  }

  @Test
  @DisplayName("what several give back counts together")
  void together() {
    Txid third = new Txid(1, 3);
    court.sees("n3", took(1, BILL, 3, 3), took(2, third, 3, 0), lacked(3, EVE, 0));
    court.sees("n3", gaveBack(4, BILL, 3, 3));
    court.findsNothing();
    court.sees("n3", gaveBack(5, third, 3, 6));
    court.finds(
        "n3 refused the step charge for T1.2 because it lacked 5 money, which other orders had taken and later returned (dirty read)",
        took(1, BILL, 3, 3),
        took(2, third, 3, 0),
        lacked(3, EVE, 0),
        gaveBack(4, BILL, 3, 3),
        gaveBack(5, third, 3, 6));
  }

  @Test
  @DisplayName("too little would have been too little")
  void notEnough() {
    court.sees("n3", took(1, BILL, 3, 1), lacked(2, EVE, 1), gaveBack(3, BILL, 3, 4));
    court.findsNothing();
  }

  @Test
  @DisplayName("who takes something after the refusal, or is over, has no part in it")
  void others() {
    court.sees("n3", took(1, BILL, 5, 0)).sees("n1", new Ended(BILL, true));
    court.sees("n3", lacked(2, EVE, 0), gaveBack(3, BILL, 5, 5));
    Txid later = new Txid(1, 3);
    court.sees("n3", took(4, later, 5, 0), gaveBack(5, later, 5, 5));
    court.findsNothing();
  }

  @Test
  void whatAnOrderReturnsToItselfOrToAnotherBalanceWouldNotHaveHelped() {
    court.sees(
        "n3", new CarriedOut(1, EVE, "open", Optional.of(new Shift(Reports.SHELF, 5, 5, 0))));
    court.sees("n3", new CarriedOut(2, BILL, "charge", Optional.of(new Shift("other", 5, 5, 0))));
    court.sees("n3", lacked(3, EVE, 0));
    court.sees("n3", new Undone(4, EVE, "open", Optional.of(new Shift(Reports.SHELF, 5, 0, 5))));
    court.sees("n3", new Undone(5, BILL, "charge", Optional.of(new Shift("other", 5, 0, 5))));

    court.findsNothing();
  }

  @Test
  void aRefundThatIsPaidTwiceCountsOnce() {
    court.sees(
        "n3",
        took(1, BILL, 3, 0),
        lacked(2, EVE, 0),
        gaveBack(3, BILL, 3, 3),
        gaveBack(4, BILL, 3, 6));

    court.findsNothing();
  }

  @Test
  void theEndOfAnOrderSettlesOnlyItsOwnPartInARefusal() {
    Txid third = new Txid(1, 3);
    court.sees("n3", took(1, BILL, 5, 5), took(2, third, 5, 0), lacked(3, EVE, 0));
    court.sees("n1", new Ended(third, true)).sees("n3", gaveBack(4, third, 5, 5));
    court.findsNothing();

    court.sees("n3", gaveBack(5, BILL, 5, 10));

    court.finds(
        "n3 refused the step charge for T1.2 because it lacked 5 money, which other orders had taken and later returned (dirty read)",
        took(1, BILL, 5, 5),
        lacked(3, EVE, 0),
        gaveBack(5, BILL, 5, 10));
  }
}
