package dev.faultline.cli.sweep;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.protocols.balancer.BalancerConfig;
import dev.faultline.protocols.client.Waits;
import dev.faultline.protocols.counter.CounterConfig;
import dev.faultline.protocols.lock.LockRules;
import dev.faultline.protocols.raft.RaftConfig;
import dev.faultline.protocols.saga.SagaConfig;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class CodeDigestTest {
  /** Otherwise a sweep would resume with stale results after a change to that family. */
  @ParameterizedTest
  @ValueSource(
      classes = {
        Waits.class,
        RaftConfig.class,
        SagaConfig.class,
        LockRules.class,
        CounterConfig.class,
        BalancerConfig.class
      })
  void coversEveryProtocolFamily(Class<?> member) {
    assertThat(CodeDigest.modules()).contains(CodeDigest.home(member));
  }
}
