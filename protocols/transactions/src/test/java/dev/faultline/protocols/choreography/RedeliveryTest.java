package dev.faultline.protocols.choreography;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.check.Violation;
import dev.faultline.protocols.business.BusinessFact.UnmatchedEffect;
import dev.faultline.protocols.business.Step;
import dev.faultline.protocols.business.TestWorkflows;
import dev.faultline.protocols.business.WorkflowConfigWarnings;
import dev.faultline.protocols.business.WorkflowDefinition;
import dev.faultline.scenario.PreparedRun;
import dev.faultline.simulation.InactiveSetting;
import dev.faultline.simulation.Options;
import dev.faultline.simulation.RunResult;
import dev.faultline.simulation.Simulation;
import dev.faultline.testkit.ConfigOverrides;
import dev.faultline.testkit.scenario.Scenarios;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A redelivered event repeats a step that has no idempotency key. */
class RedeliveryTest {
  private static final String PAY = "system.config.steps[1].";
  private static final String SHIP = "system.config.steps[2].";
  private static final String LOST_ACK =
      "{ at: 1s, drop: { from: n3, message: Delivered, count: 1 } }";
  private static final String EXACTLY_ONCE = "saga-by-events/exactly-once";

  /** The broker is n1, and the bank n3. */
  private static final String SHOP =
      """
      duration: 3s
      system:
        protocol: saga-by-events
        nodes: 4
        config:
          services: [shop, bank, depot]
          initialBalance: 100000
          steps:
            - { do: open, undo: drop, at: shop }
            - { do: pay, undo: refund, at: bank, take: 7 euro, of: customer, idempotencyKey: false }
            - { do: ship, at: depot }
      workload: { service: orders, clients: 4, open: unlimited, timeout: 20s }
      operations: [{ at: 1s, client: c1, order: { customer: u1, item: x } }]
      """;

  private record Run(RunResult result, List<String> repeated) {
    List<String> violated() {
      return result.violations().stream().map(Violation::check).toList();
    }
  }

