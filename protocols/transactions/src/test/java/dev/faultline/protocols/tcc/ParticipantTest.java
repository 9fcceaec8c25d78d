package dev.faultline.protocols.tcc;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.protocols.business.BusinessFact.CarriedOut;
import dev.faultline.protocols.business.BusinessFact.Count;
import dev.faultline.protocols.business.BusinessFact.Undone;
import dev.faultline.protocols.business.Plan;
import dev.faultline.protocols.business.ServicePlacement;
import dev.faultline.protocols.orders.OrdersOperation.Order;
import dev.faultline.protocols.tcc.TccMessage.Cancel;
import dev.faultline.protocols.tcc.TccMessage.Cancelled;
import dev.faultline.protocols.tcc.TccMessage.Confirm;
import dev.faultline.protocols.tcc.TccMessage.Confirmed;
import dev.faultline.protocols.tcc.TccMessage.Inquiry;
import dev.faultline.protocols.tcc.TccMessage.Reserved;
import dev.faultline.protocols.tcc.TccMessage.Try;
import dev.faultline.protocols.tcc.TccMessage.Unknown;
import dev.faultline.protocols.transactions.commitment.Txid;
import dev.faultline.testkit.FakeContext;
import dev.faultline.testkit.FakeContext.Sent;
import dev.faultline.trace.Fact;
import dev.faultline.values.NodeId;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/** A server of services; the test plays the coordinator. */
class ParticipantTest {
  private static final NodeId COORDINATOR = NodeId.of("n1");
  private static final Order ORDER = new Order("k1", "k2");
  private static final TccConfig CONFIG = TccConfig.DEFAULT;
  private static final Txid ID = new Txid(1, 1);
  private static final String STEP = "reserve";

  private final FakeContext<TccMessage> context = new FakeContext<>("n2");
  private TccNode node;

  @BeforeEach
  void start() {
    context.fakeDisk().crash();
    ServicePlacement places = new ServicePlacement(CONFIG.services(), List.of(context.self()));
    Plan plan = Plan.atOnce(CONFIG.steps(), CONFIG.services());
    node = new TccNode(context, COORDINATOR, CONFIG, plan, places, new TccRules());
    node.start();
    context.fakeDisk().completeSyncs();
  }

  /** What it says to something, once all is durable. */
  private List<TccMessage> said(TccMessage message) {
    node.receive(COORDINATOR, message);
    return sent();
  }

  private List<TccMessage> sent() {
    context.fakeDisk().completeSyncs();
    return context.takeSent().stream().map(Sent::message).toList();
  }

  private List<TccMessage> saidWhenExpired() {
    context.pass(CONFIG.expires());
    context.timer("reservations").fire();
    return sent();
  }

  private static Try attempt(Txid id, Txid oldest) {
    return new Try(id, oldest, ORDER, STEP);
  }

  private <F extends Fact> List<F> facts(Class<F> type) {
    return context.facts().stream().filter(type::isInstance).map(type::cast).toList();
  }

  private long held() {
    return facts(Count.class).getLast().value();
  }

  @Test
  @DisplayName("a cancel for a try that never came gives nothing back, and refuses the try")
  void cancelOvertakesTry() {
    Cancelled answer = new Cancelled(ID, STEP);
    assertThat(said(new Cancel(ID, ID, ORDER, STEP))).containsExactly(answer);
    assertThat(said(attempt(ID, ID))).containsExactly(answer);
    assertThat(facts(Undone.class)).singleElement().matches(undone -> undone.shift().isEmpty());
    assertThat(facts(CarriedOut.class)).isEmpty();
  }

  @Test
  @DisplayName("a request that comes again is answered again, and does nothing more")
  void requestsThatComeAgain() {
    for (int i = 0; i < 2; i++) {
      assertThat(said(attempt(ID, ID))).containsExactly(new Reserved(ID, STEP));
    }
    for (int i = 0; i < 2; i++) {
      assertThat(said(new Confirm(ID, ID, STEP))).containsExactly(new Confirmed(ID, STEP));
    }
    assertThat(facts(CarriedOut.class)).hasSize(1);
    assertThat(facts(TccFact.Confirmed.class)).hasSize(1);
  }

  @Test
  @DisplayName("however often a request comes while the disk is slow, it is answered once")
  void slowDisk() {
    node.receive(COORDINATOR, attempt(ID, ID));
    node.receive(COORDINATOR, attempt(ID, ID));
    assertThat(said(attempt(ID, ID))).containsExactly(new Reserved(ID, STEP));
  }

  @Test
  @DisplayName("a reservation that nobody speaks of is given back after asking, also after a crash")
  void reservationExpires() {
    said(attempt(ID, ID));
    assertThat(saidWhenExpired()).containsExactly(new Inquiry(ID));
    assertThat(held()).isEqualTo(1);

    start();
    assertThat(saidWhenExpired()).containsExactly(new Inquiry(ID));
    assertThat(saidWhenExpired()).containsExactly(new Inquiry(ID));
    said(new Unknown(ID, ID));
    assertThat(held()).isZero();
  }

  @Test
  @DisplayName(
      "what a crash kept it from telling is told afterwards, also of an order that is over")
  void crashBeforeTelling() {
    Txid next = new Txid(2, 1);
    said(attempt(ID, ID));
    node.receive(COORDINATOR, new Cancel(ID, ID, ORDER, STEP));
    node.receive(COORDINATOR, attempt(next, next));
    assertThat(facts(Undone.class)).isEmpty();
    start();
    assertThat(facts(Undone.class)).singleElement().matches(undone -> undone.id().equals(ID));
  }

  @Test
  @DisplayName("a reservation for an order that is over is given back without asking")
  void reservationOfAnEarlierLife() {
    Txid next = new Txid(2, 1);
    said(attempt(ID, ID));
    assertThat(said(attempt(next, next))).containsExactly(new Reserved(next, STEP));
    assertThat(held()).isEqualTo(1);
    assertThat(facts(Undone.class)).singleElement().matches(undone -> undone.id().equals(ID));
    assertThat(said(attempt(ID, ID))).isEmpty();
  }
}
