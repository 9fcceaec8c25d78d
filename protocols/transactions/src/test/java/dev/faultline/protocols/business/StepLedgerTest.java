package dev.faultline.protocols.business;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.protocols.business.StepLedger.Entry;
import dev.faultline.protocols.business.StepLedger.Shift;
import dev.faultline.protocols.business.StepLedger.State;
import dev.faultline.protocols.transactions.commitment.Txid;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class StepLedgerTest {
  private static final Txid A = new Txid(1, 1);
  private static final Txid B = new Txid(1, 2);
  private static final Txid C = new Txid(1, 3);

  private final StepLedger books = new StepLedger(100);

  private Entry enter(Txid id, String step, State state, String shelf, long taken) {
    long found = books.left(shelf);
    Entry entry =
        books.next(id, step, state, Optional.of(new Shift(shelf, taken, found, found - taken)));
    books.enter(entry);
    return entry;
  }

  @Test
  void onlyTheReversibleStepsOfOtherOrdersMayStillAddToABalance() {
    enter(A, "pay", State.DONE, "cash", 3);
    enter(A, "book", State.DONE, "rooms", 1);
    enter(A, "tip", State.SETTLED, "cash", 20);
    enter(B, "pay", State.DONE, "cash", 5);

    assertThat(books.unsettled("cash", A)).isEqualTo(5);
    assertThat(books.unsettled("cash", C)).isEqualTo(8);
    assertThat(books.held()).isEqualTo(9);
  }

  @Test
  void theLowWaterMarkOnlyAdvancesAndDropsEarlierOrdersExceptTheirUnmatchedEntries() {
    enter(A, "pay", State.REFUSED, "cash", 0);
    Entry late = enter(A, "pay", State.LATE, "cash", 3);
    Entry open = enter(B, "pay", State.DONE, "cash", 3);
    assertThat(books.unsettledBefore(C)).containsExactly(B);

    books.allOverBefore(B);
    books.allOverBefore(A);

    assertThat(books.entries()).containsExactly(late, open);
    assertThat(Stream.of(A, B).filter(books::isOver)).containsExactly(A);
  }

  @Test
  void reconciliationHandlesTheOldestExecutionOfItsOwnOrderAndStep() {
    Entry otherOrder = enter(B, "pay", State.LATE, "cash", 3);
    Entry otherStep = enter(A, "book", State.LATE, "rooms", 1);
    enter(A, "pay", State.DUPLICATE, "cash", 3);
    Entry newer = enter(A, "pay", State.DUPLICATE, "cash", 3);
    enter(A, "pay", State.UNRECONCILED, "cash", 0);

    assertThat(books.toReconcile()).containsExactly(otherOrder, otherStep, newer);
  }

  @Test
  void aSnapshotAndTheLogRebuildTheSameLedger() {
    List<StepLedger.Change> log = new ArrayList<>();
    log.add(enter(A, "book", State.SETTLED, "rooms", 1));
    books.allOverBefore(B);
    log.add(enter(B, "pay", State.DONE, "cash", 5));

    for (List<StepLedger.Change> records : List.of(log, books.snapshot())) {
      StepLedger rebuilt = new StepLedger(100);
      records.forEach(rebuilt::apply);

      assertThat(
              List.of(
                  rebuilt.left("rooms"),
                  rebuilt.left("cash"),
                  rebuilt.held(),
                  rebuilt.unsettled("cash", C)))
          .containsExactly(99L, 95L, 5L, 5L);
      assertThat(rebuilt.entries()).isEqualTo(books.entries());
      assertThat(rebuilt.next(C, "pay", State.DONE, Optional.empty()).number()).isEqualTo(3);
    }
  }
}
