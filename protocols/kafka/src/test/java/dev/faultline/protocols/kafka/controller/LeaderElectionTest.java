package dev.faultline.protocols.kafka.controller;

import static dev.faultline.protocols.kafka.fixtures.Fixtures.B1;
import static dev.faultline.protocols.kafka.fixtures.Fixtures.B2;
import static dev.faultline.protocols.kafka.fixtures.Fixtures.B3;
import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.protocols.kafka.controller.ControllerCommand.ElectPreferredLeaders;
import dev.faultline.protocols.kafka.metadata.PartitionState;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Follows KIP-966 and Kafka's {@code PartitionChangeBuilder}. */
class LeaderElectionTest extends ControllerFixture {

  @Test
  void firstInSyncReplicaSucceedsAFencedLeader() {
    fence(B1);
    assertThat(state())
        .isEqualTo(new PartitionState(Optional.of(B2), 1, 1, List.of(B2, B3), List.of(), B2));
  }

  @Test
  void shrinkingTheIsrKeepsTheLeaderEpoch() {
    fence(B3);
    assertThat(state().leaderEpoch()).isZero();
    assertThat(state().partitionEpoch()).isEqualTo(1);
  }

  @Test
  void replicasAreEligibleOnlyWhileTheIsrIsBelowItsMinimum() {
    fence(B3, B2);
    assertThat(state().elr()).containsExactly(B2);

    unfence(B3);
    machine().execute(proposal(B1, B3));
    assertThat(state().elr()).isEmpty();
  }

  @Test
  void emptyIsrWaitsForAnEligibleReplica() {
    fence(B3, B2, B1);
    unfence(B3);
    assertThat(state().leader()).isEmpty();
    assertThat(state().isr()).isEmpty();

    restart(B2, true);
    assertThat(state().leader()).contains(B2);
    assertThat(state().isr()).containsExactly(B2);
    assertThat(state().elr()).containsExactly(B1);
  }

  @Test
  void uncleanShutdownEndsEligibility() {
    fence(B3, B2, B1);
    restart(B1, false);
    assertThat(state().leader()).isEmpty();
    assertThat(state().elr()).containsExactly(B2);
  }

  @Test
  void lastKnownLeaderIsElectedOnceNoReplicaIsEligible() {
    fence(B1, B2, B3);
    restart(B3, false);
    restart(B2, false);
    assertThat(state().leader()).contains(B3);
  }

  @Test
  void uncleanElectionTakesAnyActiveReplicaAndClearsTheElr() {
    settings.broker("unclean.leader.election.enable", true);
    fence(B3, B2, B1);
    unfence(B3);
    assertThat(state().leader()).contains(B3);
    assertThat(state().isr()).containsExactly(B3);
    assertThat(state().elr()).isEmpty();
  }

  @Test
  void withoutElrTheLastReplicaStaysInTheIsr() {
    settings.broker("eligible.leader.replicas.version", 0);
    fence(B3, B2, B1);
    unfence(B2);
    assertThat(state().leader()).isEmpty();
    assertThat(state().isr()).containsExactly(B1);

    restart(B1, false);
    assertThat(state().leader()).contains(B1);
  }

  @Test
  void preferredReplicaLeadsOnlyOnceInSyncAndElected() {
    fence(B1);
    unfence(B1);
    machine().execute(new ElectPreferredLeaders());
    machine().execute(proposal(B1, B2, B3));
    assertThat(state().leader()).contains(B2);

    machine().execute(new ElectPreferredLeaders());
    assertThat(state().leader()).contains(B1);
  }
}
