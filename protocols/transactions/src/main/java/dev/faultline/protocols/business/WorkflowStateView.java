package dev.faultline.protocols.business;

import dev.faultline.protocols.business.BusinessFact.Asked;
import dev.faultline.protocols.business.BusinessFact.AskedToUndo;
import dev.faultline.protocols.business.BusinessFact.CannotUndo;
import dev.faultline.protocols.business.BusinessFact.CarriedOut;
import dev.faultline.protocols.business.BusinessFact.Declined;
import dev.faultline.protocols.business.BusinessFact.Ended;
import dev.faultline.protocols.business.BusinessFact.Reconciled;
import dev.faultline.protocols.business.BusinessFact.Recorded;
import dev.faultline.protocols.business.BusinessFact.Resumed;
import dev.faultline.protocols.business.BusinessFact.SetAside;
import dev.faultline.protocols.business.BusinessFact.Undone;
import dev.faultline.protocols.business.BusinessFact.UnmatchedEffect;
import dev.faultline.protocols.transactions.commitment.RequestFact.Attempted;
import dev.faultline.protocols.transactions.commitment.Txid;
import dev.faultline.stateview.Shapes;
import dev.faultline.stateview.StateView;
import dev.faultline.stateview.StepsShape;
import dev.faultline.stateview.Tone;
import dev.faultline.trace.Fact;
import dev.faultline.values.NodeId;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/** Draws, for each order, its steps and their compensations. */
final class WorkflowStateView implements StateView {
  /** Labels the outcome after the last step. */
  private static final String OUTCOME = "the order";

  /** How far a step has come, in order. */
  private enum Stage {
    REQUESTED,
    DONE,
    COMPENSATING,
    FAILED,
    COMPENSATED,
    UNMATCHED
  }

  private record OrderStep(Txid id, String step) {}

  private record Status(Stage stage, String text) {}

  private final Shapes shapes;
  private final StepsShape orders;
  private final Set<OrderStep> executed = new HashSet<>();

  private final Map<OrderStep, Status> statuses = new HashMap<>();

  WorkflowStateView(Shapes shapes, Plan plan) {
    this.shapes = shapes;
    orders =
        shapes.steps(
            "Order",
            Stream.concat(plan.steps().stream().map(Step::name), Stream.of(OUTCOME)).toList());
  }

  @Override
  public void on(Fact fact, NodeId node) {
    switch (fact) {
      case Attempted attempt -> orders.set(attempt.id(), OUTCOME, "received", Tone.PENDING);
      case Recorded(Txid id) -> advance(id, OUTCOME, Stage.REQUESTED, "in progress", Tone.PENDING);
      case Asked(Txid id, String step) ->
          advance(id, step, Stage.REQUESTED, "requested", Tone.PENDING);
      case StepTimedOut late ->
          advance(late.id(), late.step(), Stage.REQUESTED, "timed out", Tone.BAD);
      case CarriedOut done -> {
        executed.add(new OrderStep(done.id(), done.step()));
        advance(done.id(), done.step(), Stage.DONE, "done", Tone.GOOD);
      }
      case Declined refusal ->
          advance(refusal.id(), refusal.step(), Stage.FAILED, "refused", Tone.BAD);
      case AskedToUndo(Txid id, String step) -> {
        advance(id, step, Stage.COMPENSATING, "to be compensated", Tone.PENDING);
        advance(id, OUTCOME, Stage.REQUESTED, "compensating", Tone.PENDING);
      }
      case CannotUndo stuck ->
          advance(stuck.id(), stuck.step(), Stage.FAILED, "compensation failed", Tone.BAD);
      case Undone undone -> {
        boolean wasDone = executed.contains(new OrderStep(undone.id(), undone.step()));
        advance(
            undone.id(),
            undone.step(),
            Stage.COMPENSATED,
            wasDone ? "compensated" : "cancelled",
            Tone.NEUTRAL);
        if (wasDone) {
          shapes.keyMoment("compensation");
        }
      }
      case UnmatchedEffect effect -> {
        advance(
            effect.id(),
            effect.step(),
            Stage.UNMATCHED,
            effect.duplicate() ? "done twice" : "done too late",
            Tone.BAD);
        shapes.keyMoment(effect.duplicate() ? "duplicate execution" : "late execution");
      }
      case Reconciled found ->
          advance(
              found.id(),
              found.step(),
              Stage.UNMATCHED,
              found.undone() ? "reconciled" : "reconciliation failed",
              found.undone() ? Tone.NEUTRAL : Tone.BAD);
      case SetAside aside -> {
        advance(aside.id(), OUTCOME, Stage.REQUESTED, "set aside", Tone.BAD);
        shapes.keyMoment("dead letter");
      }
      case Resumed(Txid id) -> {
        advance(id, OUTCOME, Stage.REQUESTED, "compensating", Tone.PENDING);
        shapes.keyMoment("resumption");
      }
      case Ended(Txid id, boolean completed) -> {
        advance(
            id,
            OUTCOME,
            Stage.DONE,
            completed ? "completed" : "not completed",
            completed ? Tone.GOOD : Tone.BAD);
        if (completed) {
          shapes.keyMoment("completed order");
        }
      }
      default -> {}
    }
  }

  /** Requests and, after a restart, ledger entries are repeated; neither sets a step back. */
  private void advance(Txid id, String step, Stage stage, String text, Tone tone) {
    OrderStep key = new OrderStep(id, step);
    Status status = new Status(stage, text);
    Status before = statuses.get(key);
    if (before == null || (stage.compareTo(before.stage()) >= 0 && !status.equals(before))) {
      statuses.put(key, status);
      orders.set(id, step, text, tone);
    }
  }
}
