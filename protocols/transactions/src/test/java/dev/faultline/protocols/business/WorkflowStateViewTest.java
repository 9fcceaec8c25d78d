package dev.faultline.protocols.business;

import static org.assertj.core.api.Assertions.assertThat;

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
import dev.faultline.protocols.business.StepLedger.Shift;
import dev.faultline.protocols.replicated.Session;
import dev.faultline.protocols.saga.system.SagaProtocol;
import dev.faultline.protocols.transactions.commitment.RequestFact.Attempted;
import dev.faultline.protocols.transactions.commitment.Txid;
import dev.faultline.stateview.StateDrawing;
import dev.faultline.stateview.StateView;
import dev.faultline.trace.Fact;
import dev.faultline.trace.TraceEntry;
import dev.faultline.values.NodeId;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class WorkflowStateViewTest {
  private static final Txid ID = new Txid(1, 1);
  private static final Optional<Shift> NONE = Optional.empty();

  private final StateDrawing drawing =
      new StateDrawing(
          (StateView.Provider)
              TestWorkflows.deploy(new SagaProtocol(), WorkflowDefinition.STEPS, 100));

  /** Returns the changes that a fact causes, each as {@code step: status}. */
  private List<String> draw(Fact fact) {
    int before = drawing.changes().size();
    drawing.on(new TraceEntry.Reported(0, 0, NodeId.of("n1"), fact));
    List<String> steps = drawing.shapes().getFirst().labels();
    return drawing.changes().stream()
        .skip(before)
        .map(change -> steps.get((int) change.position()) + ": " + change.text())
        .toList();
  }

  private List<String> keyMoments() {
    return drawing.keyFacts().stream().map(StateDrawing.KeyFact::kind).toList();
  }

  @Test
  void aCompletedOrderShowsEachStepAndRepeatedFactsSetNothingBack() {
    assertThat(draw(new Attempted(new Session(NodeId.of("c1"), 7), 1, ID)))
        .containsExactly("the order: received");
    assertThat(draw(new Recorded(ID))).containsExactly("the order: in progress");
    assertThat(draw(new Asked(ID, "open"))).containsExactly("open: requested");
    assertThat(draw(new Asked(ID, "open"))).isEmpty();
    assertThat(draw(new CarriedOut(1, ID, "open", NONE))).containsExactly("open: done");
    assertThat(draw(new Asked(ID, "open"))).isEmpty();
    assertThat(draw(new Ended(ID, true))).containsExactly("the order: completed");
    assertThat(keyMoments()).containsExactly("completed order");
  }

  @Test
  void aFailedOrderShowsItsCompensationsAndTellsThemFromCancellations() {
    draw(new CarriedOut(1, ID, "open", NONE));
    draw(new Asked(ID, "charge"));

    assertThat(draw(new StepTimedOut(ID, "charge"))).containsExactly("charge: timed out");
    assertThat(draw(new Declined(1, ID, "reserve", NONE))).containsExactly("reserve: refused");
    assertThat(draw(new Undone(1, ID, "charge", NONE))).containsExactly("charge: cancelled");
    assertThat(draw(new AskedToUndo(ID, "open")))
        .containsExactly("open: to be compensated", "the order: compensating");
    assertThat(draw(new CannotUndo(2, ID, "open", NONE)))
        .containsExactly("open: compensation failed");
    assertThat(draw(new SetAside(ID, "open"))).containsExactly("the order: set aside");
    assertThat(draw(new Resumed(ID))).containsExactly("the order: compensating");
    assertThat(draw(new Undone(3, ID, "open", NONE))).containsExactly("open: compensated");
    assertThat(draw(new Ended(ID, false))).containsExactly("the order: not completed");
    assertThat(keyMoments()).containsExactly("dead letter", "resumption", "compensation");
  }

  @Test
  void lateAndDuplicateExecutionsShowTheirReconciliation() {
    assertThat(draw(new UnmatchedEffect(1, ID, "charge", NONE, true)))
        .containsExactly("charge: done twice");
    assertThat(draw(new Reconciled(2, ID, "charge", NONE, true)))
        .containsExactly("charge: reconciled");
    assertThat(draw(new UnmatchedEffect(3, ID, "charge", NONE, false)))
        .containsExactly("charge: done too late");
    assertThat(draw(new Reconciled(4, ID, "charge", NONE, false)))
        .containsExactly("charge: reconciliation failed");
    assertThat(keyMoments()).containsExactly("duplicate execution", "late execution");
  }
}
