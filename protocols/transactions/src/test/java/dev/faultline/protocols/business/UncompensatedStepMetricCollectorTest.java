package dev.faultline.protocols.business;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.diagnostic.Diagnostic;
import dev.faultline.figures.Measurements;
import dev.faultline.figures.Metric;
import dev.faultline.figures.MetricValue;
import dev.faultline.figures.Problem;
import dev.faultline.protocols.business.BusinessFact.CarriedOut;
import dev.faultline.protocols.business.BusinessFact.Ended;
import dev.faultline.protocols.business.BusinessFact.Reconciled;
import dev.faultline.protocols.business.BusinessFact.Resumed;
import dev.faultline.protocols.business.BusinessFact.SetAside;
import dev.faultline.protocols.business.BusinessFact.Undone;
import dev.faultline.protocols.business.BusinessFact.UnmatchedEffect;
import dev.faultline.protocols.business.StepLedger.Shift;
import dev.faultline.protocols.orders.OrdersOperation.Order;
import dev.faultline.protocols.replicated.Session;
import dev.faultline.protocols.transactions.commitment.RequestFact.Attempted;
import dev.faultline.protocols.transactions.commitment.RequestStarted;
import dev.faultline.protocols.transactions.commitment.Txid;
import dev.faultline.trace.Fact;
import dev.faultline.values.NodeId;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A charge takes 2 money from a customer, and a reservation 1 piece of an item. */
class UncompensatedStepMetricCollectorTest {
  private static final Plan PLAN = TestWorkflows.plan(WorkflowDefinition.STEPS);
  private static final long RECOVERY = 1000;
  private static final Txid A = new Txid(1, 1);
  private static final Txid B = new Txid(1, 2);
  private static final Txid C = new Txid(1, 3);
  private static final Session C1 = new Session(NodeId.of("c1"), 7);

  private UncompensatedStepMetricCollector collector =
      new UncompensatedStepMetricCollector(PLAN, RECOVERY);
  private long line;

  private void at(long time, Fact... facts) {
    Stream.of(facts).forEach(fact -> collector.on(fact, NodeId.of("n2"), time));
  }

  private static Optional<Shift> shift(String step, String customer) {
    return PLAN.step(step).shelf(new Order(customer, "x")).map(shelf -> new Shift(shelf, 0, 0, 0));
  }

  private Fact did(Txid id, String step, String customer) {
    return new CarriedOut(++line, id, step, shift(step, customer));
  }

  private Fact undid(Txid id, String step) {
    return new Undone(++line, id, step, shift(step, "any"));
  }

  private Fact chargedAgain(Txid id) {
    return new UnmatchedEffect(++line, id, "charge", shift("charge", "ann"), true);
  }

  private Fact reconciled(Txid id, boolean undone) {
    return new Reconciled(++line, id, "charge", Optional.empty(), undone);
  }

  private Measurements measured() {
    return collector.measure(2 * RECOVERY);
  }

  private MetricValue figure(String name) {
    return measured().value(name).orElseThrow();
  }

  private List<Long> counts() {
    return Stream.of("halfDone", "customersCharged", "amountCharged", "duplicatesKept")
        .map(name -> (long) figure(name).amount())
        .toList();
  }

  @Test
  void failedOrdersCountWithTheirCustomersAndWhatTheyPaid() {
    at(
        0,
        did(A, "charge", "ann"),
        did(A, "reserve", "ann"),
        did(B, "charge", "ann"),
        did(C, "charge", "bob"));
    at(1, new SetAside(A, "reserve"), new SetAside(B, "charge"), new Ended(C, false));

    assertThat(counts()).containsExactly(3L, 2L, 6L, 0L);
    assertThat(figure("refundDelay").isMeasured()).isFalse();
    assertThat(measured().problems())
        .map(Problem::summary)
        .singleElement()
        .asString()
        .startsWith("2 customers paid 6 money");
    assertThat(measured().notes())
        .singleElement()
        .asString()
        .contains(
            "3 failed orders",
            "(2 set aside",
            ", 1 reported as compensated)",
            "charge keeps 6 money of 2 customers; reserve keeps 1 piece of 1 item");
    assertThat(measured().inapplicable())
        .map(Metric::name)
        .containsOnly("duplicatesKept", "refundDelay");
  }

  @ParameterizedTest
  @CsvSource({
    "true, (1 set aside after a compensation failed)",
    "false, (1 reported as compensated)"
  })
  void anOrderThatKeepsOnlyAnItemChargesNoCustomer(boolean setAside, String cause) {
    at(0, did(A, "reserve", "ann"), setAside ? new SetAside(A, "reserve") : new Ended(A, false));

    assertThat(counts()).containsExactly(1L, 0L, 0L, 0L);
    assertThat(measured().problems())
        .map(Problem::summary)
        .containsExactly("1 order stays half done");
    assertThat(measured().notes()).singleElement().asString().contains(cause + ": reserve keeps");
  }

