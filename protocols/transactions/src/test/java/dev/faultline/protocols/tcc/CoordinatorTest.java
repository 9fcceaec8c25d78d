package dev.faultline.protocols.tcc;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.protocols.business.Plan;
import dev.faultline.protocols.business.ServicePlacement;
import dev.faultline.protocols.business.WorkflowDefinition;
import dev.faultline.protocols.orders.OrdersOperation.Order;
import dev.faultline.protocols.orders.OrdersOperation.Resume;
import dev.faultline.protocols.orders.OrdersResult;
import dev.faultline.protocols.tcc.TccMessage.Answer;
import dev.faultline.protocols.tcc.TccMessage.Cancel;
import dev.faultline.protocols.tcc.TccMessage.Cancelled;
import dev.faultline.protocols.tcc.TccMessage.Confirm;
import dev.faultline.protocols.tcc.TccMessage.Inquiry;
import dev.faultline.protocols.tcc.TccMessage.Refused;
import dev.faultline.protocols.tcc.TccMessage.Reserved;
import dev.faultline.protocols.tcc.TccMessage.Submit;
import dev.faultline.protocols.tcc.TccMessage.Try;
import dev.faultline.protocols.tcc.TccMessage.Unknown;
import dev.faultline.protocols.transactions.commitment.Txid;
import dev.faultline.testkit.ConfigOverrides;
import dev.faultline.testkit.FakeContext;
import dev.faultline.testkit.FakeContext.Sent;
import dev.faultline.values.NodeId;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/** A coordinator with one service; the test plays everybody else. */
class CoordinatorTest {
  private static final NodeId CLIENT = NodeId.of("c1");
  private static final NodeId SERVICE = NodeId.of("n2");
  private static final Order ORDER = new Order("k1", "k2");
  private static final TccConfig CONFIG =
      ConfigOverrides.with(TccConfig.DEFAULT, "steps", WorkflowDefinition.AT_ONCE.subList(0, 1));
  private static final String STEP = "open";

  private final FakeContext<TccMessage> context = new FakeContext<>("n1");
  private TccNode node;

  /** A life begins, and its first sync is still under way. */
  private void begin() {
    context.fakeDisk().crash();
    ServicePlacement places = new ServicePlacement(CONFIG.services(), List.of(SERVICE));
    Plan plan = Plan.atOnce(CONFIG.steps(), CONFIG.services());
    node = new TccNode(context, context.self(), CONFIG, plan, places, new TccRules());
    node.start();
  }

  @BeforeEach
  void start() {
    begin();
    context.fakeDisk().completeSyncs();
  }

  /** What it says to something, before anything is durable. */
  private List<TccMessage> said(NodeId from, TccMessage message) {
    node.receive(from, message);
    return sent();
  }

  private List<TccMessage> sent() {
    return context.takeSent().stream().map(Sent::message).toList();
  }

  private static Submit submit(long number) {
    return new Submit(7, number, ORDER);
  }

  private Txid order(long number) {
    return ((Try) said(CLIENT, submit(number)).getFirst()).id();
  }

  @Test
  @DisplayName("an order is tried once at a time, and not when its client has gone on")
  void requestsThatComeAgain() {
    order(1);
    assertThat(said(CLIENT, submit(1))).isEmpty();
    order(2);
    assertThat(said(CLIENT, submit(1))).isEmpty();
  }

  @Test
  @DisplayName("a client hears of a refusal when nothing is left, and again when it asks again")
  void refusal() {
    Txid id = order(1);
    said(SERVICE, new Refused(id, STEP));
    said(SERVICE, new Cancelled(id, STEP));
    context.fakeDisk().completeSyncs();
    Answer refusal = new Answer(7, 1, new OrdersResult.Refused(STEP));
    assertThat(sent()).containsExactly(refusal);
    assertThat(said(CLIENT, submit(1))).containsExactly(refusal);
  }

  @Test
  @DisplayName("nobody hears of a decision before it is durable")
  void decision() {
    Txid id = order(1);
    assertThat(said(SERVICE, new Reserved(id, STEP))).isEmpty();
    context.fakeDisk().completeSyncs();
    assertThat(sent())
        .containsExactly(new Confirm(id, id, STEP), new Answer(7, 1, new OrdersResult.Completed()));
  }

  @Test
  @DisplayName("after a crash, what is in the log is confirmed, and what is not was cancelled")
  void crash() {
    Txid decided = order(1);
    said(SERVICE, new Reserved(decided, STEP));
    context.fakeDisk().completeSyncs();
    sent();
    Txid tried = order(2);

    begin();
    assertThat(said(SERVICE, new Inquiry(tried))).isEmpty();
    context.fakeDisk().completeSyncs();
    assertThat(sent()).containsExactly(new Confirm(decided, decided, STEP));
    assertThat(said(SERVICE, new Inquiry(decided))).isEmpty();
    assertThat(said(SERVICE, new Inquiry(tried))).containsExactly(new Unknown(tried, decided));
    assertThat(said(SERVICE, new Reserved(tried, STEP)))
        .containsExactly(new Unknown(tried, decided));
  }

  @Test
  @DisplayName("who takes too long to reserve is asked to cancel, whether it did or not")
  void timeLimit() {
    Txid id = order(1);
    context.pass(CONFIG.timeout());
    context.timer("time limit").fire();
    assertThat(sent()).containsExactly(new Cancel(id, id, ORDER, STEP));
    assertThat(said(SERVICE, new Reserved(id, STEP))).isEmpty();
    said(SERVICE, new Cancelled(id, STEP));
    context.fakeDisk().completeSyncs();
    assertThat(sent()).containsExactly(new Answer(7, 1, new OrdersResult.TimedOut(STEP)));
  }

  @Test
  @DisplayName("a reservation that expired before it was known is a timeout, not a refusal")
  void expired() {
    Txid id = order(1);
    assertThat(said(SERVICE, new Cancelled(id, STEP)))
        .containsExactly(new Cancel(id, id, ORDER, STEP));
    said(SERVICE, new Cancelled(id, STEP));
    context.fakeDisk().completeSyncs();
    assertThat(sent()).containsExactly(new Answer(7, 1, new OrdersResult.TimedOut(STEP)));
  }

  @Test
  @DisplayName("no order is ever set aside, so there is none to resume")
  void nothingToResume() {
    assertThat(said(CLIENT, new Submit(7, 1, new Resume("k1"))))
        .containsExactly(new Answer(7, 1, new OrdersResult.Resumed(0)));
  }
}
