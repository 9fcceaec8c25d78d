package dev.faultline.protocols.business;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import dev.faultline.check.Sometimes;
import dev.faultline.protocols.business.BusinessFact.Ended;
import dev.faultline.protocols.choreography.ChoreographyConfig;
import dev.faultline.protocols.choreography.system.ChoreographyProtocol;
import dev.faultline.protocols.saga.SagaConfig;
import dev.faultline.protocols.saga.system.SagaProtocol;
import dev.faultline.protocols.transactions.commitment.Txid;
import dev.faultline.simulation.Deployment;
import dev.faultline.simulation.Recovery;
import dev.faultline.simulation.Timeout;
import dev.faultline.testkit.scenario.InlineTestScenario;
import dev.faultline.values.NodeId;
import dev.faultline.values.NodeNames;
import dev.faultline.values.Share;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class WorkflowDeploymentTest {
  @Test
  void anEmptyServerListIsRejected() {
    assertThatIllegalArgumentException()
        .isThrownBy(
            () -> new SagaProtocol().deploy(SagaConfig.DEFAULT, List.of(), Optional.empty()))
        .withMessage(
            "saga needs an orchestrator and at least one server for the services, got none");
  }

  private static Deployment<?> saga(List<Step> steps) {
    return TestWorkflows.deploy(new SagaProtocol(), steps, WorkflowDefinition.OPENING);
  }

  private static Deployment<?> byEvents(List<Step> steps) {
    return TestWorkflows.deploy(new ChoreographyProtocol(), steps, WorkflowDefinition.OPENING);
  }

  @Test
  void servicesArePlacedRoundRobinAndNameTheirServers() {
    List<NodeId> servers = Stream.of("n1", "n2", "n3").map(NodeId::of).toList();
    Deployment<?> system = new SagaProtocol().deploy(SagaConfig.DEFAULT, servers, Optional.empty());

    assertThat(system.groups().keySet())
        .containsExactly("orchestrator", "orders", "payment", "stock", "shipping");
    assertThat(system.groups().get("stock")).containsExactly(servers.get(1));
    assertThat(system.names())
        .isEqualTo(
            new NodeNames(
                Map.of(
                    servers.get(0),
                    "orchestrator",
                    servers.get(1),
                    "orders+stock",
                    servers.get(2),
                    "payment+shipping")));
  }

  @Test
  void thereIsNoLeaderAndEveryServerIsNeeded() {
    Deployment<?> system = saga(WorkflowDefinition.STEPS);

    assertThat(system.mayLead(NodeId.of("n1"))).isFalse();
    assertThat(system.budget().stopped()).isZero();
    assertThat(system.recovery().core()).isEqualTo(5);
  }

  @Test
  void onlyRemoteStepsBeforeThePivotHaveTimeoutsThatTheNetworkMustFit() {
    List<Step> steps = WorkflowDefinition.STEPS;
    for (String step : List.of("open", "charge", "ship", "close")) {
      steps = TestWorkflows.with(steps, step, "within", Duration.ofSeconds(3));
    }

    assertThat(saga(steps).timeouts())
        .map(Timeout::setting)
        .containsExactly("clientRetry", "retry", "steps[0].within", "steps[1].within", "timeout");
    assertThat(byEvents(steps).timeouts())
        .map(Timeout::setting)
        .containsExactly("clientRetry", "retry", "steps[1].within", "timeout");
  }

  @ParameterizedTest
  @CsvSource({"true, saga/completed", "false, saga/undone"})
  void anEndedOrderReachesOneCoverageGoal(boolean completed, String goal) {
    assertThat(saga(WorkflowDefinition.STEPS).sometimes())
        .filteredOn(each ->
            each.observes().contains(Ended.class)
                && each.happens(new Ended(new Txid(1, 1), completed), NodeId.of("n1")))
        .map(Sometimes::name)
        .containsExactly(goal);
  }

  @Test
  void theRecoveryAllowsForTheWorkOfTwoOrdersAndQuiescenceAlsoForTheNextReconciliation() {
    List<Step> slow = TestWorkflows.with("charge", "duration", TestWorkflows.millis(300));
    Recovery usual = byEvents(WorkflowDefinition.STEPS).recovery();
    Recovery longer =
        byEvents(TestWorkflows.with(slow, "charge", "reconcileEvery", Duration.ofSeconds(7)))
            .recovery();

    assertThat(longer.bound().minus(usual.bound())).hasMillis(600);
    assertThat(longer.rest().minus(usual.rest())).hasMillis(7_600);
    assertThat(longer.turn()).isEqualTo(ChoreographyConfig.DEFAULT.retry().max());
  }

  @Test
  void theRecoveryAllowsForExecutingAndCompensatingEachStep() {
    Duration shorter = byEvents(WorkflowDefinition.STEPS.subList(0, 4)).recovery().bound();

    // Twice a round trip of 2 ms, and 20 ms for its syncs.
    assertThat(byEvents(WorkflowDefinition.STEPS).recovery().bound().minus(shorter)).hasMillis(44);
  }

  @Test
  void theRecoveryAllowsForLongTimeoutsAndFailingCompensations() {
    List<Step> steps = TestWorkflows.with("open", "within", Duration.ofSeconds(5));
    steps =
        TestWorkflows.with(
            TestWorkflows.with(steps, "open", "undoFails", Share.ALL),
            "charge",
            "undoFails",
            Share.ALL);
    Recovery usual = saga(WorkflowDefinition.STEPS).recovery();

    assertThat(saga(steps).recovery().bound().minus(usual.bound())).hasSeconds(2 * (5 - 1));
    assertThat(saga(steps).recovery().turn()).as("2 steps, 3 attempts, 400 ms").hasMillis(2_400);
  }

  @ParameterizedTest
  @ValueSource(strings = {"saga", "saga-by-events"})
  void aSettingWithoutEffectAndABalanceThatRunsOutAreReported(String protocol) {
    InlineTestScenario shop =
        new InlineTestScenario(
            "{ duration: 10s, system: { protocol: %s, nodes: 5 }, workload: { rate: 50/s, keys: { count: 1000 } } }"
                .formatted(protocol));

    assertThat(shop.warnings()).isEmpty();
    assertThat(shop.warnings("system.config.attempts=5"))
        .singleElement()
        .asString()
        .startsWith("attempts has no effect");
    assertThat(shop.warnings("workload.keys.count=2"))
        .singleElement()
        .asString()
        .contains("initial balance of 100 runs out");
  }

  @Test
  void oneServerCanRunAllServices() {
    List<NodeId> servers = List.of(NodeId.of("n1"), NodeId.of("n2"));

    assertThat(
            new SagaProtocol()
                .deploy(SagaConfig.DEFAULT, servers, Optional.empty())
                .groups()
                .get("shipping"))
        .containsExactly(servers.getLast());
  }
}
