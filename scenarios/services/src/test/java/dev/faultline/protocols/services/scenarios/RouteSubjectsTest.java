package dev.faultline.protocols.services.scenarios;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import dev.faultline.servicelevel.ServiceLevels;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Outages name the route that was down, and losses the error that the ingress saw. */
class RouteSubjectsTest {
  private static final String SHOP =
      """
      duration: 30s
      system:
        protocol: services
        config:
          services:
            shop: { replicas: 1, endpoints: { list: {}, pay: { calls: [bank] } } }
            search: { replicas: 1 }
            bank: { replicas: 1 }
          ingress: { routes: { shop/list: 50%, shop/pay: 20%, search: 30% } }
      workload: { clients: 1, rate: 100/s, timeout: 2s }
      """;

  private static ServiceLevels levels(String... overrides) {
    return ObservedRun.of(SHOP, overrides).result().traffic().serviceLevels();
  }

  @ParameterizedTest
  @CsvSource({
    "bank, endpoint shop/pay, 0.2",
    "search, service search, 0.3",
    "shop, service shop, 0.7"
  })
  void anOutageBelongsToTheRoutesThatNeedTheFailingService(
      String target, String subject, double share) {
    ServiceLevels levels =
        levels("faults=[{ at: 10s, for: 10s, errors: { target: " + target + " } }]");

    assertThat(levels.outages())
        .singleElement()
        .satisfies(outage -> {
          assertThat(outage.subject().name()).isEqualTo(subject);
          assertThat(outage.share()).isCloseTo(share, within(0.03));
          assertThat(outage.from() / 1e9).isCloseTo(10, within(0.3));
          assertThat(outage.to() / 1e9).isCloseTo(20, within(0.3));
        });
  }

  /** Callers come first in the call graph, so its order now differs from that of the routes. */
  @Test
  void aServiceKeepsItsNameIfItCallsAnotherOneThatHasARoute() {
    ServiceLevels levels =
        levels(
            "system.config.services.shop.endpoints.list={ calls: [search] }",
            "faults=[{ at: 10s, for: 10s, errors: { target: shop } }]");

    assertThat(levels.outages())
        .map(outage -> outage.subject().name())
        .containsExactly("service shop");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          faults=[{ at: 10s, for: 5s, errors: { target: search } }]    | failed: HTTP 500
          .search.replicas=0                                           | failed: HTTP 503 (no endpoints)
          faults=[{ at: 10s, for: 5s, kill: { target: search } }]      | failed: connection refused
          system.config.ingress.edges={ search: { timeout: 1ms } }     | timed out after HTTP 504 (gateway timeout)
          """)
  void lossesAreNamedAsTheIngressSawThem(String cause, String reason) {
    assertThat(levels(cause).failures(0, Long.MAX_VALUE))
        .map(losses -> losses.reason().describe())
        .contains(reason);
  }
}
