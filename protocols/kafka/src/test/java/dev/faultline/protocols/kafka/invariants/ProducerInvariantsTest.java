package dev.faultline.protocols.kafka.invariants;

import static dev.faultline.protocols.kafka.fixtures.Fixtures.B2;
import static dev.faultline.protocols.kafka.fixtures.Fixtures.C1;
import static dev.faultline.protocols.kafka.fixtures.Fixtures.P0;
import static dev.faultline.protocols.kafka.fixtures.Fixtures.P1;
import static dev.faultline.protocols.kafka.fixtures.Fixtures.PRODUCER;
import static dev.faultline.protocols.kafka.fixtures.Fixtures.batch;
import static dev.faultline.protocols.kafka.fixtures.Fixtures.marker;
import static dev.faultline.protocols.kafka.fixtures.Fixtures.position;
import static dev.faultline.protocols.kafka.fixtures.Fixtures.transactional;
import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.protocols.kafka.KafkaFact.Acknowledged;
import dev.faultline.protocols.kafka.KafkaFact.BecameLeader;
import dev.faultline.protocols.kafka.KafkaFact.CommitRequested;
import dev.faultline.protocols.kafka.KafkaFact.SendFailed;
import dev.faultline.protocols.kafka.KafkaFact.TransactionEnded;
import dev.faultline.protocols.kafka.KafkaFact.TransactionOutcome;
import dev.faultline.protocols.kafka.config.Acks;
import dev.faultline.protocols.kafka.fixtures.FactScript;
import org.junit.jupiter.api.Test;

class ProducerInvariantsTest extends InvariantFixture {

  @Test
  void earlyAcknowledgementIsExcusedByAcksOne() {
    script.append(batch(0)).acknowledge();
    assertThat(violations()).containsExactly("acknowledged-is-committed");

    settings.producer("acks", Acks.LEADER);
    assertThat(violations()).isEmpty();
  }

  @Test
  void acknowledgementOfAnotherBatch() {
    script.write(batch(0)).report(C1, new Acknowledged(P0, position(0, 1), batch(1)));
    assertThat(violations()).containsExactly("acknowledged-is-committed");
  }

  @Test
  void duplicateIsExcusedOnlyByRetriesWithoutIdempotence() {
    script.write(batch(0), batch(0));
    assertThat(violations()).containsExactly("no-duplicates");

    settings.producer("enable.idempotence", false);
    assertThat(violations()).isEmpty();

    settings.producer("retries", 0);
    assertThat(violations()).containsExactly("no-duplicates");
  }

  @Test
  void failedSendExcusesDuplicatesInLaterEpochs() {
    script
        .write(batch(0))
        .report(C1, new SendFailed(P0, PRODUCER))
        .write(batch(PRODUCER.bumped(), 0));
    assertThat(violations()).isEmpty();
  }

  @Test
  void failedSendExcusesNoDuplicateInItsOwnEpoch() {
    script.write(batch(0)).report(C1, new SendFailed(P0, PRODUCER)).write(batch(0));
    assertThat(violations()).containsExactly("no-duplicates");
  }

  @Test
  void reorderingIsExcusedWithoutIdempotence() {
    script.write(batch(1), batch(0));
    assertThat(violations()).containsExactly("partition-order");

    settings.producer("enable.idempotence", false);
    assertThat(violations()).isEmpty();
  }

  @Test
  void tornTransactionIsExcusedInVersionOne() {
    begin().report(C1, new CommitRequested(PRODUCER)).write(marker(true));
    assertThat(violations()).isEmpty();

    script.in(P1).write(transactional(1), marker(false));
    assertThat(violations()).containsExactly("atomic-transactions");

    settings.broker("transaction.version", 1);
    assertThat(violations()).isEmpty();
  }

  @Test
  void commitThatNobodyRequested() {
    begin().write(marker(true));
    assertThat(violations()).containsExactly("atomic-transactions");
  }

  @Test
  void abortOfAConfirmedCommit() {
    begin()
        .report(C1, new CommitRequested(PRODUCER))
        .report(C1, new TransactionEnded(PRODUCER, TransactionOutcome.COMMITTED))
        .write(marker(false));
    assertThat(violations()).containsExactly("atomic-transactions");
  }

  @Test
  void writeAfterItsMarker() {
    begin().write(marker(false), transactional(1));
    assertThat(violations()).containsExactly("no-hanging-transaction");
  }

  @Test
  void transactionMustEnd() {
    begin().process(0, 1);
    assertThat(waiverAtRest("at-least-once")).contains("waived because a transaction never ended");
    assertThat(violationsAtRest()).containsExactly("no-hanging-transaction", "catches-up");

    script.write(marker(false));
    assertThat(violationsAtRest()).isEmpty();
  }

  @Test
  void versionOneTransactionMayHangOnlyAfterACoordinatorChange() {
    settings.broker("transaction.version", 1);
    begin().process(0, 1);
    assertThat(violationsAtRest()).containsExactly("no-hanging-transaction", "catches-up");

    script.report(B2, new BecameLeader(settings.build().layout().partitions().getLast(), 1));
    assertThat(violationsAtRest()).isEmpty();

    settings.broker("transaction.version", 2);
    assertThat(violationsAtRest()).containsExactly("no-hanging-transaction", "catches-up");
  }

  @Test
  void versionOneExcusesNoDuplicateOfAProducer() {
    settings.broker("transaction.version", 1);
    begin().write(transactional(0), marker(true));
    assertThat(violations()).containsExactly("no-duplicates");
  }

  @Test
  void acksZeroWritesNoDuplicate() {
    settings.producer("acks", Acks.NONE);
    script.write(batch(0), batch(0));
    assertThat(violations()).containsExactly("no-duplicates");
  }

  private FactScript begin() {
    settings.producer("transactional.id", "tx");
    return script.write(transactional(0));
  }
}