  private static Run run(String faults, String... overrides) {
    // A restarted server reports its effects again.
    Set<UnmatchedEffect> effects = new LinkedHashSet<>();
    PreparedRun run =
        Scenarios.parse(SHOP, Scenarios.prepend("faults=[" + faults + "]", overrides))
            .prepare(Scenarios.PROTOCOLS);
    Options options =
        Options.DEFAULT
            .keepGoing(true)
            .observing((fact, node, time, event) -> {
              if (fact instanceof UnmatchedEffect effect) {
                effects.add(effect);
              }
            });
    RunResult result = new Simulation(run.deployment(), run.settings(), options).run();
    return new Run(result, effects.stream().map(UnmatchedEffect::step).toList());
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        LOST_ACK,
        "{ at: 1s, drop: { to: n2, message: Published, count: 1 } }",
        "{ at: 1s, duplicate: { to: n3, message: Deliver, count: 1, after: 1ms } }",
        "{ at: 1s, duplicate: { to: n3, message: Deliver, count: 1, after: 1s } }",
        LOST_ACK + ", { at: 1030ms, for: 100ms, crash: { target: bank } }",
        LOST_ACK + ", { at: 1030ms, for: 100ms, crash: { target: n1 } }"
      })
  void aRedeliveryRepeatsTheStepUnlessItHasAKey(String faults) {
    Run run = run(faults);

    assertThat(run.repeated()).containsExactly("pay");
    assertThat(run.violated()).containsExactly(EXACTLY_ONCE);
    assertThat(run.result().violations().getFirst().message())
        .contains("executed the step pay for T1.1 a second time");
    assertThat(run(faults, PAY + "idempotencyKey=true").violated()).isEmpty();
  }

  @Test
  void eachRedeliveryRepeatsItAlsoAfterASnapshotAndARestart() {
    String faults =
        "{ at: 1s, for: 300ms, drop: { from: n3, message: Delivered, count: 100 } },"
            + " { at: 1200ms, for: 20ms, crash: { target: bank } }";

    // The broker retransmits after 50, 150 and 350 ms.
    assertThat(run(faults, "system.config.compactEvery=1").repeated()).hasSize(3);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "",
        "{ at: 1s, drop: { to: n3, message: Deliver, count: 1 } }",
        "{ at: 1s, for: 100ms, errors: { target: bank } }",
        "{ at: 1100ms, for: 100ms, crash: { target: bank } }",
        "{ at: 1100ms, duplicate: { to: n3, message: Deliver, count: 2, after: 1ms } }"
      })
  void nothingButItsOwnEventRepeatsTheStep(String faults) {
    Run run = run(faults, PAY + "duration=200ms");

    assertThat(run.repeated()).isEmpty();
    assertThat(run.violated()).isEmpty();
  }

  @Test
  void aBusyRunWithoutFaultsRepeatsNothing() {
    Run run = run("", "operations=null", "workload.rate=100/s", "network.latency=10ms");

    assertThat(run.repeated()).isEmpty();
    assertThat(run.violated()).isEmpty();
  }

  @Test
  void aStepWithoutPredecessorsIsRepeatedByTheOrder() {
    assertThat(run(LOST_ACK, PAY + "after=[]", SHIP + "after=[open, pay]").repeated())
        .containsExactly("pay");
  }

  @Test
  void aRedeliveryDoesNotStartAStepThatWaitsForAnotherEvent() {
    Run run =
        run(
            LOST_ACK,
            "system.config.steps=[{ do: open, undo: drop, at: shop },"
                + " { do: pack, undo: unpack, at: depot, duration: 200ms },"
                + " { do: pay, at: bank, after: [open, pack], idempotencyKey: false }]");

    assertThat(run.repeated()).isEmpty();
    assertThat(run.violated()).isEmpty();
  }

  @Test
  void aStepThatIsStillRunningIsExecutedTwice() {
    assertThat(run(LOST_ACK, PAY + "duration=200ms").repeated()).containsExactly("pay");
  }

  @Test
  void aTimeoutCancelsBothExecutionsUnlessTheyAreNotCancellable() {
    // Probe orders of the recovery phase would be late too.
    String[] tooSlow = {PAY + "duration=500ms", PAY + "within=200ms", "recovery=false"};

    assertThat(run(LOST_ACK, tooSlow).repeated()).isEmpty();
    assertThat(run(LOST_ACK, Scenarios.prepend(PAY + "cancellable=false", tooSlow)).repeated())
        .containsExactly("pay", "pay");
  }

  @ParameterizedTest
  @ValueSource(strings = {PAY + "refuses=100%", SHIP + "refuses=100%"})
  void aRefusedOrCompensatedStepIsNotRepeated(String refusal) {
    Run run = run(LOST_ACK, refusal);

    assertThat(run.repeated()).isEmpty();
    assertThat(run.violated()).isEmpty();
  }

  @Test
  void aCompensationUndoesOneExecutionAndReconciliationTheOther() {
    String[] refusedLater = {SHIP + "refuses=100%", SHIP + "duration=200ms"};
    Run reconciled = run(LOST_ACK, Scenarios.prepend(PAY + "reconcileEvery=1s", refusedLater));

    assertThat(run(LOST_ACK, refusedLater).violated()).containsExactly(EXACTLY_ONCE);
    assertThat(reconciled.repeated()).containsExactly("pay");
    assertThat(reconciled.violated()).isEmpty();
  }

  @Test
  void theKeyIsInactiveOnlyForAStepThatWaitsForNoOtherService() {
    List<Step> parallel = TestWorkflows.with("charge", "after", List.of());
    List<Step> oneService =
        WorkflowDefinition.STEPS.stream()
            .map(step -> ConfigOverrides.with(step, "at", "payment"))
            .toList();

    assertThat(inactiveKeys(WorkflowDefinition.STEPS)).containsExactly("steps[0].idempotencyKey");
    assertThat(
            inactiveKeys(
                TestWorkflows.with(parallel, "reserve", "after", List.of("open", "charge"))))
        .containsExactly("steps[0].idempotencyKey");
    assertThat(inactiveKeys(oneService)).hasSameSizeAs(oneService);
  }

  private static List<String> inactiveKeys(List<Step> steps) {
    ChoreographyConfig config = ConfigOverrides.with(ChoreographyConfig.DEFAULT, "steps", steps);
    return WorkflowConfigWarnings.inactiveInChoreography(config.business()).stream()
        .map(InactiveSetting::name)
        .filter(name -> name.endsWith("idempotencyKey"))
        .toList();
  }

  /** An event can wait for the window of its channel, and then for a round trip of 36 ms. */
  @Test
  void theTimeThatAnEventWaitsBeforeItIsSentCausesNoRedelivery() {
    Run run =
        run(
            "",
            "duration=10s",
            "operations=null",
            "network.latency=10ms..18ms",
            "system.config.retry=40ms..400ms",
            "workload.rate=200/s",
            "workload.keys.count=5000");

    assertThat(run.repeated()).isEmpty();
  }
}
