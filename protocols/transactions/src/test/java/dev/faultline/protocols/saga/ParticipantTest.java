package dev.faultline.protocols.saga;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.protocols.business.BusinessFact.CarriedOut;
import dev.faultline.protocols.business.BusinessFact.Count;
import dev.faultline.protocols.business.BusinessFact.Gauge;
import dev.faultline.protocols.business.BusinessFact.UnmatchedEffect;
import dev.faultline.protocols.business.Plan;
import dev.faultline.protocols.business.ServicePlacement;
import dev.faultline.protocols.business.Step;
import dev.faultline.protocols.business.TestWorkflows;
import dev.faultline.protocols.orders.OrdersOperation.Order;
import dev.faultline.protocols.saga.SagaMessage.AttemptFailed;
import dev.faultline.protocols.saga.SagaMessage.Do;
import dev.faultline.protocols.saga.SagaMessage.Done;
import dev.faultline.protocols.saga.SagaMessage.Probe;
import dev.faultline.protocols.saga.SagaMessage.Reattempt;
import dev.faultline.protocols.saga.SagaMessage.Refuse;
import dev.faultline.protocols.saga.SagaMessage.Refused;
import dev.faultline.protocols.saga.SagaMessage.Settle;
import dev.faultline.protocols.saga.SagaMessage.Settled;
import dev.faultline.protocols.saga.SagaMessage.Undo;
import dev.faultline.protocols.saga.SagaMessage.Undone;
import dev.faultline.protocols.transactions.commitment.Txid;
import dev.faultline.testkit.FakeContext;
import dev.faultline.testkit.FakeContext.Sent;
import dev.faultline.values.NodeId;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

class ParticipantTest {
  private static final NodeId ORCHESTRATOR = NodeId.of("n1");
  private static final SagaConfig CONFIG = SagaConfig.DEFAULT;
  private static final Txid ID = new Txid(1, 1);
  private static final Do CHARGE = new Do(ID, ID, new Order("k1", "k2"), "charge");

  private final FakeContext<SagaMessage> context = new FakeContext<>("n2");
  private SagaNode node;

  @BeforeEach
  void start() {
    ServicePlacement places = new ServicePlacement(CONFIG.services(), List.of(context.self()));
    Plan plan = new Plan(CONFIG.steps(), CONFIG.services());
    node = new SagaNode(context, ORCHESTRATOR, CONFIG, plan, places, new SagaRules());
    node.start();
  }

  private List<SagaMessage> sent() {
    return context.takeSent().stream().map(Sent::message).toList();
  }

  @Test
  @DisplayName("requests that come again while the disk is slow are answered once")
  void slowDisk() {
    node.receive(ORCHESTRATOR, CHARGE);
    node.receive(ORCHESTRATOR, CHARGE);
    node.receive(ORCHESTRATOR, CHARGE);
    assertThat(sent()).isEmpty();
    context.fakeDisk().completeSyncs();
    assertThat(sent()).containsExactly(new Done(ID, "charge"));
    node.receive(ORCHESTRATOR, CHARGE);
    assertThat(sent()).containsExactly(new Done(ID, "charge"));
  }

  @Test
  @DisplayName("an orchestrator that forgot that an order is over everywhere is told once more")
  void over() {
    Txid next = new Txid(1, 2);
    node.receive(ORCHESTRATOR, new Settle(next, next));
    context.fakeDisk().completeSyncs();
    sent();
    node.receive(ORCHESTRATOR, new Settle(ID, ID));
    assertThat(sent()).containsExactly(new Settled(ID));
  }

  private List<SagaMessage> replyTo(SagaMessage request) {
    node.receive(ORCHESTRATOR, request);
    context.fakeDisk().completeSyncs();
    return sent();
  }

  private void restart(List<Step> steps) {
    context.facts().clear();
    node =
        new SagaNode(
            context,
            ORCHESTRATOR,
            CONFIG,
            TestWorkflows.plan(steps),
            new ServicePlacement(CONFIG.services(), List.of(context.self())),
            new SagaRules());
    node.start();
    context.fakeDisk().completeSyncs();
  }

  @Test
  void aRepeatedRequestIsAnsweredFromTheLedger() {
    Refuse refuse = new Refuse(ID, ID, CHARGE.order(), "charge");
    Undo undo = new Undo(ID, ID, CHARGE.order(), "charge", false);
    replyTo(CHARGE);

    assertThat(replyTo(refuse)).containsExactly(new Done(ID, "charge"));
    assertThat(replyTo(undo)).containsExactly(new Undone(ID, "charge"));
    assertThat(replyTo(undo)).containsExactly(new Undone(ID, "charge"));
    assertThat(replyTo(CHARGE)).containsExactly(new Refused(ID, "charge"));
  }

  @Test
  void whatAStepTookIsHeldAcrossARestartUntilItsOrderIsSettled() {
    replyTo(CHARGE);
    assertThat(node.view()).hasToString("View[held=2, waiting=0]");
    restart(CONFIG.steps());
    assertThat(context.facts())
        .hasSize(2)
        .hasAtLeastOneElementOfType(CarriedOut.class)
        .endsWith(new Count(Gauge.HELD, 2));

    assertThat(replyTo(new Settle(ID, ID))).containsExactly(new Settled(ID));
    assertThat(context.facts()).endsWith(new Count(Gauge.HELD, 0));
  }

  @Test
  void aRequestBelowTheLowWaterMarkIsIgnored() {
    assertThat(context.facts()).isEmpty();
    replyTo(new Settle(new Txid(1, 2), new Txid(1, 2)));

    assertThat(replyTo(CHARGE)).isEmpty();
  }

  @Test
  void aLateRequestAndItsReplacementAreOneAttemptAndTheNextIsADuplicate() {
    List<Step> withoutKey = TestWorkflows.with("charge", "idempotencyKey", false);
    Probe probe = new Probe(ID, ID, CHARGE.order(), "charge", 0);
    restart(withoutKey);
    assertThat(replyTo(probe)).containsExactly(new AttemptFailed(ID, "charge", 0, false));

    node.receive(ORCHESTRATOR, CHARGE);
    assertThat(replyTo(probe))
        .as("while the entry is not durable")
        .containsExactly(new Done(ID, "charge"));
    replyTo(CHARGE);
    assertThat(replyTo(probe)).containsExactly(new AttemptFailed(ID, "charge", 0, true));
    assertThat(context.facts()).doesNotHaveAnyElementsOfTypes(UnmatchedEffect.class);

    replyTo(new Reattempt(CHARGE, 1));
    assertThat(context.facts())
        .hasAtLeastOneElementOfType(UnmatchedEffect.class)
        .contains(new Count(Gauge.UNMATCHED, 1));
    restart(withoutKey);
    assertThat(context.facts()).contains(new Count(Gauge.UNMATCHED, 1));
  }
}
