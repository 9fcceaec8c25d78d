package dev.faultline.protocols.business.invariants;

import static dev.faultline.protocols.business.invariants.Reports.BILL;
import static dev.faultline.protocols.business.invariants.Reports.EVE;

import dev.faultline.protocols.business.BusinessFact.Asked;
import dev.faultline.protocols.business.BusinessFact.AskedToUndo;
import dev.faultline.testkit.InvariantHarness;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

class NoSpuriousCompensationInvariantTest {
  private final InvariantHarness court =
      new InvariantHarness(new NoSpuriousCompensationInvariant("saga"));

  @Test
  @DisplayName("a step that nobody asked for is not undone, though another order's was")
  void neverAsked() {
    court.sees("n1", new Asked(BILL, "open"), new Asked(EVE, "charge"));
    court.sees("n1", new AskedToUndo(BILL, "charge"));
    court.finds(
        "n1 requested the compensation of charge for T1.1, although that step was never requested",
        new AskedToUndo(BILL, "charge"));
  }

  @Test
  @DisplayName("one that was asked for may be, whatever came of it")
  void asked() {
    court.sees("n1", new Asked(BILL, "open"), new AskedToUndo(BILL, "open"));
    court.findsNothing();
  }
}
