package dev.faultline.protocols.kafka.invariants;

import static dev.faultline.protocols.kafka.fixtures.Fixtures.B1;
import static dev.faultline.protocols.kafka.fixtures.Fixtures.B2;
import static dev.faultline.protocols.kafka.fixtures.Fixtures.B3;
import static dev.faultline.protocols.kafka.fixtures.Fixtures.P0;
import static dev.faultline.protocols.kafka.fixtures.Fixtures.batch;
import static dev.faultline.protocols.kafka.fixtures.Fixtures.position;
import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.protocols.kafka.KafkaFact.BecameLeader;
import dev.faultline.protocols.kafka.KafkaFact.ShutDownCleanly;
import dev.faultline.protocols.kafka.KafkaFact.Truncated;
import dev.faultline.protocols.kafka.log.LogPosition;
import java.util.List;
import org.junit.jupiter.api.Test;

class ReplicationInvariantsTest extends InvariantFixture {

  @Test
  void cleanFailoverViolatesNothing() {
    script.write(batch(0)).acknowledge().process(0, 1).append(batch(1));
    script.isr(B2, B3).takeOver().write(batch(1)).acknowledge().process(1, 2);
    script.report(B1, new Truncated(P0, position(0, 1))).replicate(B1).isr(B2, B3, B1);
    assertThat(violationsAtRest()).isEmpty();
  }

  @Test
  void twoLeadersInOneEpoch() {
    script.report(B2, new BecameLeader(P0, 0));
    assertThat(violations()).containsExactly("one-leader-per-epoch");
  }

  @Test
  void twoRecordsAtOneOffsetOfAnEpoch() {
    script.append(batch(0)).losePower(B1).append(batch(1));
    assertThat(violations()).containsExactly("log-matching");
  }

  @Test
  void followerExtendsADivergentLog() {
    script.append(batch(0)).isr(B2, B3).takeOver().write(batch(1), batch(2)).replicate(B1);
    assertThat(violations()).containsExactly("log-matching");
  }

  @Test
  void commitWithoutAnInSyncReplica() {
    script.append(batch(0)).replicate(B2).commit();
    assertThat(violations()).containsExactly("candidate-completeness");
  }

  @Test
  void inSyncReplicaTruncatesACommittedRecord() {
    script.write(batch(0)).report(B2, new Truncated(P0, LogPosition.START));
    assertThat(violations()).containsExactly("candidate-completeness");
  }

  @Test
  void replicaStaysEligibleAfterLosingRecords() {
    script.write(batch(0)).change(List.of(B1), List.of(B2)).losePower(B2);
    assertThat(violations()).isEmpty();

    script.register(B2);
    assertThat(violations()).containsExactly("candidate-completeness");
  }

  @Test
  void outOfSyncLeaderNeedsUncleanElection() {
    script.isr(B1, B2).write(batch(0)).isr(B3).takeOver();
    assertThat(violations()).containsExactly("candidate-completeness");

    settings.broker("unclean.leader.election.enable", true);
    assertThat(violations()).isEmpty();
  }

  @Test
  void lossIsExcusedOnlyByAsManyUncleanShutdownsAsTheMinimumIsr() {
    script.write(batch(0)).losePower(B2).losePower(B1).isr().register(B1).isr(B1).takeOver();
    assertThat(violations()).isEmpty();

    settings.broker("min.insync.replicas", 3);
    assertThat(violations()).containsExactly("candidate-completeness");
  }

  @Test
  void cleanShutdownExcusesNoLoss() {
    script.write(batch(0)).report(B2, new ShutDownCleanly()).crash(B2);
    script.losePower(B1).isr().register(B1).isr(B1).takeOver();
    assertThat(violations()).containsExactly("candidate-completeness");
  }

  @Test
  void lastInSyncReplicaMayLoseRecordsOnlyWithoutElr() {
    script.write(batch(0)).isr(B1).losePower(B1).register(B1);
    assertThat(violations()).containsExactly("candidate-completeness");

    settings.broker("eligible.leader.replicas.version", 0);
    assertThat(violations()).isEmpty();
  }

  @Test
  void commitNeedsTheMinimumNumberOfCopies() {
    script.isr(B1).write(batch(0));
    assertThat(violations()).containsExactly("committed-is-replicated");

    settings.broker("min.insync.replicas", 1);
    assertThat(violations()).isEmpty();
  }

  @Test
  void powerLossMayTakeRecordsUnlessEachIsFlushed() {
    script.write(batch(0)).losePower(B2);
    assertThat(violations()).isEmpty();

    settings.broker("log.flush.interval.messages", 1L);
    assertThat(violations()).containsExactly("committed-is-replicated");
  }

  @Test
  void replicaNeverRejoinsTheIsr() {
    script.isr(B1, B2);
    assertThat(violations()).isEmpty();
    assertThat(violationsAtRest()).containsExactly("catches-up");
  }

  @Test
  void recordIsNeverCommitted() {
    script.append(batch(0));
    assertThat(violationsAtRest()).containsExactly("catches-up");
  }
}
