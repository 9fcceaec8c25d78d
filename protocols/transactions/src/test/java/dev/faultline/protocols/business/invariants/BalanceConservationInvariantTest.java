package dev.faultline.protocols.business.invariants;

import static dev.faultline.protocols.business.invariants.Reports.BILL;
import static dev.faultline.protocols.business.invariants.Reports.EVE;
import static dev.faultline.protocols.business.invariants.Reports.SHELF;
import static dev.faultline.protocols.business.invariants.Reports.gaveBack;
import static dev.faultline.protocols.business.invariants.Reports.stuck;
import static dev.faultline.protocols.business.invariants.Reports.took;

import dev.faultline.protocols.business.BusinessFact.Undone;
import dev.faultline.protocols.business.StepLedger.Shift;
import dev.faultline.testkit.InvariantHarness;
import java.util.Optional;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

class BalanceConservationInvariantTest {
  private final BalanceConservationInvariant invariant =
      new BalanceConservationInvariant("saga", 100, new LatestStepStateIndex());
  private final InvariantHarness court = new InvariantHarness(invariant);

  @Test
  @DisplayName("an old number that is written back loses what others took meanwhile")
  void lostUpdate() {
    Undone writesBack = new Undone(3, BILL, "charge", Optional.of(new Shift(SHELF, 5, 90, 100)));
    court.sees("n3", took(1, BILL, 5, 95), took(2, EVE, 5, 90), writesBack);
    invariant.atRest(court);
    court.finds(
        "n3 has a balance of 100 for payment/money/k1, but the orders imply a balance of 95",
        writesBack);
  }

  @Test
  @DisplayName("since when it is wrong is told, and how it is at last")
  void sinceWhen() {
    court.sees("n3", took(1, BILL, 5, 95), took(2, BILL, 5, 90));
    court.sees("n3", took(3, EVE, 5, 85), gaveBack(4, EVE, 5, 90));
    invariant.atRest(court);
    court.finds(
        "n3 has a balance of 90 for payment/money/k1, but the orders imply a balance of 95",
        took(2, BILL, 5, 90),
        gaveBack(4, EVE, 5, 90));
  }

  @Test
  @DisplayName("what is taken and given back once leaves what it should")
  void conserved() {
    court.sees("n3", took(1, BILL, 5, 95), took(2, EVE, 5, 90), gaveBack(3, BILL, 5, 95));
    court.sees("n3", took(2, EVE, 5, 90), gaveBack(3, BILL, 5, 95), stuck(4, EVE, 5, 95));
    invariant.atRest(court);
    court.findsNothing();
  }
}