  @Test
  void completedAndCompensatedOrdersLeaveNothingAndOnlyPaymentsWaitForRefunds() {
    at(10, did(A, "charge", "ann"), did(A, "reserve", "ann"), did(B, "charge", "bob"));
    at(
        20,
        did(C, "open", "cy"),
        did(C, "charge", "cy"),
        did(C, "reserve", "cy"),
        new Ended(C, true));
    at(40, undid(B, "charge"), new Ended(B, false));
    at(50, undid(A, "charge"));
    at(90, undid(A, "reserve"), new Ended(A, false));

    assertThat(counts()).containsOnly(0L);
    assertThat(figure("refundDelay").amount()).isEqualTo(40);
    assertThat(measured().problems()).isEmpty();
    assertThat(measured().notes()).isEmpty();
    assertThat(measured().inapplicable())
        .map(Metric::name)
        .containsOnly("customersCharged", "amountCharged", "duplicatesKept", "refundDelay");
  }

  @ParameterizedTest
  @CsvSource({
    "charge, customersCharged refundDelay",
    "charge reserve, halfDone customersCharged duplicatesKept refundDelay"
  })
  void aFigureThatNoStepCanRaiseIsNotMeasured(String leftOut, String unmeasured) {
    List<Step> steps =
        WorkflowDefinition.STEPS.stream().filter(step -> !leftOut.contains(step.name())).toList();
    collector = new UncompensatedStepMetricCollector(TestWorkflows.plan(steps), RECOVERY);

    assertThat(measured().values())
        .filteredOn(value -> !value.isMeasured())
        .map(value -> value.metric().name())
        .containsExactly(unmeasured.split(" ", -1));
    assertThat(measured().inapplicable()).map(Metric::name).contains(unmeasured.split(" ", -1));
  }

  @Test
  void aDuplicateOfACompletedOrderCountsUntilReconciliationHasRefundedIt() {
    collector =
        new UncompensatedStepMetricCollector(
            TestWorkflows.plan(TestWorkflows.with("charge", "idempotencyKey", false)), RECOVERY);
    at(10, did(A, "charge", "ann"), chargedAgain(A), chargedAgain(A), new Ended(A, true));
    at(20, reconciled(A, false));

    assertThat(counts()).containsExactly(0L, 0L, 0L, 2L);
    assertThat(figure("refundDelay").isMeasured()).isFalse();
    assertThat(measured().problems())
        .map(Problem::summary)
        .singleElement()
        .asString()
        .contains("4 money too much");
    assertThat(measured().diagnostics())
        .map(Diagnostic::id)
        .containsExactly("workflow/duplicate-steps");

    at(70, reconciled(A, true), reconciled(A, true));

    assertThat(counts()).containsOnly(0L);
    assertThat(figure("refundDelay").amount()).isEqualTo(60);
    assertThat(measured().inapplicable()).map(Metric::name).doesNotContain("refundDelay");
  }

  @Test
  void entriesThatARestartRepeatsCountOnce() {
    Fact[] entries = {
      did(A, "charge", "ann"), chargedAgain(A), chargedAgain(A), reconciled(A, true)
    };
    at(0, entries);
    at(1, entries);
    at(2, new Ended(A, false));

    assertThat(counts()).containsExactly(1L, 1L, 4L, 0L);
  }

  @Test
  void aResumedOrderIsRunningAgainAndMakesTheCountsLowerBounds() {
    at(
        0,
        did(A, "charge", "ann"),
        did(B, "charge", "bob"),
        new SetAside(A, "charge"),
        new SetAside(B, "charge"),
        new Resumed(B));

    assertThat(figure("halfDone").isLowerBound()).isTrue();
    assertThat(figure("halfDone").knownAmount()).contains(1.0);
  }

  @Test
  void probesAreLeftOutOfTheFiguresButARequestFromBeforeTheRecoveryIsNoProbe() {
    at(RECOVERY - 1, new RequestStarted(C1, 1));
    at(RECOVERY, new RequestStarted(C1, 2), new Attempted(C1, 2, B), did(B, "charge", "bob"));
    at(RECOVERY, new RequestStarted(C1, 3), new Attempted(C1, 3, C), did(C, "charge", "cy"));
    assertThat(measured().notes()).as("while the probes run").isEmpty();
    at(RECOVERY + 9, new Ended(B, false), undid(C, "charge"));

    assertThat(counts()).containsOnly(0L);
    assertThat(figure("refundDelay").amount()).isZero();
    assertThat(measured().notes()).singleElement().asString().contains("probe orders", "2 money");

    at(RECOVERY + 9, new Attempted(C1, 1, A), did(A, "charge", "ann"), new Ended(A, false));

    assertThat(counts()).containsExactly(1L, 1L, 2L, 0L);
  }

  @Test
  void theAmountIsAFigureOnlyIfCustomersPayInOneResource() {
    Plan twoResources = TestWorkflows.plan(TestWorkflows.with("reserve", "of", Owner.CUSTOMER));

    assertThat(collector.metrics())
        .map(Metric::name)
        .containsExactly(
            "halfDone", "customersCharged", "amountCharged", "duplicatesKept", "refundDelay");

    assertThat(new UncompensatedStepMetricCollector(twoResources, RECOVERY).metrics())
        .map(Metric::name)
        .hasSize(4)
        .doesNotContain("amountCharged");
  }
}
