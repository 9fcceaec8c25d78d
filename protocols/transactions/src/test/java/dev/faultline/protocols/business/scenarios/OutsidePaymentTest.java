package dev.faultline.protocols.business.scenarios;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.faultline.check.Violation;
import dev.faultline.diagnostic.Diagnostic;
import dev.faultline.figures.MetricValue;
import dev.faultline.figures.Problem;
import dev.faultline.protocols.business.BusinessFact.OfService;
import dev.faultline.protocols.business.BusinessFact.Unmatched;
import dev.faultline.protocols.business.StepLedger.Shift;
import dev.faultline.scenario.PreparedRun;
import dev.faultline.scenario.Scenario;
import dev.faultline.scenario.ScenarioException;
import dev.faultline.simulation.Options;
import dev.faultline.simulation.RunResult;
import dev.faultline.simulation.Simulation;
import dev.faultline.testkit.scenario.Scenarios;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Steps that take effect after their caller gave up, and the countermeasures. */
class OutsidePaymentTest {
  private static final long OPENING = 10_000;
  private static final long PRICE = 7;
  private static final String CHARGE = "system.config.steps[1].";
  private static final String NOT_CANCELLABLE = CHARGE + "cancellable=false";
  private static final String NO_KEY = CHARGE + "idempotencyKey=false";
  private static final String STATUS_QUERY = CHARGE + "statusQuery=true";
  private static final String RECONCILED = CHARGE + "reconcileEvery=2s";

  /** A third of the payments are too slow. */
  private static final String SHOP =
      """
      duration: 5s
      system:
        protocol: %s
        nodes: 4
        config:
          services: [shop, bank, depot]
          initialBalance: 10000
          steps:
            - { do: open, undo: drop, at: shop }
            - { do: pay, undo: refund, at: bank, take: 7 euro, of: customer, duration: 0s..600ms, within: 400ms }
            - { do: ship, at: depot, refuses: 10%% }
      workload: { service: orders, clients: 4, open: unlimited, timeout: 20s }
      operations: [%s]
      """;

  /** 100 orders of 30 customers, one every 50 ms. */
  private static final String ORDERS =
      IntStream.range(0, 100)
          .mapToObj(i ->
              String.format(
                  Locale.ROOT,
                  "{ at: %dms, client: c%d, order: { customer: u%d, item: x } }",
                  50 * i,
                  i % 4 + 1,
                  i % 30))
          .collect(Collectors.joining(", "));

  /** All recovery probes are orders of this customer, for whom the workload orders nothing. */
  private static final String PROBING_CUSTOMER = "k1";

  /** A run, with what the bank's balances say that each customer of the workload paid. */
  private record Run(RunResult result, Map<String, Long> paid) {
    long overpaid() {
      long completed = result.traffic().answers().getOrDefault("completed", 0L);
      return paid.values().stream().mapToLong(Long::longValue).sum() - PRICE * completed;
    }

    long figure(String key) {
      return result.measurements().value(key).orElseThrow().knownAmount().orElseThrow().longValue();
    }

    List<String> violated() {
      return result.violations().stream().map(Violation::check).toList();
    }
  }

  private static Scenario load(String protocol, String... overrides) {
    return Scenarios.parse(String.format(Locale.ROOT, SHOP, protocol, ORDERS), overrides);
  }

  private static Run run(String protocol, String... overrides) {
    Map<String, Long> paid = new HashMap<>();
    Consumer<Optional<Shift>> book =
        shift ->
            shift
                .filter(it -> !it.shelf().endsWith(PROBING_CUSTOMER))
                .ifPresent(it -> paid.put(it.shelf(), OPENING - it.left()));
    PreparedRun run = load(protocol, overrides).prepare(Scenarios.PROTOCOLS);
    Options options =
        Options.DEFAULT
            .keepGoing(true)
            .observing((fact, node, time, event) -> {
              switch (fact) {
                case OfService entry -> book.accept(entry.shift());
                case Unmatched entry -> book.accept(entry.shift());
                default -> {}
              }
            });
    return new Run(new Simulation(run.deployment(), run.settings(), options).run(), paid);
  }

