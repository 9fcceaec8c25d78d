package dev.faultline.protocols.balancer.system;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.protocols.balancer.BalancerConfig;
import dev.faultline.protocols.balancer.BalancerRules;
import dev.faultline.protocols.balancer.Route;
import dev.faultline.protocols.balancer.policy.NonFuzzedBuiltInPolicy;
import dev.faultline.protocols.balancer.policy.PolicyProvider;
import dev.faultline.protocols.balancer.policy.StandardPolicy;
import dev.faultline.simulation.Recovery;
import dev.faultline.values.NodeId;
import java.util.List;
import org.junit.jupiter.api.Test;

class RecoveryDeadlineTest {
  private static Recovery recovery(PolicyProvider policy) {
    List<NodeId> servers = List.of(NodeId.of("s1"), NodeId.of("s2"));
    Route route =
        new Route(servers, policy, BalancerConfig.DEFAULT, new BalancerRules(), List.of());
    return new BalancerDeployment(servers, List.of(), route).recovery();
  }

  @Test
  void onlyAPolicyThatRemembersLatenciesGetsTimeToForgetThem() {
    assertThat(recovery(NonFuzzedBuiltInPolicy.RANDOM_TWO))
        .isEqualTo(recovery(StandardPolicy.P2C))
        .isNotEqualTo(recovery(StandardPolicy.PEAK_EWMA));
  }
}
