package dev.faultline.protocols.business.invariants;

import dev.faultline.protocols.business.Amount;
import dev.faultline.protocols.business.BusinessFact.CannotUndo;
import dev.faultline.protocols.business.BusinessFact.CarriedOut;
import dev.faultline.protocols.business.BusinessFact.Declined;
import dev.faultline.protocols.business.BusinessFact.Undone;
import dev.faultline.protocols.business.Plan;
import dev.faultline.protocols.business.Step;
import dev.faultline.protocols.business.StepLedger.Shift;
import dev.faultline.protocols.business.WorkflowDefinition;
import dev.faultline.protocols.transactions.commitment.Txid;
import dev.faultline.testkit.ConfigOverrides;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** What services report about two orders; all of them take from the same shelf. */
final class Reports {
  static final Txid BILL = new Txid(1, 1);
  static final Txid EVE = new Txid(1, 2);

  /** Open, charge 5 money, reserve, ship, close. */
  static final Plan PLAN = plan();

  static final String SHELF = "payment/money/k1";

  private Reports() {}

  private static Plan plan() {
    List<Step> steps = new ArrayList<>(WorkflowDefinition.STEPS);
    steps.set(1, ConfigOverrides.with(steps.get(1), "take", Optional.of(new Amount(5, "money"))));
    return new Plan(steps, WorkflowDefinition.SERVICES);
  }

  static CarriedOut did(long line, Txid id, String step) {
    return new CarriedOut(line, id, step, Optional.empty());
  }

  static CarriedOut took(long line, Txid id, long taken, long left) {
    return new CarriedOut(line, id, "charge", shift(taken, left + taken, left));
  }

  /** It refuses for reasons of its own. */
  static Declined refused(long line, Txid id, String step) {
    return new Declined(line, id, step, Optional.empty());
  }

  /** It refuses, for there is no more than that. */
  static Declined lacked(long line, Txid id, long left) {
    return new Declined(line, id, "charge", shift(0, left, left));
  }

  static Undone undid(long line, Txid id, String step) {
    return new Undone(line, id, step, Optional.empty());
  }

  static Undone gaveBack(long line, Txid id, long taken, long left) {
    return new Undone(line, id, "charge", shift(taken, left - taken, left));
  }

  static CannotUndo stuck(long line, Txid id, long taken, long left) {
    return new CannotUndo(line, id, "charge", shift(taken, left + taken, left));
  }

  private static Optional<Shift> shift(long taken, long found, long left) {
    return Optional.of(new Shift(SHELF, taken, found, left));
  }
}
