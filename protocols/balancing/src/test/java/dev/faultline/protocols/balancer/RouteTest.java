package dev.faultline.protocols.balancer;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.protocols.balancer.BalancerMessage.Call;
import dev.faultline.protocols.balancer.health.HealthMessage;
import dev.faultline.protocols.balancer.policy.StandardPolicy;
import dev.faultline.simulation.Tier;
import dev.faultline.testkit.FakeContext;
import dev.faultline.values.NodeId;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RouteTest {
  private static final List<NodeId> SERVERS = Tier.SERVERS.numbered(6);

  private static Route route(String config, String... balancers) {
    return new Route(
        SERVERS,
        StandardPolicy.WEIGHTED_ROUND_ROBIN,
        Configs.of(config),
        new BalancerRules(),
        Stream.of(balancers).map(NodeId::of).toList());
  }

  @ParameterizedTest
  @CsvSource({"weights: { s1: 3 }, true", "health: { check: {} }, false", "routing: {}, false"})
  void cyclesNeedAFixedSetOfHosts(String config, boolean hasCycles) {
    assertThat(route(config, "b1").hasCycles()).isEqualTo(hasCycles);
    assertThat(route(config, "b1").ofClients().hasCycles()).isFalse();
  }

  @Test
  void clientsApplyOnlyChecksAndLocalityToBalancers() {
    Route route =
        route(
            "health: { check: {}, outliers: {} }, routing: { subset: 1, zoneAware: true }",
            "b1",
            "b2");
    NodeId client = NodeId.of("c1");

    assertThat(route.hostsOf(client)).hasSize(1);
    assertThat(route.health().outliers()).isPresent();
    assertThat(route.ofClients().hostsOf(client)).isEqualTo(route.balancers());
    assertThat(route.ofClients().routing().zoneAware()).isTrue();
    assertThat(route.ofClients().health().check()).isPresent();
    assertThat(route.ofClients().health().outliers()).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({"b1, 0", "b1 b2, 2"})
  void aClientProbesItsBalancersOnlyIfItHasAChoice(String balancers, int probes) {
    Route route = route("health: { check: {} }", balancers.split(" ", -1)).ofClients();
    FakeContext<HealthMessage> context = new FakeContext<>("c1");
    route
        .hostSet(context, List.copyOf(new UpstreamPool(route.rules()).hosts(route.hosts())))
        .start();

    assertThat(context.takeSent()).hasSize(probes);
  }

  @Test
  void anAttemptNumberCountsTheEarlierAttemptsOfBothHops() {
    RequestPayload demand =
        new RequestPayload(new RequestId(NodeId.of("c1"), 0, 1), 0, 0, Priority.NORMAL, Sizes.NONE);

    assertThat(Call.attemptsBefore(new Call(demand, 0, 1, 2, 0).nextHop() + 3)).isEqualTo(2 + 3);
  }
}
