package dev.faultline.scenario;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.faultline.check.Violation;
import dev.faultline.figures.FigureValue;
import dev.faultline.figures.Problem;
import dev.faultline.protocols.business.Books.Shift;
import dev.faultline.protocols.business.BusinessFact.Ended;
import dev.faultline.protocols.business.BusinessFact.OfService;
import dev.faultline.protocols.business.BusinessFact.Unmatched;
import dev.faultline.protocols.transactions.commitment.Txid;
import dev.faultline.simulation.Options;
import dev.faultline.simulation.RunResult;
import dev.faultline.simulation.Simulation;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Steps that take effect after their caller gave up, and the countermeasures. */
class OutsidePaymentTest {
  private static final Protocols PROTOCOLS = Protocols.installed();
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
      workload: { service: orders, clients: 4, rate: 20/s, open: unlimited, timeout: 20s, keys: { count: 30 } }
      """;

  /** A run, with what the bank's balances say that each customer paid. */
  private record Run(RunResult result, Map<String, Long> paid, Set<Txid> completed) {
    long overpaid() {
      return paid.values().stream().mapToLong(Long::longValue).sum() - PRICE * completed.size();
    }

    long figure(String key) {
      return result.measurements().value(key).orElseThrow().knownAmount().orElseThrow().longValue();
    }

    List<String> violated() {
      return result.violations().stream().map(Violation::check).toList();
    }
  }

  private static Scenario load(String protocol, String... overrides) {
    return new ScenarioLoader(PROTOCOLS)
        .parse(String.format(Locale.ROOT, SHOP, protocol), "shop", List.of(overrides));
  }

  private static Run run(String protocol, String... overrides) {
    Map<String, Long> paid = new HashMap<>();
    Set<Txid> completed = new HashSet<>();
    Consumer<Optional<Shift>> book =
        shift -> shift.ifPresent(it -> paid.put(it.shelf(), OPENING - it.left()));
    PreparedRun run = load(protocol, overrides).prepare(PROTOCOLS);
    Options options =
        Options.DEFAULT
            .keepGoing(true)
            .observing((fact, node, time, event) -> {
              switch (fact) {
                case OfService entry -> book.accept(entry.shift());
                case Unmatched entry -> book.accept(entry.shift());
                case Ended ended when ended.completed() -> completed.add(ended.id());
                default -> {}
              }
            });
    return new Run(
        new Simulation(run.deployment(), run.settings(), options).run(), paid, completed);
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
    assertThat(run.violated()).isEmpty();
    assertThat(run.figure("customersCharged"))
        .isEqualTo(customers)
        .isLessThan(run.figure("halfDone"));
    assertThat(run.result().measurements().problems())
        .map(Problem::summary)
        .containsExactly(
            customers + " customers paid " + run.overpaid() + " euro in all and have no order");
  }

  @Test
  void withoutAnIdempotencyKeyEachRetryChargesAgain() {
    Run run = run("saga", NO_KEY, CHARGE + "within=1s", "system.config.steps[2].refuses=0%");

    assertThat(run.violated()).containsExactly("saga/exactly-once");
    assertThat(run.figure("duplicatesKept")).isPositive().isEqualTo(run.overpaid() / PRICE);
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
        .containsInstanceOf(FigureValue.AtLeast.class);
  }

  @ParameterizedTest
  @ValueSource(strings = {"try-confirm-cancel", "two-phase-commit"})
  void protocolsThatMustCancelRefuseTheSettingWithTheReason(String protocol) {
    assertThatThrownBy(() -> load(protocol, NOT_CANCELLABLE))
        .isInstanceOf(ScenarioException.class)
        .hasMessageContainingAll("steps[1].cancellable", "must be true, because");
  }
}
