package dev.faultline.protocols.services.app;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.protocols.balancer.Answer;
import dev.faultline.protocols.balancer.BalancerRules;
import dev.faultline.protocols.balancer.UpstreamPool;
import dev.faultline.protocols.balancer.policy.Host;
import dev.faultline.protocols.balancer.policy.Pick;
import dev.faultline.values.NodeId;
import java.util.List;
import java.util.SplittableRandom;
import java.util.random.RandomGenerator;
import org.junit.jupiter.api.Test;

class KeepAliveConnectionPoolTest {

  private record Attempt(int attempt, List<Host> hosts) implements Pick {
    @Override
    public RandomGenerator random() {
      return new SplittableRandom(1);
    }

    @Override
    public long nowNanos() {
      return 0;
    }
  }

  @Test
  void aRetryIsBalancedAndLeavesTheIdleConnectionToTheNextCall() {
    UpstreamPool upstreams = new UpstreamPool(new BalancerRules());
    Host removed = upstreams.host(NodeId.of("db-1"));
    Host endpoint = upstreams.host(NodeId.of("db-2"));
    KeepAliveConnectionPool connections = new KeepAliveConnectionPool(Pick::any);
    connections.attemptEnded(removed, Answer.SERVED);

    assertThat(connections.pick(new Attempt(1, List.of(endpoint)))).isSameAs(endpoint);
    assertThat(connections.pick(new Attempt(0, List.of(endpoint)))).isSameAs(removed);
  }
}
