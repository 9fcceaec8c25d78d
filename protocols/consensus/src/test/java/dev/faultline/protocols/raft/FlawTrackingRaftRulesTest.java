package dev.faultline.protocols.raft;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.protocols.raft.flawed.RaftFlaw;
import dev.faultline.simulation.KnownFlaw;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

class FlawTrackingRaftRulesTest {
  private final Set<String> differing = new TreeSet<>();
  private final RaftRules rules =
      new FlawTrackingRaftRules(
          KnownFlaw.variants(RaftRules.class, List.of(RaftFlaw.values()), differing::add));

  @Test
  void decidesCorrectlyAndReportsAFlawOnceItDiffers() {
    assertThat(rules.mayCountVote(2, 2)).isTrue();
    assertThat(differing).isEmpty();

    assertThat(rules.mayCountVote(1, 2)).isFalse();
    assertThat(differing).containsExactly("R07");
  }

  @Test
  void comparesARuleThatAnotherRuleCalls() {
    assertThat(rules.commitByCounting(0, 1, index -> 1, 2)).isZero();
    assertThat(differing).containsExactly("R01");
  }
}
