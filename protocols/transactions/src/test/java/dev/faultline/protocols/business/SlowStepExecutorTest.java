package dev.faultline.protocols.business;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.protocols.business.StepLedger.State;
import dev.faultline.protocols.orders.OrdersOperation.Order;
import dev.faultline.protocols.transactions.commitment.Txid;
import dev.faultline.testkit.ConfigOverrides;
import dev.faultline.testkit.FakeContext;
import dev.faultline.testkit.FakeContext.FakeTimer;
import dev.faultline.values.Share;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** A charge of 2 money takes 100 ms, and its customer has 4. */
class SlowStepExecutorTest {
  private static final Order ORDER = new Order("k1", "k2");
  private static final Txid A = new Txid(1, 1);
  private static final Txid B = new Txid(1, 2);
  private static final Txid C = new Txid(1, 3);

  private final FakeContext<Object> context = new FakeContext<>("n2");
  private final StepLedger books = new StepLedger(4);
  private final List<State> written = new ArrayList<>();
  private int finished;
  private StepExecutor executor = newExecutor();
  private Step charge = TestWorkflows.with("charge", "duration", TestWorkflows.millis(100)).get(1);

  private StepExecutor newExecutor() {
    return new StepExecutor(
        context,
        books,
        new StepRules(),
        WorkflowDefinition.ISOLATION,
        entry -> {
          books.enter(entry);
          written.add(entry.state());
        },
        () -> finished++);
  }

  private void set(String setting, Object value) {
    charge = ConfigOverrides.with(charge, setting, Optional.of(value));
  }

  private void pass(long millis) {
    context.runFor(Duration.ofMillis(millis));
  }

  private long balance() {
    return books.left(charge.shelf(ORDER).orElseThrow());
  }

  /** Sends a request without a key, and returns the timer of its execution. */
  private FakeTimer attempt() {
    executor.carryOutWithoutKey(A, ORDER, charge);
    return context.timer("step");
  }

  @Test
  void aStepTakesEffectAtTheEndOfItsDurationWhichARetryDoesNotExtend() {
    executor.carryOut(A, ORDER, charge);
    pass(99);
    executor.carryOut(A, ORDER, charge);
    assertThat(written).isEmpty();
    assertThat(executor.isInProgress(A, ORDER, WorkflowDefinition.STEPS.getFirst())).isFalse();
    pass(1);

    assertThat(written).containsExactly(State.DONE);
    assertThat(finished).isOne();
    assertThat(executor.isInProgress(A, ORDER, charge)).isFalse();
  }

  @Test
  void workForAnOrderThatHasEndedHasNoEffect() {
    executor.carryOut(A, ORDER, charge);
    executor.undoBefore(B);
    pass(100);
    executor.carryOut(B, ORDER, charge);
    books.allOverBefore(C);
    pass(100);

    assertThat(written).isEmpty();
  }

  @Test
  void aRequestWithoutAKeyChargesAgainWhileTheBalanceLasts() {
    set("idempotencyKey", false);
    for (int i = 0; i < 3; i++) {
      attempt().fire();
    }

    assertThat(written).containsExactly(State.DONE, State.DUPLICATE);
    assertThat(balance()).isZero();
  }

  @Test
  void aCompensationStopsCancellableDuplicatesAndLaterRequests() {
    set("idempotencyKey", false);
    attempt().fire();
    attempt();
    executor.undo(A, ORDER, charge, false);
    pass(100);
    attempt();
    pass(100);

    assertThat(written).containsExactly(State.DONE, State.UNDONE);
  }

  @Test
  void anInstantStepWithoutAKeyIsExecutedForEachRequest() {
    charge = WorkflowDefinition.STEPS.get(1);
    set("idempotencyKey", false);
    attempt();
    attempt();

    assertThat(written).containsExactly(State.DONE, State.DUPLICATE);
  }

  @Test
  void aStepWhoseStatusIsQueriedIsCompensatedOnlyAfterItHasEnded() {
    set("cancellable", false);
    set("statusQuery", true);
    executor.carryOut(A, ORDER, charge);
    executor.undo(A, ORDER, charge, false);
    executor.refuse(A, ORDER, charge);
    pass(100);
    executor.undo(A, ORDER, charge, false);

    assertThat(written).containsExactly(State.DONE, State.UNDONE);
  }

  private void chargeLate() {
    set("cancellable", false);
    set("reconcileEvery", Duration.ofSeconds(1));
    executor.carryOut(A, ORDER, charge);
    executor.undo(A, ORDER, charge, false);
    pass(100);
  }

  @Test
  void aLateChargeIsRefundedAtTheNextWholeIntervalSinceTheServerStarted() {
    pass(300);
    executor = newExecutor();
    pass(1200);
    chargeLate();
    pass(699);
    assertThat(balance()).isEqualTo(2);
    pass(1);

    assertThat(written).containsExactly(State.UNDONE, State.LATE, State.RECONCILED);
    assertThat(balance()).isEqualTo(4);
    assertThat(finished).isOne();
  }

  @Test
  void aRefundThatFailsInReconciliationIsNotTriedAgain() {
    set("undoFails", Share.ALL);
    chargeLate();
    pass(5000);

    assertThat(written).containsExactly(State.UNDONE, State.LATE, State.UNRECONCILED);
    assertThat(balance()).isEqualTo(2);
  }

  @Test
  void anOverlappingExecutionThatFinishesSecondIsADuplicate() {
    set("idempotencyKey", false);
    FakeTimer first = attempt();
    FakeTimer second = attempt();
    first.fire();
    second.fire();

    assertThat(written).containsExactly(State.DONE, State.DUPLICATE);
  }

  @Test
  void aStepKeepsWorkingWhenAnotherOfItsOrderFinishes() {
    executor.carryOut(A, ORDER, charge);
    FakeTimer charging = context.timer("step");
    executor.carryOut(
        A, ORDER, TestWorkflows.with("open", "duration", TestWorkflows.millis(1)).getFirst());
    pass(1);
    charging.fire();

    assertThat(written).containsExactly(State.DONE, State.DONE);
  }
}
