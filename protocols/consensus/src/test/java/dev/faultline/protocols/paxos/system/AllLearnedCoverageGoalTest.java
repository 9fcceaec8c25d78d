package dev.faultline.protocols.paxos.system;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.protocols.paxos.Ballot;
import dev.faultline.protocols.paxos.PaxosFact.Learned;
import dev.faultline.protocols.paxos.Proposal;
import dev.faultline.values.NodeId;
import java.util.List;
import org.junit.jupiter.api.Test;

class AllLearnedCoverageGoalTest {
  private static final NodeId N1 = NodeId.of("n1");
  private static final NodeId N2 = NodeId.of("n2");

  private final AllLearnedCoverageGoal sign = new AllLearnedCoverageGoal("paxos", List.of(N1, N2));

  private static Learned learned(String key) {
    return new Learned(key, new Proposal(new Ballot(1, N1, 1), "a"), true);
  }

  @Test
  void happensWhenTheLastLearnerKnowsAKey() {
    assertThat(sign.happens(learned("k1"), N1)).isFalse();
    assertThat(sign.happens(learned("k2"), N2)).isFalse();
    assertThat(sign.happens(learned("k1"), NodeId.of("n3"))).isFalse();
    assertThat(sign.happens(learned("k1"), N2)).isTrue();
  }
}
