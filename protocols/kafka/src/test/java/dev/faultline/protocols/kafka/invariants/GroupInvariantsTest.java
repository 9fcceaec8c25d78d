package dev.faultline.protocols.kafka.invariants;

import static dev.faultline.protocols.kafka.fixtures.Fixtures.B1;
import static dev.faultline.protocols.kafka.fixtures.Fixtures.B2;
import static dev.faultline.protocols.kafka.fixtures.Fixtures.B3;
import static dev.faultline.protocols.kafka.fixtures.Fixtures.GROUP;
import static dev.faultline.protocols.kafka.fixtures.Fixtures.OFFSETS;
import static dev.faultline.protocols.kafka.fixtures.Fixtures.P0;
import static dev.faultline.protocols.kafka.fixtures.Fixtures.PRODUCER;
import static dev.faultline.protocols.kafka.fixtures.Fixtures.R1;
import static dev.faultline.protocols.kafka.fixtures.Fixtures.R2;
import static dev.faultline.protocols.kafka.fixtures.Fixtures.batch;
import static dev.faultline.protocols.kafka.fixtures.Fixtures.marker;
import static dev.faultline.protocols.kafka.fixtures.Fixtures.transactional;
import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.protocols.kafka.KafkaFact.PositionReset;
import dev.faultline.protocols.kafka.KafkaFact.Resumed;
import dev.faultline.protocols.kafka.KafkaFact.SegmentsDeleted;
import dev.faultline.protocols.kafka.config.IsolationLevel;
import dev.faultline.protocols.kafka.fixtures.FactScript;
import dev.faultline.protocols.kafka.log.GroupMember;
import dev.faultline.protocols.kafka.log.LogRecord.CommittedOffset;
import dev.faultline.protocols.kafka.log.LogRecord.GroupMetadata;
import dev.faultline.protocols.kafka.log.ProducerEpoch;
import dev.faultline.protocols.kafka.log.RecordBatch;
import dev.faultline.random.Distribution;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class GroupInvariantsTest extends InvariantFixture {

  @Test
  void readAboveTheHighWatermark() {
    script.append(batch(0)).process(0, 1);
    assertThat(violations()).containsExactly("reads-are-committed");
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void onlyReadUncommittedMaySeeOpenOrAbortedTransactions(boolean aborted) {
    settings.producer("transactional.id", "tx");
    script.write(transactional(0), aborted ? marker(false) : transactional(1)).process(0, 1);
    assertThat(violations()).isEmpty();

    settings.consumer("isolation.level", IsolationLevel.READ_COMMITTED);
    assertThat(violations()).containsExactly("reads-are-committed");
  }

  @Test
  void ownerChangesOnlyWithTheGeneration() {
    script.assign(R1, 1).assign(R1, 1).assign(R2, 2);
    assertThat(violations()).isEmpty();

    script.assign(R1, 2);
    assertThat(violations()).containsExactly("one-owner-per-generation");
  }

  @Test
  void uncleanElectionOfTheCoordinatorExcusesTwoOwners() {
    settings.broker("unclean.leader.election.enable", true);
    script.in(OFFSETS).isr(B3, B1).in(P0).assign(R1, 1).commitOffset(0);
    script.in(OFFSETS).isr(B2).takeOver().in(P0).assign(R2, 1);
    assertThat(violations()).isEmpty();
    assertThat(result("one-owner-per-generation").why())
        .contains("waived because __consumer_offsets-0 lost committed records");
    assertThat(result("log-matching").why()).isEmpty();
  }

  @Test
  void aSkippedRecordViolatesAtLeastOnce() {
    script.write(batch(0), batch(1)).process(1, 2);
    assertThat(violations()).containsExactly("at-least-once");
  }

  @Test
  void earlyCommitIsExcusedByAsynchronousProcessing() {
    script.write(batch(0, 1)).process(0, 1).commitOffset(2);
    assertThat(violations()).containsExactly("at-least-once");

    settings.group("async", true);
    assertThat(violations()).isEmpty();
  }

  @Test
  void retentionExcusesASkip() {
    script
        .write(batch(0), batch(1))
        .report(B1, new SegmentsDeleted(P0, 1))
        .report(R1, new PositionReset(GROUP, P0, 0, 1))
        .process(1, 2);
    assertThat(violationsAtRest()).isEmpty();
  }

  @Test
  void resetWithoutDeletionExcusesNoSkip() {
    script.write(batch(0), batch(1)).report(R1, new PositionReset(GROUP, P0, 0, 1)).process(1, 2);
    assertThat(violations()).containsExactly("at-least-once");
  }

  @Test
  void consumerResumesOnlyAtACommittedOffset() {
    script.write(batch(0, 1)).process(0, 2).commitOffset(1).report(R2, new Resumed(GROUP, P0, 1));
    assertThat(violations()).isEmpty();

    script.report(R2, new Resumed(GROUP, P0, 2));
    assertThat(violations()).containsExactly("resumes-at-committed-offset");
  }

  @Test
  void backlogIsExcusedIfAPollOutlastsItsInterval() {
    script.write(batch(0, 1)).process(0, 1);
    assertThat(violationsAtRest()).containsExactly("at-least-once", "catches-up");

    settings.group("processing", new Distribution.Constant(Duration.ofSeconds(1)));
    assertThat(violationsAtRest()).isEmpty();
    assertThat(result("at-least-once").why())
        .contains(
            "waived because processing max.poll.records records may exceed a timeout, so consumers need not make progress");
  }

  @ParameterizedTest
  @ValueSource(longs = {0, 1})
  void onlyAnEarlierOwnerMayResumeAtAReplacedOffset(long stale) {
    storeGeneration(1)
        .assign(R1, 1)
        .write(batch(0, 1))
        .process(0, 2)
        .commitOffset(1)
        .commitOffset(2);
    storeGeneration(2).assign(R2, 2).report(R1, new Resumed(GROUP, P0, stale));
    assertThat(violations()).isEmpty();

    script.report(R2, new Resumed(GROUP, P0, stale));
    assertThat(violations()).containsExactly("resumes-at-committed-offset");
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void resumeUnderAPendingTransactionIsWrongIfItCommits(boolean commit) {
    storeGeneration(1).assign(R1, 1).write(batch(0)).process(0, 1);
    script.in(OFFSETS).write(RecordBatch.internal(PRODUCER, List.of(new CommittedOffset(P0, 1))));
    storeGeneration(2).assign(R2, 2).report(R2, new Resumed(GROUP, P0, 0));
    script.in(OFFSETS).write(marker(commit));
    assertThat(violations().contains("resumes-at-committed-offset")).isEqualTo(commit);
  }

  @Test
  void assignmentWhileThePreviousOwnerIsRevoking() {
    GroupMember revoking = GroupMember.joining(1, R1).advancedTo(1, List.of(P0)).keeping(List.of());
    GroupMember joining = GroupMember.joining(2, R2);
    storeGeneration(2, revoking, joining);
    assertThat(violations()).isEmpty();

    storeGeneration(2, revoking, joining.advancedTo(2, List.of(P0)));
    assertThat(violations()).containsExactly("one-owner-per-generation");
  }

  @Test
  void restartedOwnerMayNotResumeAtAnOffsetThatItsPredecessorReplaced() {
    storeGeneration(1).assign(R1, 1).write(batch(0, 1)).process(0, 2).commitOffset(2).crash(R1);
    storeGeneration(2).assign(R1, 2).report(R1, new Resumed(GROUP, P0, 0));
    assertThat(violations()).containsExactly("resumes-at-committed-offset");
  }

  private FactScript storeGeneration(int generation, GroupMember... members) {
    GroupMetadata metadata = new GroupMetadata(generation, List.of(members));
    return script
        .in(OFFSETS)
        .write(RecordBatch.internal(ProducerEpoch.NONE, List.of(metadata)))
        .in(P0);
  }
}
