package dev.faultline.protocols.business;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.protocols.business.StepLedger.State;
import dev.faultline.protocols.orders.OrdersOperation.Order;
import dev.faultline.protocols.transactions.commitment.Txid;
import dev.faultline.testkit.ConfigOverrides;
import dev.faultline.testkit.FakeContext;
import dev.faultline.values.Share;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/** Two customers want the last piece of something. */
class StepExecutorTest {
  private static final Step RESERVE =
      Step.plain("reserve", Optional.of("release"), "stock")
          .taking(new Amount(1, "piece"), Owner.ITEM);
  private static final Order ORDER = new Order("k1", "k2");
  private static final String SHELF = "stock/piece of item k2";
  private static final Txid FIRST = new Txid(1, 1);
  private static final Txid SECOND = new Txid(1, 2);

  private final StepLedger books = new StepLedger(1);

  private StepExecutor executor(Countermeasure... measures) {
    return new StepExecutor(
        new FakeContext<>("n2"), books, new StepRules(), List.of(measures), books::enter);
  }

  private Optional<State> state(Txid id) {
    return books.entry(id, RESERVE.name()).map(StepLedger.Entry::state);
  }

  @Test
  @DisplayName("who finds nothing because of an open order waits, and gets what that gives back")
  void semanticLock() {
    StepExecutor executor = executor(Countermeasure.values());
    executor.carryOut(FIRST, ORDER, RESERVE);
    executor.carryOut(SECOND, ORDER, RESERVE);
    assertThat(state(SECOND)).isEmpty();
    executor.undo(FIRST, ORDER, RESERVE, false);
    assertThat(state(SECOND)).contains(State.DONE);
    assertThat(books.left(SHELF)).isZero();
  }

  @Test
  @DisplayName("who waits for an order that is completed is refused then")
  void soldOut() {
    StepExecutor executor = executor(Countermeasure.values());
    executor.carryOut(FIRST, ORDER, RESERVE);
    executor.carryOut(SECOND, ORDER, RESERVE);
    executor.settle(FIRST);
    assertThat(state(SECOND)).contains(State.REFUSED);
    assertThat(books.held()).isZero();
  }

  @Test
  @DisplayName(
      "what is left of orders that are over is undone, and nobody gets it who waited for one")
  void over() {
    StepExecutor executor = executor(Countermeasure.values());
    executor.carryOut(FIRST, ORDER, RESERVE);
    executor.carryOut(SECOND, ORDER, RESERVE);
    executor.undoBefore(new Txid(2, 1));
    assertThat(state(SECOND)).isEmpty();
    assertThat(books.left(SHELF)).isEqualTo(1);
  }

  @Test
  @DisplayName("without the lock, an order is refused for want of what comes back")
  void dirtyRead() {
    StepExecutor executor = executor(Countermeasure.COMMUTATIVE_UPDATE);
    executor.carryOut(FIRST, ORDER, RESERVE);
    executor.carryOut(SECOND, ORDER, RESERVE);
    assertThat(state(SECOND)).contains(State.REFUSED);
  }

  private long leftAfterUndoingTheFirstOfTwo(Countermeasure... measures) {
    StepLedger plenty = new StepLedger(10);
    StepExecutor executor =
        new StepExecutor(
            new FakeContext<>("n2"), plenty, new StepRules(), List.of(measures), plenty::enter);
    executor.carryOut(FIRST, ORDER, RESERVE);
    executor.carryOut(SECOND, ORDER, RESERVE);
    executor.undo(FIRST, ORDER, RESERVE, false);
    return plenty.left(SHELF);
  }

  @Test
  @DisplayName("adding what was taken, or looking before writing, keeps what others took meanwhile")
  void lostUpdate() {
    assertThat(leftAfterUndoingTheFirstOfTwo(Countermeasure.COMMUTATIVE_UPDATE)).isEqualTo(9);
    assertThat(leftAfterUndoingTheFirstOfTwo(Countermeasure.RE_READ)).isEqualTo(9);
    assertThat(leftAfterUndoingTheFirstOfTwo(Countermeasure.SEMANTIC_LOCK)).isEqualTo(10);
  }

