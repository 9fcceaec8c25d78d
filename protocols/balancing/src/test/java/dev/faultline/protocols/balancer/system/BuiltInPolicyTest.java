package dev.faultline.protocols.balancer.system;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.protocols.balancer.BalancerConfig;
import dev.faultline.protocols.balancer.BalancerRules;
import dev.faultline.protocols.balancer.Route;
import dev.faultline.protocols.balancer.policy.BuiltInPolicy;
import dev.faultline.protocols.balancer.policy.NonFuzzedBuiltInPolicy;
import dev.faultline.protocols.balancer.policy.Pick;
import dev.faultline.protocols.balancer.policy.Policy;
import dev.faultline.protocols.balancer.policy.PolicyName;
import dev.faultline.protocols.balancer.policy.PolicyProvider;
import dev.faultline.protocols.balancer.policy.PolicySettings;
import dev.faultline.simulation.InactiveSetting;
import dev.faultline.values.NodeId;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class BuiltInPolicyTest {
  private static final List<NodeId> SERVERS = List.of(NodeId.of("s1"), NodeId.of("s2"));

  private record Custom(String word) implements PolicyProvider {
    @Override
    public Policy create(PolicySettings settings) {
      return Pick::any;
    }
  }

  private static List<InactiveSetting> inactive(String word, PolicyProvider... custom) {
    PolicyProvider policy = new PolicyRegistry(List.of(custom)).named(new PolicyName(word));
    Route route =
        new Route(SERVERS, policy, BalancerConfig.DEFAULT, new BalancerRules(), List.of());
    return new UnusedPolicySettingsFinder(route).all().toList();
  }

  @ParameterizedTest
  @CsvSource({
    "choices, p2c",
    "decay, peak-ewma",
    "failurePenalty, peak-ewma",
    "reportChoices, least-loaded",
    "reportPeriod, least-loaded or join-idle-queue",
    "hashing.points, ring or bounded-loads",
    "hashing.tableSize, maglev",
    "hashing.balanceFactor, bounded-loads",
    "hashing.sessions, sticky"
  })
  void aSettingIsInactiveUnlessThePolicyReadsIt(String setting, String readers) {
    InactiveSetting warning = new InactiveSetting(setting, "policy: " + readers);
    assertThat(
            BuiltInPolicy.all().stream()
                .map(BuiltInPolicy::word)
                .filter(word -> !inactive(word).contains(warning)))
        .containsExactlyInAnyOrder(readers.split(" or ", -1));
  }

  @Test
  void aCustomPolicyReplacesAnOptInPolicyAndMayReadAnySetting() {
    assertThat(inactive("random-two", new Custom("random-two")))
        .extracting(InactiveSetting::name)
        .containsExactly("reportDelay", "reportMetric");
  }

  @Test
  void campaignsNeverSwitchToOrFromAnOptInPolicy() {
    PolicyName optIn = new PolicyName(NonFuzzedBuiltInPolicy.RANDOM_TWO.word());
    assertThat(optIn.variants(SERVERS)).containsExactly(optIn);
    assertThat(new PolicyName("p2c").variants(SERVERS)).hasSizeGreaterThan(1).doesNotContain(optIn);
  }
}
