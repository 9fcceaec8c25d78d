package dev.faultline.protocols.saga.invariants;

import dev.faultline.protocols.business.BusinessFact.AskedToUndo;
import dev.faultline.protocols.business.BusinessFact.CarriedOut;
import dev.faultline.protocols.business.BusinessFact.Ended;
import dev.faultline.protocols.business.BusinessFact.Recorded;
import dev.faultline.protocols.business.Plan;
import dev.faultline.protocols.business.WorkflowDefinition;
import dev.faultline.protocols.orders.OrdersResult;
import dev.faultline.protocols.replicated.Session;
import dev.faultline.protocols.saga.SagaMessage;
import dev.faultline.protocols.transactions.commitment.RequestFact.Answered;
import dev.faultline.protocols.transactions.commitment.RequestFact.Attempted;
import dev.faultline.protocols.transactions.commitment.Txid;
import dev.faultline.testkit.FilteringInvariantHarness;
import dev.faultline.values.NodeId;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class SagaInvariantsTest {
  private static final Session C1 = new Session(NodeId.of("c1"), 7);
  private static final Txid FIRST = new Txid(1, 1);
  private static final Txid SECOND = new Txid(2, 1);

  private static FilteringInvariantHarness rule(String name) {
    Plan plan = new Plan(WorkflowDefinition.STEPS, WorkflowDefinition.SERVICES);
    return new FilteringInvariantHarness(
        SagaInvariants.of("saga", plan, WorkflowDefinition.OPENING), "saga/" + name);
  }

  @Test
  void aRequestBecomesOneOrder() {
    rule("once-per-request")
        .sees("n1", new Attempted(C1, 3, FIRST), new Recorded(FIRST), new Recorded(FIRST))
        .sees("n1", new Attempted(C1, 3, SECOND))
        .findsNothing()
        .sees("n1", new Recorded(SECOND))
        .finds("request 3 of c1 was executed twice, as T1.1 and as T2.1");
  }

  @Test
  void anAttemptThatCameToNothingMayBeRepeated() {
    rule("once-per-request")
        .sees("n1", new Attempted(C1, 3, FIRST), new Ended(FIRST, false))
        .sees("n1", new Attempted(C1, 3, SECOND), new Recorded(SECOND), new Ended(SECOND, true))
        .sees("c1", new Answered(C1, 3, true))
        .findsNothing();
  }

  @Test
  void aRefusedRequestHasNoEffect() {
    rule("once-per-request")
        .sees("n1", new Attempted(C1, 3, FIRST), new Recorded(FIRST))
        .sees("c1", new Answered(C1, 3, false))
        .sees("n1", new Ended(FIRST, true))
        .finds("request 3 of c1 was reported as failed, but took effect as T1.1");
  }

  @Test
  void aCompletedRequestIsNotUndone() {
    rule("once-per-request")
        .sees("n1", new Attempted(C1, 3, FIRST), new Recorded(FIRST), new Ended(FIRST, false))
        .sees("c1", new Answered(C1, 3, true))
        .finds("request 3 of c1 was reported as successful, but T1.1 was rolled back");
  }

  @Test
  void anAnswerWaitsForTheSync() {
    SagaMessage answer = new SagaMessage.Answer(7, 3, new OrdersResult.Completed());
    rule("durable-first")
        .sends("n1", answer, "c1")
        .sends("n2", new SagaMessage.Settled(FIRST), "n1", "wal")
        .findsNothing()
        .sends("n1", answer, "c1", "wal")
        .finds("n1 sent Answer to c1 before its writes were synced");
  }

  @Test
  void onlyTheFirstCompensationWaitsForTheSync() {
    rule("durable-first")
        .reports("n1", new AskedToUndo(FIRST, "reserve"))
        .reports("n1", new AskedToUndo(FIRST, "charge"), "wal")
        .reports("n1", new AskedToUndo(SECOND, "charge"), "wal")
        .finds("n1 asked to undo charge for T2.1 before its writes were synced");
  }

  @Test
  void aServiceRepliesWhatItsBooksSay() {
    rule("replies-from-books")
        .sees("n3", new CarriedOut(1, FIRST, "charge", Optional.empty()))
        .sends("n3", new SagaMessage.Done(FIRST, "charge"), "n1")
        .findsNothing()
        .sends("n3", new SagaMessage.Refused(FIRST, "charge"), "n1")
        .finds(
            "n3 replied that charge is refused or undone for T1.1, but its durable state does not record that");
  }
}
