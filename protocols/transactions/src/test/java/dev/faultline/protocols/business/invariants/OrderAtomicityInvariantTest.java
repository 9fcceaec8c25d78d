package dev.faultline.protocols.business.invariants;

import static dev.faultline.protocols.business.invariants.Reports.BILL;
import static dev.faultline.protocols.business.invariants.Reports.EVE;
import static dev.faultline.protocols.business.invariants.Reports.PLAN;
import static dev.faultline.protocols.business.invariants.Reports.did;
import static dev.faultline.protocols.business.invariants.Reports.undid;

import dev.faultline.protocols.business.BusinessFact.Ended;
import dev.faultline.protocols.business.Step;
import dev.faultline.testkit.InvariantHarness;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

class OrderAtomicityInvariantTest {
  private final InvariantHarness court =
      new InvariantHarness(new OrderAtomicityInvariant("saga", PLAN, new LatestStepStateIndex()));

  private void doesAllBut(String missing) {
    PLAN.steps().stream()
        .map(Step::name)
        .filter(step -> !step.equals(missing))
        .forEach(step -> court.sees("server-of-" + step, did(1, BILL, step)));
  }

  @Test
  @DisplayName("an order is not completed while a step is missing")
  void missing() {
    doesAllBut("charge");
    court.sees("n1", new Ended(BILL, true));
    court.finds(
        "the order T1.1 completed, but its step charge is not in effect", new Ended(BILL, true));
  }

  @Test
  @DisplayName("nor may a step be undone when it is")
  void undoneAfterwards() {
    doesAllBut("nothing");
    court.sees("n1", new Ended(BILL, true)).sees("server-of-charge", undid(2, BILL, "charge"));
    court.finds(
        "the order T1.1 completed, but its step charge is not in effect",
        new Ended(BILL, true),
        undid(2, BILL, "charge"));
  }

  @Test
  @DisplayName("an order is not undone while something is left of it")
  void left() {
    court.sees("n2", did(1, BILL, "open")).sees("n1", new Ended(BILL, false));
    court.finds(
        "the order T1.1 was rolled back, but its step open is still in effect",
        did(1, BILL, "open"),
        new Ended(BILL, false));
  }

  @Test
  @DisplayName("nor may a step be done when it is")
  void doneAfterwards() {
    court.sees("n1", new Ended(BILL, false)).sees("n2", did(1, BILL, "open"));
    court.finds(
        "the order T1.1 was rolled back, but its step open is still in effect",
        new Ended(BILL, false),
        did(1, BILL, "open"));
  }

  @Test
  @DisplayName("all of it or nothing is right, and what cannot be undone may stay")
  void allOrNothing() {
    doesAllBut("nothing");
    court.sees("n1", new Ended(BILL, true), new Ended(BILL, true));
    court.sees("n5", did(2, EVE, "ship"), did(3, EVE, "open"), undid(4, EVE, "open"));
    court.sees("n1", new Ended(EVE, false));
    court.findsNothing();
  }
}
