package dev.faultline.protocols.saga;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.protocols.business.BusinessFact.Asked;
import dev.faultline.protocols.business.BusinessFact.AskedToUndo;
import dev.faultline.protocols.business.BusinessFact.Count;
import dev.faultline.protocols.business.BusinessFact.Ended;
import dev.faultline.protocols.business.BusinessFact.Recorded;
import dev.faultline.protocols.business.BusinessFact.Resumed;
import dev.faultline.protocols.business.BusinessFact.SetAside;
import dev.faultline.protocols.business.ServicePlacement;
import dev.faultline.protocols.business.StepTimedOut;
import dev.faultline.protocols.business.TestWorkflows;
import dev.faultline.protocols.orders.OrdersOperation.Order;
import dev.faultline.protocols.orders.OrdersOperation.Resume;
import dev.faultline.protocols.orders.OrdersResult;
import dev.faultline.protocols.replicated.Session;
import dev.faultline.protocols.saga.SagaMessage.Answer;
import dev.faultline.protocols.saga.SagaMessage.AttemptFailed;
import dev.faultline.protocols.saga.SagaMessage.Do;
import dev.faultline.protocols.saga.SagaMessage.Done;
import dev.faultline.protocols.saga.SagaMessage.Probe;
import dev.faultline.protocols.saga.SagaMessage.Reattempt;
import dev.faultline.protocols.saga.SagaMessage.Refuse;
import dev.faultline.protocols.saga.SagaMessage.Refused;
import dev.faultline.protocols.saga.SagaMessage.Settle;
import dev.faultline.protocols.saga.SagaMessage.Settled;
import dev.faultline.protocols.saga.SagaMessage.Stuck;
import dev.faultline.protocols.saga.SagaMessage.Submit;
import dev.faultline.protocols.saga.SagaMessage.Undo;
import dev.faultline.protocols.saga.SagaMessage.Undone;
import dev.faultline.protocols.transactions.commitment.RequestFact.Attempted;
import dev.faultline.protocols.transactions.commitment.Txid;
import dev.faultline.testkit.ConfigOverrides;
import dev.faultline.testkit.FakeContext;
import dev.faultline.testkit.FakeContext.Sent;
import dev.faultline.trace.Fact;
import dev.faultline.values.NodeId;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/**
 * The test plays the client and the services of the steps open, charge, reserve, ship and close.
 */
class OrchestratorTest {
  private static final Txid ID = new Txid(1, 1);
  private static final Order ORDER = new Order("ann", "x");
  private static final NodeId CLIENT = NodeId.of("c1");
  private static final List<NodeId> SERVERS = List.of(NodeId.of("n2"), NodeId.of("n3"));

  private final FakeContext<SagaMessage> context = new FakeContext<>("n1");
  private SagaConfig config =
      ConfigOverrides.with(SagaConfig.DEFAULT, "compactEvery", Optional.of(1));
  private SagaNode node;

  private List<SagaMessage> restart() {
    context.facts().clear();
    node =
        new SagaNode(
            context,
            context.self(),
            config,
            TestWorkflows.plan(config.steps()),
            new ServicePlacement(config.services(), SERVERS),
            new SagaRules());
    node.start();
    return after(0);
  }

  private List<SagaMessage> after(long millis) {
    context.runFor(Duration.ofMillis(millis));
    context.fakeDisk().completeSyncs();
    return context.takeSent().stream().map(Sent::message).toList();
  }

  private List<SagaMessage> from(NodeId sender, SagaMessage message) {
    node.receive(sender, message);
    return after(0);
  }

  private List<SagaMessage> reply(SagaMessage message) {
    return from(SERVERS.getFirst(), message);
  }

  /** Places the order, and lets these steps succeed. */
  private void order(String... done) {
    restart();
    from(CLIENT, new Submit(7, 1, ORDER));
    Stream.of(done).forEach(step -> reply(new Done(ID, step)));
  }

  private static Do request(String step) {
    return new Do(ID, ID, ORDER, step);
  }

  private static Undo undo(String step, boolean mended) {
    return new Undo(ID, ID, ORDER, step, mended);
  }

  private List<Fact> orderFacts() {
    return context.facts().stream().filter(fact -> !(fact instanceof Count)).toList();
  }

  private List<Long> gauge(String name) {
    return context.facts().stream()
        .flatMap(fact ->
            fact instanceof Count count && count.level().equals(name)
                ? Stream.of(count.value())
                : Stream.empty())
        .toList();
  }

  @Test
  void aCompletedOrderIsKeptUntilEveryServerHasSettledIt() {
    Answer completed = new Answer(7, 1, new OrdersResult.Completed());
    order("open", "charge", "reserve", "ship");
    assertThat(reply(new Done(ID, "close")))
        .containsExactly(completed, new Settle(ID, ID), new Settle(ID, ID));
    assertThat(gauge("completing")).containsExactly(0L, 1L, 0L);

    reply(new Settled(ID));
    assertThat(node.view()).hasToString("View[open=1, unanswered=1]");
    assertThat(restart()).containsExactly(new Settle(ID, ID), new Settle(ID, ID));
    SERVERS.forEach(server -> from(server, new Settled(ID)));

    assertThat(after(5000)).isEmpty();
    assertThat(restart()).isEmpty();
    assertThat(from(CLIENT, new Submit(7, 1, ORDER))).containsExactly(completed);
    assertThat(from(CLIENT, new Submit(7, 2, ORDER)))
        .containsExactly(new Do(new Txid(3, 1), new Txid(3, 1), ORDER, "open"));
  }

