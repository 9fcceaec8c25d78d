package dev.faultline.protocols.paxos.system;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.faultline.check.Invariant;
import dev.faultline.protocols.paxos.Learning;
import dev.faultline.protocols.paxos.PaxosConfig;
import dev.faultline.protocols.paxos.ProposerBackoff;
import dev.faultline.protocols.quorum.Quorum;
import dev.faultline.simulation.Deployment;
import dev.faultline.simulation.FaultBudget;
import dev.faultline.simulation.Flaw;
import dev.faultline.values.DurationRange;
import dev.faultline.values.NodeId;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

class PaxosProtocolTest {
  private final PaxosProtocol protocol = new PaxosProtocol();

  @Test
  @DisplayName("as many servers may stop as leave a quorum and a proposer")
  void budget() {
    assertThat(deploy(config(List.of(), new Quorum.Majority()), 5).budget())
        .isEqualTo(FaultBudget.majority(5));
    assertThat(deploy(config(List.of(), new Quorum.Unanimous()), 5).budget().stopped()).isZero();
    assertThat(deploy(config(List.of(), new Quorum.Grid(2, 3)), 6).budget().stopped()).isEqualTo(1);
    assertThat(deploy(config(servers(2), new Quorum.Majority()), 5).budget().stopped())
        .isEqualTo(1);
    assertThat(deploy(config(servers(2), new Quorum.Majority()), 5).recovery().core()).isEqualTo(4);
  }

  @Test
  @DisplayName("each run is judged afresh, by rules with names of their own")
  void invariants() {
    Deployment<?> deployment = deploy(PaxosConfig.DEFAULT, 3);
    assertThat(deployment.invariants())
        .extracting(Invariant::name)
        .doesNotHaveDuplicates()
        .allMatch(name -> name.startsWith("paxos/"))
        .hasSize(9);
    assertThat(deployment.invariants()).doesNotContainAnyElementsOf(deployment.invariants());
  }

  @Test
  @DisplayName("roles and quorums that do not fit the servers are refused with the rule they break")
  void refusals() {
    refused(
        config(servers(4), new Quorum.Majority()), "proposers must be among [n1, n2, n3], got n4");
    refused(config(List.of(), new Quorum.Grid(2, 2)), "quorum grid of 2 rows and 2 columns");
    NodeId twice = NodeId.of("n1");
    refused(
        config(List.of(twice, twice), new Quorum.Majority()),
        "proposers must be distinct, got n1 twice");
  }

  @Test
  @DisplayName("waits in which no proposer gets through are refused")
  void waits() {
    DurationRange usual = PaxosConfig.DEFAULT.backOff();
    assertThatThrownBy(() -> new ProposerBackoff(Duration.ofMillis(4), usual))
        .hasMessage("timeout must be at least 5ms, so that a ballot can complete, got 4ms");
    assertThatThrownBy(
            () -> new ProposerBackoff(Duration.ofMillis(5), DurationRange.parse("50ms..54ms")))
        .hasMessageStartingWith("backOff must span at least 5ms");
  }

  @Test
  void namesItsFlaws() {
    assertThat(protocol.flaws())
        .extracting(Flaw::id)
        .containsExactly("P01", "P02", "P04", "P06", "P14");
    assertThatThrownBy(() -> protocol.deploy(PaxosConfig.DEFAULT, servers(3), Optional.of("P99")))
        .hasMessage("paxos has no flaw 'P99', only [P01, P02, P04, P06, P14]");
  }

  @Test
  @DisplayName("with 50 ms of back-off and ballots of 2.4 ms, 1 - (1 - 0.096)^4 collide")
  void collisions() {
    PaxosConfig usual = PaxosConfig.DEFAULT;
    PaxosRecoveryTimeBound five =
        new PaxosRecoveryTimeBound(usual.pace(), usual.clientRetry(), 5, 4);
    assertThat(five.collision(0)).isBetween(0.3321, 0.3322);
    assertThat(five.collision(3)).isBetween(0.0471, 0.0472);
    assertThat(new PaxosRecoveryTimeBound(usual.pace(), usual.clientRetry(), 1, 4).collision(0))
        .isZero();
    // 9 ballots after back-offs of 55, 110, 220 and six times 440 ms miss a 1e-9; one more after
    // 440 ms, 2.4 ms for each; patience of 800 ms twice, and 6 clients' tries.
    assertThat(five.recovery(3, Duration.ZERO).bound())
        .isEqualTo(
            Duration.ofMillis(385 + 7 * 440 + 24 + 1600).plus(Duration.ofNanos(1_201_200_000)));
  }

  private void refused(PaxosConfig config, String message) {
    assertThatThrownBy(() -> deploy(config, 3))
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessageStartingWith(message);
  }

  private Deployment<?> deploy(PaxosConfig config, int servers) {
    return protocol.deploy(config, servers(servers), Optional.empty());
  }

  private static PaxosConfig config(List<NodeId> proposers, Quorum quorum) {
    PaxosConfig usual = PaxosConfig.DEFAULT;
    return new PaxosConfig(
        proposers,
        List.of(),
        List.of(),
        quorum,
        Learning.FROM_PROPOSER,
        false,
        usual.timeout(),
        usual.backOff(),
        usual.clientRetry(),
        Optional.empty());
  }

  private static List<NodeId> servers(int count) {
    return IntStream.rangeClosed(1, count).mapToObj(i -> NodeId.of("n" + i)).toList();
  }
}