  @ParameterizedTest
  @ValueSource(strings = {"saga", "saga-by-events", "try-confirm-cancel", "two-phase-commit"})
  void aRunWithTimeoutsStatesThatTheyAreAssumedToHaveNoEffect(String protocol) {
    Run run = run(protocol);

    assertThat(run.violated()).isEmpty();
    assertThat(run.figure("halfDone")).isZero();
    assertThat(run.result().measurements().problems()).isEmpty();
    assertThat(run.result().measurements().notes())
        .singleElement()
        .asString()
        .contains("(pay) are assumed never to take effect");
    assertThat(run(protocol, CHARGE + "within=1s").result().measurements().notes()).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(strings = {"saga", "saga-by-events"})
  void aLatePaymentChargesACustomerWithoutAnOrder(String protocol) {
    Run run = run(protocol, NOT_CANCELLABLE);

    assertThat(run.violated()).containsExactly(protocol + "/all-or-nothing");
    assertThat(run.figure("amountCharged")).isPositive().isEqualTo(run.overpaid());
    assertThat(run.figure("halfDone")).isEqualTo(run.overpaid() / PRICE);
    assertThat(run.result().measurements().notes()).noneMatch(note -> note.contains("assumed"));
  }

  @ParameterizedTest
  @ValueSource(strings = {"saga", "saga-by-events"})
  void failedRefundsAreReportedInTheWordsOfTheStep(String protocol) {
    Run run = run(protocol, CHARGE + "undoFails=100%", "system.config.steps[2].refuses=100%");

    long customers = run.paid().size();
    assertThat(run.result().measurements().diagnostics())
        .map(Diagnostic::id)
        .contains("workflow/half-done");
    assertThat(run.violated()).isEmpty();
    assertThat(run.figure("customersCharged"))
        .isEqualTo(customers)
        .isLessThan(run.figure("halfDone"));
    assertThat(run.result().measurements().problems())
        .map(Problem::summary)
        .containsExactly(
            customers + " customers paid " + run.overpaid() + " euro in all and have no order");
  }

  @ParameterizedTest
  @ValueSource(strings = {"saga", "saga-by-events"})
  void ordersThatBeginInTheRecoveryPhaseCountButProbesDoNot(String protocol) {
    String alwaysLate = CHARGE + "duration=500ms";
    Run delayed =
        run(
            protocol,
            NOT_CANCELLABLE,
            alwaysLate,
            "operations=[{ at: 4500ms, client: c1, order: { customer: u1, item: x } }]",
            "faults=[{ at: 4s, crash: { target: all } }]");
    Run idle =
        run(
            protocol,
            NOT_CANCELLABLE,
            alwaysLate,
            "operations=[{ at: 0s, client: c1, resume: { customer: u1 } }]");

    assertThat(delayed.figure("customersCharged")).isOne();
    assertThat(delayed.figure("amountCharged")).isEqualTo(PRICE);
    assertThat(idle.figure("halfDone")).isZero();
    assertThat(idle.result().measurements().notes())
        .anyMatch(note -> note.contains("probe orders"));
  }

  @ParameterizedTest
  @ValueSource(strings = {"saga", "saga-by-events"})
  void aResumedOrderIsNoLongerHalfDone(String protocol) {
    Run run =
        run(
            protocol,
            CHARGE + "duration=10ms",
            CHARGE + "undoFails=100%",
            "system.config.steps[2].refuses=100%",
            "duration=30s",
            "operations=[{ at: 0s, client: c1, order: { customer: u1, item: x } }, { at: 0s, client: c2, order: { customer: u2, item: x } }, { at: 20s, client: c1, resume: { customer: u1 } }]",
            "faults=[{ at: 25s, for: 1s, crash: { target: all } }]");

    assertThat(run.figure("halfDone")).isOne();
    assertThat(run.figure("amountCharged")).isEqualTo(PRICE).isEqualTo(run.overpaid());
  }

  @Test
  void withoutAnIdempotencyKeyEachRetryChargesAgain() {
    Run run =
        run(
            "saga",
            NO_KEY,
            CHARGE + "within=1s",
            "system.config.steps[2].refuses=0%",
            "system.config.attemptTimeout=100ms");

    assertThat(run.violated()).containsExactly("saga/exactly-once");
    assertThat(run.figure("duplicatesKept")).isPositive().isEqualTo(run.overpaid() / PRICE);
    assertThat(run.result().measurements().diagnostics())
        .map(Diagnostic::id)
        .containsExactly("workflow/duplicate-steps");
    assertThat(run.figure("halfDone")).isZero();
  }

  @ParameterizedTest
  @ValueSource(strings = {"saga", "saga-by-events"})
  void aStatusQueryRefundsLatePaymentsDespiteCrashes(String protocol) {
    Run run = run(protocol, NOT_CANCELLABLE, STATUS_QUERY, CHARGE + "refuses=30%", crashes());

    assertThat(run.violated()).isEmpty();
    assertThat(run.overpaid()).isZero();
    assertThat(run.result().traffic().answers()).containsKey("timed out at pay");
  }

  @ParameterizedTest
  @ValueSource(strings = {"saga", "saga-by-events"})
  void reconciliationRefundsLateAndDuplicatePaymentsDespiteCrashes(String protocol) {
    Run run =
        run(
            protocol,
            NOT_CANCELLABLE,
            NO_KEY,
            RECONCILED,
            "system.config.compactEvery=5",
            crashes());

    assertThat(run.violated()).isEmpty();
    assertThat(run.overpaid()).isZero();
    assertThat(run.figure("refundDelay")).isGreaterThan(1_500_000_000L);
  }

  @ParameterizedTest
  @ValueSource(strings = {"saga", "saga-by-events"})
  void reconciliationResumesAfterARestartWithoutAnotherLatePayment(String protocol) {
    Run run =
        run(
            protocol,
            NOT_CANCELLABLE,
            RECONCILED,
            CHARGE + "duration=500ms",
            "recovery=false",
            "operations=[{ at: 0s, client: c1, order: { customer: u1, item: x } }]",
            "faults=[{ at: 1s, for: 100ms, crash: { target: bank } }]");

    assertThat(run.paid().values()).containsExactly(0L);
  }

  private static String crashes() {
    return "faults=[{ at: 1500ms, for: 100ms, crash: { target: bank } }, { at: 3s, for: 100ms, crash: { target: all } }]";
  }

  @ParameterizedTest
  @ValueSource(strings = {STATUS_QUERY, RECONCILED})
  void noCountermeasureCuresARefundThatFails(String countermeasure) {
    Run run = run("saga", NOT_CANCELLABLE, countermeasure, CHARGE + "undoFails=100%");

    assertThat(run.violated()).isEmpty();
    assertThat(run.figure("amountCharged")).isPositive().isEqualTo(run.overpaid());
  }

  @ParameterizedTest
  @ValueSource(strings = {"saga", "saga-by-events"})
  void aLatePivotIsAViolationUnlessItsStatusIsQueried(String protocol) {
    String steps =
        "system.config.steps=[{ do: open, undo: drop, at: shop }, { do: pay, at: bank, take: 7 euro, of: customer, duration: 0s..2s, cancellable: false }]";

    assertThat(run(protocol, steps).violated()).containsExactly(protocol + "/all-or-nothing");
    Run queried = run(protocol, steps, STATUS_QUERY);
    assertThat(queried.violated()).isEmpty();
    assertThat(queried.result().traffic().answers()).containsOnlyKeys("completed");
  }

  @Test
  void ordersThatAreStillRunningMakeTheFiguresLowerBounds() {
    Run run = run("saga", "recovery=false", "faults=[{ at: 4500ms, crash: { target: depot } }]");

    assertThat(run.result().measurements().value("halfDone"))
        .get()
        .matches(MetricValue::isLowerBound);
  }

  @ParameterizedTest
  @ValueSource(strings = {"try-confirm-cancel", "two-phase-commit"})
  void protocolsThatMustCancelRefuseTheSettingWithTheReason(String protocol) {
    assertThatThrownBy(() -> load(protocol, NOT_CANCELLABLE))
        .isInstanceOf(ScenarioException.class)
        .hasMessageContainingAll("steps[1].cancellable", "must be true, because");
  }
}
