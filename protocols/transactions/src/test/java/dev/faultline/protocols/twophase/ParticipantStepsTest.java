package dev.faultline.protocols.twophase;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.protocols.business.TestWorkflows;
import dev.faultline.protocols.business.WorkflowDefinition;
import dev.faultline.protocols.orders.OrdersOperation;
import dev.faultline.protocols.orders.OrdersOperation.Order;
import dev.faultline.protocols.orders.OrdersResult;
import dev.faultline.protocols.transactions.Item;
import dev.faultline.protocols.transactions.commitment.CommitmentFact.LockLevel;
import dev.faultline.protocols.transactions.commitment.Txid;
import dev.faultline.protocols.twophase.TwoPhaseMessage.Conflict;
import dev.faultline.protocols.twophase.TwoPhaseMessage.Decision;
import dev.faultline.protocols.twophase.TwoPhaseMessage.ExecuteStep;
import dev.faultline.protocols.twophase.TwoPhaseMessage.Prepare;
import dev.faultline.protocols.twophase.TwoPhaseMessage.StepEnded;
import dev.faultline.protocols.twophase.TwoPhaseMessage.Yes;
import dev.faultline.testkit.ConfigOverrides;
import dev.faultline.testkit.FakeContext;
import dev.faultline.testkit.FakeContext.Sent;
import dev.faultline.trace.Fact;
import dev.faultline.values.NodeId;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** One participant runs all steps of the default workflow; its charge takes 100 ms. */
class ParticipantStepsTest {
  private static final NodeId COORDINATOR = NodeId.of("n1");
  private static final Txid ID = new Txid(1, 1);
  private static final Txid YOUNGER = new Txid(1, 2);
  private static final TwoPhaseConfig CONFIG =
      ConfigOverrides.with(
          TwoPhaseConfig.DEFAULT,
          "steps",
          Optional.of(TestWorkflows.with("charge", "duration", TestWorkflows.millis(100))));

  private final FakeContext<TwoPhaseMessage> context = new FakeContext<>("n2");
  private final WorkflowTransactionMapper workflow =
      WorkflowTransactionMapper.of(CONFIG, List.of(context.self())).orElseThrow();
  private final Participant participant =
      new Participant(
          context,
          List.of(COORDINATOR),
          CONFIG,
          new TwoPhaseRules(),
          InquiryBackOff.NONE,
          Optional.of(workflow));
  private List<Item> items = workflow.items(new Order("ann", "x"));

  private List<TwoPhaseMessage> deliver(TwoPhaseMessage message, long thenMillis) {
    participant.receive(COORDINATOR, message);
    context.fakeDisk().completeSyncs();
    context.runFor(Duration.ofMillis(thenMillis));
    return context.takeSent().stream().map(Sent::message).toList();
  }

  private List<TwoPhaseMessage> execute(Txid id, String step, long thenMillis) {
    return deliver(new ExecuteStep(id, id, step, items), thenMillis);
  }

  private List<TwoPhaseMessage> prepare() {
    return deliver(new Prepare(ID, ID, ID, items, List.of(context.self())), 0);
  }

  private List<Fact> lockFacts() {
    return context.facts().stream()
        .filter(fact -> fact instanceof LockFact || fact instanceof LockLevel)
        .toList();
  }

  @Test
  void aRetriedStepIsExecutedOnceAndGetsTheSameResponse() {
    StepEnded ended = new StepEnded(ID, "charge", false);

    assertThat(execute(ID, "charge", 60)).isEmpty();
    assertThat(execute(ID, "charge", 40)).containsExactly(ended);
    assertThat(execute(ID, "charge", 0)).containsExactly(ended);
  }

  @Test
  void aPreparedTransactionKeepsItsLocksBeyondTheTransactionTimeout() {
    WorkflowDefinition.STEPS.forEach(step -> execute(ID, step.name(), 100));
    assertThat(prepare()).singleElement().isInstanceOf(Yes.class);

    assertThat(execute(ID, "open", 2 * workflow.transactionTimeout().toMillis()))
        .doesNotHaveAnyElementsOfTypes(StepEnded.class);
    assertThat(lockFacts()).containsExactly(new LockFact.Acquired(ID), new LockLevel(2));
  }

  @Test
  void aTransactionThatLacksAStepGetsANoVoteAndLosesItsLocks() {
    execute(ID, "open", 0);

    assertThat(prepare()).containsExactly(new Conflict(ID));
    assertThat(lockFacts()).endsWith(new LockFact.Released(ID), new LockLevel(0));
  }

  @Test
  void anAbortStopsTheWorkAndLaterRequests() {
    execute(ID, "charge", 50);

    assertThat(deliver(new Decision(ID, false), 100)).isEmpty();
    assertThat(execute(ID, "open", 0)).isEmpty();
    assertThat(lockFacts()).endsWith(new LockFact.Released(ID), new LockLevel(0));
  }

  @Test
  void anAttemptThatDiedMayTryAgainOnceTheHolderHasExpired() {
    execute(ID, "open", 0);
    assertThat(execute(YOUNGER, "open", 0)).containsExactly(new Conflict(YOUNGER));
    context.runFor(workflow.transactionTimeout());
    assertThat(lockFacts()).endsWith(new LockFact.Released(ID), new LockLevel(0));

    assertThat(execute(YOUNGER, "open", 0)).containsExactly(new StepEnded(YOUNGER, "open", false));
  }

  @Test
  void stepsThatTakeNothingLockNothing() {
    items = items.subList(0, 1);
    execute(ID, "open", 0);

    assertThat(lockFacts()).containsExactly(new LockLevel(0));
  }

  @Test
  void resumingIsAReadThatFindsNoOrder() {
    OrdersOperation resume = new OrdersOperation.Resume("ann");

    assertThat(workflow.items(resume)).singleElement().isInstanceOf(Item.Read.class);
    assertThat(workflow.result(resume, Optional.of(List.of())))
        .isEqualTo(new OrdersResult.Resumed(0));
  }
}