  @Test
  @DisplayName("what is undone before it was done gives nothing back, and is never done")
  void undoneFirst() {
    StepExecutor executor = executor(Countermeasure.values());
    executor.undo(FIRST, ORDER, RESERVE, false);
    executor.carryOut(FIRST, ORDER, RESERVE);
    assertThat(state(FIRST)).contains(State.UNDONE);
    assertThat(books.left(SHELF)).isEqualTo(1);
  }

  @Test
  @DisplayName("who gives an order up refuses what waits, and leaves alone what is done")
  void givenUp() {
    StepExecutor executor = executor(Countermeasure.values());
    executor.carryOut(FIRST, ORDER, RESERVE);
    executor.carryOut(SECOND, ORDER, RESERVE);
    executor.refuse(FIRST, ORDER, RESERVE);
    executor.refuse(SECOND, ORDER, RESERVE);
    executor.undo(FIRST, ORDER, RESERVE, false);
    assertThat(state(SECOND)).contains(State.REFUSED);
    assertThat(books.left(SHELF)).isEqualTo(1);
  }

  @Test
  @DisplayName("whatever is asked for twice happens once")
  void repeated() {
    StepExecutor executor = executor(Countermeasure.values());
    executor.carryOut(FIRST, ORDER, RESERVE);
    executor.carryOut(FIRST, ORDER, RESERVE);
    assertThat(books.left(SHELF)).isZero();
    executor.undo(FIRST, ORDER, RESERVE, false);
    executor.undo(FIRST, ORDER, RESERVE, false);
    assertThat(books.left(SHELF)).isEqualTo(1);
  }

  @Test
  @DisplayName("what cannot be undone stays taken until somebody has mended it")
  void stuck() {
    Step sticky =
        new Step(
            RESERVE.name(),
            RESERVE.undo(),
            RESERVE.at(),
            RESERVE.after(),
            RESERVE.take(),
            RESERVE.of(),
            RESERVE.refuses(),
            Optional.of(Share.ALL),
            RESERVE.pivot(),
            RESERVE.within(),
            Optional.empty(),
            Optional.empty(),
            Optional.empty(),
            Optional.empty(),
            Optional.empty());
    StepExecutor executor = executor(Countermeasure.values());
    executor.carryOut(FIRST, ORDER, sticky);
    executor.undo(FIRST, ORDER, sticky, false);
    executor.undo(FIRST, ORDER, sticky, false);
    assertThat(state(FIRST)).contains(State.STUCK);
    assertThat(books.held()).isEqualTo(1);
    executor.undo(FIRST, ORDER, sticky, true);
    assertThat(books.left(SHELF)).isEqualTo(1);
    assertThat(books.held()).isZero();
  }

  @Test
  void anOrderThatIsUndoneByItsIdStopsWaitingAndLetsTheNextOneProceed() {
    Txid third = new Txid(1, 3);
    StepExecutor executor = executor(Countermeasure.values());
    Stream.of(FIRST, SECOND, third).forEach(id -> executor.carryOut(id, ORDER, RESERVE));
    assertThat(executor.waiting()).isEqualTo(2);

    executor.undo(SECOND);
    executor.undoBefore(third);

    assertThat(Stream.of(FIRST, SECOND, third).map(this::state))
        .containsExactly(Optional.of(State.UNDONE), Optional.empty(), Optional.of(State.DONE));
  }

  @Test
  void aWaiterThatWasServedOrUndoneTakesNothingLater() {
    Txid third = new Txid(1, 3);
    StepExecutor executor = executor(Countermeasure.values());
    Stream.of(FIRST, SECOND, third).forEach(id -> executor.carryOut(id, ORDER, RESERVE));

    executor.undo(SECOND);
    executor.undo(FIRST);

    assertThat(state(SECOND)).isEmpty();
    assertThat(executor.waiting()).isZero();
  }

  @Test
  void aCompensationThatHasFailedKeepsFailingWithoutFurtherEntries() {
    StepExecutor executor = executor(Countermeasure.values());
    executor.carryOut(FIRST, ORDER, RESERVE);
    executor.undo(
        FIRST, ORDER, ConfigOverrides.with(RESERVE, "undoFails", Optional.of(Share.ALL)), false);
    executor.undo(FIRST, ORDER, RESERVE, false);

    assertThat(books.entries())
        .map(StepLedger.Entry::state)
        .containsExactly(State.DONE, State.STUCK);
  }
}
