package dev.faultline.protocols.consensus.system;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.faultline.check.Invariant;
import dev.faultline.protocols.consensus.ConsensusConfig;
import dev.faultline.protocols.quorum.Quorum;
import dev.faultline.simulation.Deployment;
import dev.faultline.simulation.Flaw;
import dev.faultline.values.DurationRange;
import dev.faultline.values.NodeId;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

class ConsensusProtocolTest {
  private static final ConsensusConfig USUAL = ConsensusConfig.DEFAULT;

  private final ConsensusProtocol protocol = new ConsensusProtocol();

  @Test
  @DisplayName("three groups of three tolerate any three failures, majorities any four of nine")
  void budget() {
    Quorum groups = groups("n1 n2 n3, n4 n5 n6, n7 n8 n9");
    assertThat(deploy(groups, 9).budget().stopped()).isEqualTo(3);
    assertThat(deploy(groups, 9).recovery().core()).isEqualTo(6);
    assertThat(deploy(new Quorum.Majority(), 9).budget().stopped()).isEqualTo(4);
    assertThat(deploy(new Quorum.Unanimous(), 9).budget().stopped()).isZero();
  }

  @Test
  @DisplayName("it promises what Paxos does, and that votes are behind what a group says")
  void invariants() {
    assertThat(deploy(new Quorum.Majority(), 3).invariants())
        .extracting(Invariant::name)
        .doesNotHaveDuplicates()
        .allMatch(name -> name.startsWith("consensus/"))
        .contains("consensus/votes-behind-group", "consensus/agreement")
        .hasSize(10);
  }

  @Test
  @DisplayName("groups that do not fit the servers are refused with the rule they break")
  void groupsThatDoNotFit() {
    refused(groups("n1 n2, n2 n3"), "quorum groups must be distinct, got n2 twice");
    refused(groups("n1 n2"), "quorum groups must include n3");
    refused(
        groups("n1 n2, n3 n4"), "quorum groups must name only the servers [n1, n2, n3], got n4");
    assertThatThrownBy(() -> new Quorum.Groups(List.of(members("n1"), List.of())))
        .hasMessage("groups must list at least one group, and no group may be empty");
  }

  @Test
  @DisplayName("waits in which no leader is passed over or no ballot ends are refused")
  void waits() {
    assertThatThrownBy(waiting(Duration.ofMillis(100), Duration.ofMillis(100))::check)
        .hasMessage(
            "groupTimeout must be at least 5ms and below 'timeout', so that a group can fail over before the ballot times out, got 100ms and timeout 100ms");
    assertThatThrownBy(waiting(Duration.ofMillis(4), Duration.ofMillis(100))::check)
        .hasMessageEndingWith("got 4ms and timeout 100ms");
    assertThatThrownBy(() -> waiting(Duration.ofMillis(5), Duration.ofMillis(4)))
        .hasMessageStartingWith("timeout must be at least 5ms");
    assertThatThrownBy(() ->
            new ConsensusConfig(
                USUAL.quorum(),
                USUAL.groupTimeout(),
                USUAL.timeout(),
                DurationRange.parse("5ms..6ms"),
                USUAL.clientRetry(),
                Optional.empty()))
        .hasMessageStartingWith("backOff must span at least 5ms");
    assertThatThrownBy(() ->
            new ConsensusConfig(
                USUAL.quorum(),
                USUAL.groupTimeout(),
                USUAL.timeout(),
                USUAL.backOff(),
                Duration.ZERO,
                Optional.empty()))
        .hasMessage("clientRetry must be above 0, got 0s");
  }

  @Test
  @DisplayName("it offers the flaws of Paxos that concern how members vote")
  void namesItsFlaws() {
    assertThat(protocol.flaws()).extracting(Flaw::id).containsExactly("P01", "P02", "P04", "P06");
    assertThatThrownBy(() -> protocol.deploy(USUAL, members("n1"), Optional.of("P14")))
        .hasMessage("consensus has no flaw 'P14', only [P01, P02, P04, P06]");
  }

  @Test
  void knowsNoOtherService() {
    assertThat(protocol.services()).containsExactly("decision");
  }

  private void refused(Quorum quorum, String message) {
    assertThatThrownBy(() -> deploy(quorum, 3))
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessage(message);
  }

  private Deployment<?> deploy(Quorum quorum, int servers) {
    ConsensusConfig config =
        new ConsensusConfig(
            quorum,
            USUAL.groupTimeout(),
            USUAL.timeout(),
            USUAL.backOff(),
            USUAL.clientRetry(),
            Optional.empty());
    List<NodeId> nodes =
        IntStream.rangeClosed(1, servers).mapToObj(i -> NodeId.of("n" + i)).toList();
    return protocol.deploy(config, nodes, Optional.empty());
  }

  private static ConsensusConfig waiting(Duration groupTimeout, Duration timeout) {
    return new ConsensusConfig(
        USUAL.quorum(),
        groupTimeout,
        timeout,
        USUAL.backOff(),
        USUAL.clientRetry(),
        Optional.empty());
  }

  /** Groups as in {@code "n1 n2, n3"}. */
  private static Quorum groups(String groups) {
    return new Quorum.Groups(
        Stream.of(groups.split(", ")).map(group -> members(group.split(" "))).toList());
  }

  private static List<NodeId> members(String... names) {
    return Stream.of(names).map(NodeId::of).toList();
  }
}