  @Test
  void aRefusalCompensatesTheEarlierStepsAndThenDropsTheOrder() {
    order("open");

    assertThat(reply(new Refused(ID, "charge"))).containsExactly(undo("open", false));
    assertThat(reply(new Done(ID, "charge"))).isEmpty();
    assertThat(reply(new Undone(ID, "open")))
        .containsExactly(new Answer(7, 1, new OrdersResult.Refused("charge")));
    assertThat(node.view()).hasToString("View[open=0, unanswered=0]");
    assertThat(gauge("compensating")).containsExactly(0L, 1L, 0L);
    assertThat(orderFacts())
        .containsExactly(
            new Attempted(new Session(CLIENT, 7), 1, ID),
            new Recorded(ID),
            new Asked(ID, "open"),
            new Asked(ID, "charge"),
            new AskedToUndo(ID, "open"),
            new Ended(ID, false));
  }

  @Test
  void aStepThatTimesOutIsCompensatedAndNoLongerRequested() {
    order();

    assertThat(after(1000)).endsWith(undo("open", false));
    assertThat(after(1000)).containsOnly(undo("open", false));
    assertThat(orderFacts()).containsOnlyOnce(new StepTimedOut(ID, "open"));
  }

  @Test
  void aPivotThatTimesOutIsAskedToRefuseButMayStillComplete() {
    order("open", "charge", "reserve");
    after(1000);

    assertThat(after(3000)).containsOnly(new Refuse(ID, ID, ORDER, "ship"));
    assertThat(orderFacts()).containsOnlyOnce(new StepTimedOut(ID, "ship"));
    assertThat(reply(new Done(ID, "ship"))).containsExactly(request("close"));
    assertThat(after(5000)).as("no timeout after the pivot").containsOnly(request("close"));
  }

  @Test
  void theThirdFailedCompensationSetsTheOrderAsideUntilItsCustomerIsResumed() {
    order("open");
    reply(new Refused(ID, "charge"));
    assertThat(reply(new Stuck(ID, "open"))).isEmpty();
    assertThat(reply(new Stuck(ID, "open"))).isEmpty();
    assertThat(reply(new Stuck(ID, "open")))
        .containsExactly(new Answer(7, 1, new OrdersResult.SetAside("open")));
    assertThat(after(5000)).isEmpty();
    assertThat(restart()).isEmpty();

    assertThat(from(CLIENT, new Submit(7, 2, new Resume("bob"))))
        .containsExactly(new Answer(7, 2, new OrdersResult.Resumed(0)));
    Answer resumed = new Answer(7, 3, new OrdersResult.Resumed(1));
    assertThat(from(CLIENT, new Submit(7, 3, new Resume("ann"))))
        .containsExactly(resumed, undo("open", true));
    assertThat(from(CLIENT, new Submit(7, 3, new Resume("ann")))).containsExactly(resumed);
    assertThat(orderFacts())
        .containsExactly(
            new Recorded(ID),
            new SetAside(ID, "open"),
            new Resumed(ID),
            new AskedToUndo(ID, "open"));
  }

  @Test
  void aStepWithoutAKeyIsProbedAndOnlyALostResponseBeginsANewAttempt() {
    config =
        ConfigOverrides.with(config, "steps", TestWorkflows.with("open", "idempotencyKey", false));
    order();
    assertThat(after(50)).containsExactly(new Probe(ID, ID, ORDER, "open", 0));

    reply(new AttemptFailed(ID, "open", 0, false));
    assertThat(after(49)).isEmpty();
    assertThat(after(1)).containsExactly(request("open"));

    reply(new AttemptFailed(ID, "open", 0, true));
    assertThat(after(199)).as("half the longest backoff").isEmpty();
    assertThat(after(1)).containsExactly(new Reattempt(request("open"), 1));

    reply(new AttemptFailed(ID, "open", 1, false));
    assertThat(reply(new Done(ID, "open"))).containsExactly(request("charge"));
    assertThat(after(500)).containsOnly(request("charge"));
  }

  @Test
  void anAttemptThatReachesItsTimeoutIsFollowedByTheNext() {
    config =
        ConfigOverrides.with(config, "steps", TestWorkflows.with("open", "idempotencyKey", false));
    config = ConfigOverrides.with(config, "attemptTimeout", Optional.of(Duration.ofMillis(150)));
    context.pass(Duration.ofSeconds(1));
    order();

    assertThat(after(150))
        .containsExactly(new Probe(ID, ID, ORDER, "open", 0), new Reattempt(request("open"), 1));
  }

  @Test
  void aRestartContinuesAnOrderInItsDirection() {
    order("open");
    assertThat(restart()).containsExactly(request("charge"));

    reply(new Refused(ID, "charge"));
    assertThat(restart()).containsExactly(undo("open", false));
  }
}
