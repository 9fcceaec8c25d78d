package dev.faultline.protocols.transactions.commitment;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.protocols.transactions.Seen;
import java.util.List;
import java.util.Optional;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class ParticipantStateTest {
  private final ParticipantState state = new ParticipantState();

  private static Txid id(long number) {
    return new Txid(1, number);
  }

  private void prepare(long number) {
    state.prepare(
        new Branch(
            id(number),
            id(number),
            List.of(new Seen("k", Optional.of("v" + number))),
            List.of(),
            0,
            List.of()));
  }

  @Test
  void outcomesAreKeptFromTheLowWaterMarkOnAndPresumedAbortedBelowIt() {
    state.finish(id(2), true);
    state.finish(id(3), true);
    state.allDecidedBefore(id(3));
    state.allDecidedBefore(id(1));
    state.finish(id(1), true);

    assertThat(state.over()).containsExactly(id(3));
    assertThat(state.outcome(id(2))).contains(false);
    assertThat(state.outcome(id(3))).contains(true);
    assertThat(state.outcome(id(4))).isEmpty();
  }

  @Test
  void aSnapshotKeepsValuesBranchesOutcomesAndTheLowWaterMark() {
    state.allDecidedBefore(id(2));
    LongStream.of(2, 3, 4).forEach(this::prepare);
    state.finish(id(2), true);
    state.finish(id(3), false);
    ParticipantState restored = new ParticipantState();

    restored.restore(state.snapshot());

    assertThat(restored.value("k")).contains("v2");
    assertThat(restored.inDoubt()).map(Branch::id).containsExactly(id(4));
    assertThat(restored.over()).containsExactly(id(2), id(3));
    assertThat(restored.oldest()).isEqualTo(id(2));
  }
}
