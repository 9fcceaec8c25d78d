package dev.faultline.protocols.kafka.producer;

import static dev.faultline.protocols.kafka.fixtures.Fixtures.P0;
import static dev.faultline.protocols.kafka.fixtures.Fixtures.PRODUCER;
import static dev.faultline.protocols.kafka.fixtures.Fixtures.batch;
import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.protocols.kafka.config.ProducerConfig;
import dev.faultline.protocols.kafka.fixtures.SetupBuilder;
import dev.faultline.protocols.kafka.log.LogRecord.Data;
import dev.faultline.protocols.kafka.log.ProducerEpoch;
import dev.faultline.protocols.kafka.log.RecordBatch;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Follows KIP-98 and KIP-360. A batch holds two records. */
class PartitionQueueTest {
  private PartitionQueue queue = new PartitionQueue(P0, ProducerConfig.DEFAULT, 2);

  @Test
  void batchClosesWhenItIsFullOrSent() {
    append(0);
    append(1);
    append(2);
    assertThat(dispatch()).isEqualTo(batch(0, 1));
    assertThat(dispatch()).isEqualTo(batch(2));
    append(3);
    assertThat(dispatch()).isEqualTo(batch(3));
  }

  @Test
  void sixthBatchWaitsForTheFirst() {
    List<ProducerBatch> sent = send(5);
    append(5);
    queue.remove(sent.get(1));
    assertThat(queue.next()).isNull();

    queue.remove(sent.getFirst());
    assertThat(dispatch()).isEqualTo(batch(5));
  }

  @Test
  void retriesKeepTheirSequenceAndGoOneAtATime() {
    List<ProducerBatch> sent = send(2);
    append(2);
    sent.forEach(each -> each.inFlight = false);
    assertThat(dispatch()).isEqualTo(batch(0));
    assertThat(queue.next()).isNull();

    queue.remove(sent.getFirst());
    assertThat(dispatch()).isEqualTo(batch(1));
  }

  @Test
  void gapRenumbersTheRestInANewEpochOnceNothingIsInFlight() {
    List<ProducerBatch> sent = send(2);
    append(2);
    queue.remove(sent.getFirst());
    queue.noteSequenceGap();
    assertThat(queue.next()).isNull();

    sent.getLast().inFlight = false;
    assertThat(dispatch())
        .isEqualTo(new RecordBatch(PRODUCER.bumped(), 0, false, batch(1).records()));
    assertThat(dispatch())
        .isEqualTo(new RecordBatch(PRODUCER.bumped(), 1, false, batch(2).records()));
  }

  @Test
  void withoutIdempotenceEachFailureReversesTheOrder() {
    ProducerConfig config =
        new SetupBuilder().producer("enable.idempotence", false).build().config().producer();
    queue = new PartitionQueue(P0, config, 1);
    List<ProducerBatch> first = List.of(append(0), append(1), append(2));
    assertThat(sendAndFail(3)).isEqualTo(first);
    assertThat(sendAndFail(3)).isEqualTo(first.reversed());
    assertThat(sendAndFail(3)).isEqualTo(first);
  }

  /** A batch that is in flight to a former leader does not count on the connection to the next. */
  @ParameterizedTest
  @CsvSource({"1, false", "2, true"})
  void withoutIdempotenceOnlyALimitOfOneAppliesToThePartition(int limit, boolean sendsMore) {
    ProducerConfig config =
        new SetupBuilder()
            .producer("enable.idempotence", false)
            .producer("max.in.flight.requests.per.connection", limit)
            .build()
            .config()
            .producer();
    queue = new PartitionQueue(P0, config, 1);
    for (int number = 0; number < limit; number++) {
      queue.dispatch(append(number), ProducerEpoch.NONE);
    }
    append(limit);
    assertThat(queue.next() != null).isEqualTo(sendsMore);
  }

  private List<ProducerBatch> sendAndFail(int batches) {
    List<ProducerBatch> sent = new ArrayList<>();
    for (int i = 0; i < batches; i++) {
      sent.add(queue.next());
      queue.dispatch(sent.getLast(), ProducerEpoch.NONE);
    }
    for (ProducerBatch batch : sent) {
      batch.inFlight = false;
      queue.requeue(batch);
    }
    return sent;
  }

  private List<ProducerBatch> send(int batches) {
    List<ProducerBatch> sent = new ArrayList<>();
    for (int i = 0; i < batches; i++) {
      sent.add(append(i));
      dispatch();
    }
    return sent;
  }

  private ProducerBatch append(int number) {
    return queue.append(new Data(PRODUCER.id(), number), delivery -> {}, 0);
  }

  private RecordBatch dispatch() {
    return queue.dispatch(queue.next(), PRODUCER);
  }
}
