package dev.faultline.protocols.kafka.log;

import static dev.faultline.protocols.kafka.fixtures.Fixtures.PRODUCER;
import static dev.faultline.protocols.kafka.fixtures.Fixtures.batch;
import static dev.faultline.protocols.kafka.fixtures.Fixtures.entryAfter;
import static dev.faultline.protocols.kafka.fixtures.Fixtures.logOf;
import static dev.faultline.protocols.kafka.fixtures.Fixtures.marker;
import static dev.faultline.protocols.kafka.fixtures.Fixtures.transactional;
import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.testkit.FakeDisk;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Follows KIP-98 and Kafka's {@code ProducerAppendInfo}. */
class ProducerStatesTest {
  private final PartitionLog log = logOf(new FakeDisk().journal("log"));
  private final ProducerStates states = log.producers();

  @Test
  void lastFiveBatchesAreRecognizedAsDuplicates() {
    List<LogEntry> entries = IntStream.range(0, 6).mapToObj(i -> append(batch(i))).toList();
    assertThat(states.duplicateOf(batch(0))).isNull();
    assertThat(states.duplicateOf(batch(1))).isEqualTo(entries.get(1));
    assertThat(states.duplicateOf(batch(PRODUCER.bumped(), 1))).isNull();
  }

  @ParameterizedTest
  @CsvSource({"0, 1, false", "0, 2, true", "0, 3, false", "1, 0, true", "1, 2, false"})
  void sequencesCountRecordsAndRestartInEachEpoch(int epoch, int sequence, boolean accepted) {
    append(batch(0, 1));
    assertThat(states.isInSequence(batch(new ProducerEpoch(PRODUCER.id(), epoch), sequence)))
        .isEqualTo(accepted);
  }

  @Test
  void markerFencesEarlierEpochs() {
    append(marker(false));
    assertThat(states.isFenced(PRODUCER)).isTrue();
    assertThat(states.isFenced(PRODUCER.bumped())).isFalse();
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void transactionIsStableOnceItsMarkerIsReplicated(boolean commit) {
    append(batch(ProducerEpoch.NONE, 0));
    LogEntry first = append(transactional(0));
    append(transactional(1));
    assertThat(states.lastStableOffset(0)).isZero();
    assertThat(states.lastStableOffset(3)).isEqualTo(1);

    append(marker(commit));
    assertThat(states.lastStableOffset(3)).isEqualTo(1);
    assertThat(states.lastStableOffset(4)).isEqualTo(4);
    assertThat(states.isAborted(first)).isEqualTo(!commit);
  }

  private LogEntry append(RecordBatch batch) {
    LogEntry entry = entryAfter(log.end(), 0, batch);
    log.append(entry);
    return entry;
  }
}
