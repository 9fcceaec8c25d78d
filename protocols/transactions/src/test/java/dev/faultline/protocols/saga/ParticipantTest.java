package dev.faultline.protocols.saga;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.protocols.business.Places;
import dev.faultline.protocols.business.Plan;
import dev.faultline.protocols.orders.OrdersOperation.Order;
import dev.faultline.protocols.saga.SagaMessage.Do;
import dev.faultline.protocols.saga.SagaMessage.Done;
import dev.faultline.protocols.saga.SagaMessage.Settle;
import dev.faultline.protocols.saga.SagaMessage.Settled;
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
    Places places = new Places(CONFIG.services(), List.of(context.self()));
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
}
