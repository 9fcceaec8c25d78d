package dev.faultline.protocols.business.invariants;

import static dev.faultline.protocols.business.invariants.Reports.BILL;
import static dev.faultline.protocols.business.invariants.Reports.EVE;
import static dev.faultline.protocols.business.invariants.Reports.did;
import static dev.faultline.protocols.business.invariants.Reports.gaveBack;
import static dev.faultline.protocols.business.invariants.Reports.lacked;
import static dev.faultline.protocols.business.invariants.Reports.stuck;
import static dev.faultline.protocols.business.invariants.Reports.took;
import static dev.faultline.protocols.business.invariants.Reports.undid;

import dev.faultline.testkit.InvariantHarness;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

class ExactlyOnceStepInvariantTest {
  private final InvariantHarness court =
      new InvariantHarness(
          new ExactlyOnceStepInvariant("saga", Reports.PLAN, new LatestStepStateIndex()));

  @Test
  @DisplayName("a step that is done again breaks the rule")
  void doneTwice() {
    court.sees("n3", took(1, BILL, 5, 95), took(2, BILL, 5, 90));
    court.finds(
        "n3 executed the step charge for T1.1 a second time",
        took(1, BILL, 5, 95),
        took(2, BILL, 5, 90));
  }

  @Test
  @DisplayName("so does one that is done after it was undone, though it never was done before")
  void doneAfterUndone() {
    court.sees("n2", undid(1, BILL, "open"), did(2, BILL, "open"));
    court.finds(
        "n2 executed the step open for T1.1 after its compensation",
        undid(1, BILL, "open"),
        did(2, BILL, "open"));
  }

  @Test
  @DisplayName("what is given back twice was taken once")
  void undoneTwice() {
    court.sees("n3", took(1, BILL, 5, 95), gaveBack(2, BILL, 5, 100), gaveBack(3, BILL, 5, 105));
    court.finds(
        "n3 compensated the step charge for T1.1 a second time",
        gaveBack(2, BILL, 5, 100),
        gaveBack(3, BILL, 5, 105));
  }

  @Test
  @DisplayName("what was never taken cannot be given back, nor what was refused")
  void neverDone() {
    court.sees("n3", lacked(1, BILL, 0), gaveBack(2, BILL, 5, 5));
    court.finds(
        "n3 compensated the step charge for T1.1, which it never executed",
        lacked(1, BILL, 0),
        gaveBack(2, BILL, 5, 5));
  }

  @Test
  @DisplayName("a step that is done cannot be refused any more")
  void refusedAfterDone() {
    court.sees("n3", took(1, BILL, 5, 0), lacked(2, BILL, 0));
    court.finds(
        "n3 refused the step charge for T1.1 after executing it",
        took(1, BILL, 5, 0),
        lacked(2, BILL, 0));
  }

  @Test
  @DisplayName("a step that was refused is never done")
  void doneAfterRefused() {
    court.sees("n3", lacked(1, BILL, 0), took(2, BILL, 5, 95));
    court.finds(
        "n3 executed the step charge for T1.1 after refusing it",
        lacked(1, BILL, 0),
        took(2, BILL, 5, 95));
  }

  @Test
  @DisplayName("whoever makes sure that a step never will be done gives nothing back")
  void neverWillBe() {
    court.sees("n3", undid(1, BILL, "charge"), took(2, EVE, 5, 95), gaveBack(3, EVE, 5, 100));
    court.findsNothing();
  }

  @Test
  @DisplayName("undoing may fail some times before it succeeds")
  void undoneInTheEnd() {
    court.sees("n3", took(1, BILL, 5, 95), stuck(2, BILL, 5, 95), gaveBack(3, BILL, 5, 100));
    court.findsNothing();
  }

  @Test
  @DisplayName("a server that comes back repeats its lines; each server counts its own")
  void repeated() {
    court.sees("n3", took(1, BILL, 5, 95), gaveBack(2, BILL, 5, 100));
    court.sees("n3", took(1, BILL, 5, 95), gaveBack(2, BILL, 5, 100));
    court.findsNothing();
    court.sees("n2", did(1, BILL, "open"), did(2, BILL, "open"));
    court.finds(
        "n2 executed the step open for T1.1 a second time",
        did(1, BILL, "open"),
        did(2, BILL, "open"));
  }
}
