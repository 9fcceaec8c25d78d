package dev.faultline.protocols.multipaxos.system;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.faultline.check.Sometimes;
import dev.faultline.protocols.multipaxos.MultiPaxosConfig;
import dev.faultline.protocols.replicated.ReadMode;
import dev.faultline.simulation.ClockAssumption;
import dev.faultline.simulation.Deployment;
import dev.faultline.testkit.ConfigOverrides;
import dev.faultline.values.Drift;
import dev.faultline.values.NodeId;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/** What the protocol promises, and on which conditions. */
class MultiPaxosProtocolTest {
  private static final MultiPaxosConfig USUAL = MultiPaxosConfig.DEFAULT;
  private static final MultiPaxosConfig LEASES =
      ConfigOverrides.with(USUAL, "reads", ReadMode.LEASE);

  private static Deployment<?> deploy(MultiPaxosConfig config) {
    return new MultiPaxosProtocol().deploy(config, List.of(NodeId.of("n1")), Optional.empty());
  }

  @Test
  @DisplayName("leases rely on the rates of clocks, and nothing else does")
  void clocks() {
    assertThat(deploy(USUAL).budget().clocks()).isEqualTo(new ClockAssumption.None());
    assertThat(deploy(LEASES).budget().clocks())
        .isEqualTo(new ClockAssumption.Rates(Drift.parse("1%")));
  }

  @Test
  @DisplayName("reads by lease are awaited where there are leases")
  void signs() {
    assertThat(deploy(USUAL).sometimes())
        .extracting(Sometimes::name)
        .doesNotContain("multi-paxos/read-by-lease");
    assertThat(deploy(LEASES).sometimes())
        .extracting(Sometimes::name)
        .contains("multi-paxos/read-by-lease");
  }

  @Test
  @DisplayName("a core is enough with pre-vote and check-quorum")
  void core() {
    MultiPaxosConfig asksFirst = ConfigOverrides.with(USUAL, "preVote", true);
    assertThat(deploy(asksFirst).recovery().settling()).isEmpty();
    assertThat(deploy(ConfigOverrides.with(asksFirst, "checkQuorum", true)).recovery().settling())
        .isPresent();
  }

  @Test
  @DisplayName("an upgrade turns leases neither on nor off")
  void upgrade() {
    assertThatThrownBy(() -> new MultiPaxosProtocol().checkUpgrade(USUAL, LEASES))
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessageStartingWith("an upgrade cannot change 'reads', ");
  }
}
