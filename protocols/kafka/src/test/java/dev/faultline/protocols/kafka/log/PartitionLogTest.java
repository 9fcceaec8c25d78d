package dev.faultline.protocols.kafka.log;

import static dev.faultline.protocols.kafka.fixtures.Fixtures.batch;
import static dev.faultline.protocols.kafka.fixtures.Fixtures.entryAfter;
import static dev.faultline.protocols.kafka.fixtures.Fixtures.logOf;
import static dev.faultline.protocols.kafka.fixtures.Fixtures.position;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import dev.faultline.disk.Journal;
import dev.faultline.disk.Stored;
import dev.faultline.testkit.FakeDisk;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PartitionLogTest {
  private final FakeDisk disk = new FakeDisk();
  private final Journal<LogEntry> journal = disk.journal("wal");
  private final PartitionLog log = logOf(journal, 1, 1, 3, 3, 5);

  /** KIP-279: the answer is the largest epoch that does not exceed the requested one. */
  @ParameterizedTest
  @CsvSource({"1, 1, 2", "2, 1, 2", "3, 3, 4", "4, 3, 4", "5, 5, 5"})
  void epochEndsWhereTheNextBegins(int requested, int epoch, long offset) {
    assertThat(log.endOfEpoch(requested)).isEqualTo(position(epoch, offset));
    assertThat(new PartitionLog(journal).endOfEpoch(requested)).isEqualTo(position(epoch, offset));
  }

  @Test
  void recoveryDropsEverythingFromADamagedBatchOn() {
    disk.wal().damage(2);
    assertThat(new PartitionLog(journal).end()).isEqualTo(position(1, 2));
    assertThat(journal.size()).isEqualTo(2);
  }

  @Test
  void recoveryDropsTheTailOfALostTruncation() {
    List<Stored<Object>> before = disk.wal().copy();
    log.truncateTo(2);
    log.append(entryAfter(log.end(), 6, batch(2)));
    disk.wal().bringBackEndOf(before);
    assertThat(new PartitionLog(journal).end()).isEqualTo(position(6, 3));
  }

  @Test
  void truncationForgetsEpochsAndSequences() {
    log.truncateTo(2);
    assertThat(log.producers().duplicateOf(batch(2))).isNull();
    assertThat(log.producers().isInSequence(batch(2))).isTrue();

    log.append(entryAfter(log.end(), 6, batch(2)));
    assertThat(log.endOfEpoch(5)).isEqualTo(position(1, 2));
  }

  @Test
  void truncationRemovesWholeBatches() {
    log.append(entryAfter(log.end(), 5, batch(5, 6)));
    log.truncateTo(6);
    assertThat(log.endOffset()).isEqualTo(5);
  }

  @Test
  void readRespectsBothLimitsButReturnsAnOversizedFirstBatch() {
    assertThat(log.read(1, 3, 9)).extracting(LogEntry::baseOffset).containsExactly(1L, 2L);
    assertThat(log.read(1, 5, 3)).hasSize(3);
    assertThat(log.read(1, 5, 0)).hasSize(1);
    assertThat(log.read(3, 3, 9)).isEmpty();
  }

  @Test
  void aBatchMustStartAtTheEndOfTheLog() {
    assertThatIllegalStateException()
        .isThrownBy(() -> log.append(entryAfter(position(5, 6), 5, batch(6))))
        .withMessageContaining("an appended batch must start at the log end offset 5");
  }

  @Test
  void anAppendIsRefusedIfTheJournalDiffersFromTheLog() {
    journal.truncate(3);
    assertThatIllegalStateException()
        .isThrownBy(() -> log.append(entryAfter(log.end(), 5, batch(5))))
        .withMessageContaining("5 batches, not 3");
  }

  @Test
  void aTruncationIsRefusedIfTheJournalDiffersFromTheLog() {
    journal.truncate(3);
    assertThatIllegalStateException()
        .isThrownBy(() -> log.truncateTo(2))
        .withMessageContaining("5 batches, not 3");
  }

  @Test
  void anEmptyPrefixHasNoPosition() {
    assertThatIllegalStateException()
        .isThrownBy(() -> log.positionAt(0))
        .withMessageContaining("from 1 to 5");
  }

  @Test
  void aPrefixCannotEndBeyondTheLog() {
    assertThatIllegalStateException()
        .isThrownBy(() -> log.positionAt(6))
        .withMessageContaining("from 1 to 5");
  }
}
