package dev.faultline.protocols.services.scenarios;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import dev.faultline.protocols.services.ServicesFact.PrimaryPromoted;
import dev.faultline.protocols.services.ServicesFact.ProbeFailed;
import dev.faultline.protocols.services.ServicesFact.RolloutCompleted;
import dev.faultline.protocols.services.callgraph.CallStats;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Databases and caches. */
@Tag("system")
class StorageOutcomesTest {

  private static final String DATABASE =
      """
      duration: 60s
      system:
        protocol: services
        config:
          cluster: { endpointPropagation: 100ms }
          services:
            api: { replicas: 2, endpoints: { get: { calls: [db] } }, edges: { db: { timeout: 1s } } }
            db: { replicas: 2, database: { failover: 20s } }
      workload: { clients: 1, rate: 20/s, timeout: 2s }
      """;

  private static final String CACHE =
      """
      duration: 30s
      system:
        protocol: services
        config:
          services:
            cache: { cache: { hitRate: 80% }, endpoints: { get: { calls: [db] } } }
            db: { endpoints: { query: { wait: 500ms } } }
      workload: { clients: 1, rate: 100/s, keys: { count: 1 }, timeout: 2s }
      """;

  @Test
  void requestsFailUntilAStandbyIsPromoted() {
    ObservedRun run = ObservedRun.of(DATABASE, "faults=[{ at: 10s, crash: { target: db-1 } }]");

    // The primary is pinged every second.
    double promoted = run.timeOf(PrimaryPromoted.class);
    assertThat(promoted - 10).isBetween(19.0, 21.2);
    assertThat(run.failures().getFirst()).isBetween(9.9, 10.5);
    assertThat(run.failures().getLast()).isCloseTo(promoted, within(0.5));
  }

  @Test
  void theLossOfAStandbyCostsNothing() {
    ObservedRun run = ObservedRun.of(DATABASE, "faults=[{ at: 10s, crash: { target: db-2 } }]");

    assertThat(run.facts(PrimaryPromoted.class)).isEmpty();
    assertThat(run.failures()).isEmpty();
  }

  @Test
  void theConnectionLimitRejectsAsErlangsLossFormulaSays() {
    CallStats calls =
        ObservedRun.of(
                DATABASE,
                "duration=150s",
                "network.latency=0s",
                ".api.replicas=1",
                ".db.database.maxConnections=2",
                ".db.endpoints={ query: { wait: 99ms } }")
            .edge("api", "db");

    // With a = 20/s × 100ms and two connections, B = (a²/2) / (1 + a + a²/2).
    assertThat((double) calls.failed() / calls.calls()).isCloseTo(0.4, within(0.04));
  }

  @Test
  void poolsCauseRejectionsOnlyIfTogetherTheyExceedTheLimit() {
    String limit = ".db.database.maxConnections=4";
    String query = ".db.endpoints={ query: { wait: 50ms } }";

    assertThat(ObservedRun.of(DATABASE, limit, query, ".api.edges.db.connections=2").failures())
        .isEmpty();
    assertThat(ObservedRun.of(DATABASE, limit, query, ".api.edges.db.connections=3").failures())
        .isNotEmpty();
  }

  @Test
  void theIdleConnectionsOfAProcessAreClosedWhenItEnds() {
    ObservedRun run =
        ObservedRun.of(
            DATABASE,
            ".api.replicas=1",
            ".api.edges.db.connections=2",
            ".db.database.maxConnections=2",
            ".db.endpoints={ query: { wait: 10ms } }",
            "faults=[{ at: 30s, for: 0s, kill: { target: api-1 } }]");

    assertThat(run.service("api").restarts()).isOne();
    assertThat(run.edge("api", "db").failed()).isZero();
  }

  @Test
  void aWarmCachePassesOnOnlyItsMisses() {
    ObservedRun run = ObservedRun.of(CACHE);

    double requests = (double) run.service("cache").calls().calls();
    assertThat((double) run.edge("cache", "db").calls())
        .isCloseTo(0.2 * requests, within(ObservedRun.binomialMargin(requests, 0.2)));
  }

  @Test
  void aFillThatFailsCachesNothing() {
    ObservedRun run =
        ObservedRun.of(
            CACHE,
            "duration=10s",
            "workload.arrivals=constant",
            ".cache.cache={ hitRate: 100%, ttl: 1s }",
            ".db.endpoints.query.errors=100%");

    assertThat(run.service("cache").calls().succeeded())
        .as("the hits until the initial entry expires")
        .isLessThanOrEqualTo(100);
  }

  @Test
  void eachEndpointOfACacheHasItsOwnEntries() {
    ObservedRun run =
        ObservedRun.of(
            CACHE,
            ".cache.cache={ hitRate: 100%, ttl: 2s, coalescing: true }",
            ".cache.endpoints={ price: { calls: [db] }, stock: { calls: [db] } }");

    // Each endpoint fills its entry every 2.5s.
    assertThat(run.edge("cache", "db").calls()).isBetween(22L, 24L);
  }

  @Test
  void coalescingFillsAnExpiredKeyOnce() {
    ObservedRun coalesced =
        ObservedRun.of(CACHE, ".cache.cache={ hitRate: 100%, ttl: 2s, coalescing: true }");
    ObservedRun stampede = ObservedRun.of(CACHE, ".cache.cache={ hitRate: 100%, ttl: 2s }");

    // A cycle is the fill of 0.5s and the TTL.
    assertThat(coalesced.edge("cache", "db").calls()).isBetween(11L, 12L);
    assertThat(coalesced.failures()).isEmpty();
    // Each of 50 requests during the fill misses, and the last renews the TTL 0.5s later.
    assertThat((double) stampede.edge("cache", "db").calls())
        .isCloseTo(30 / 3.0 * 50, within(50 + 4 * Math.sqrt(500)));
  }

  @Test
  void steadyTrafficLetsTheSurplusConnectionsOfABurstExpire() {
    // The slow queries fill all four connections of the first pod, which needs only one afterwards.
    ObservedRun run =
        ObservedRun.of(
            DATABASE,
            "workload.arrivals=constant",
            ".api.replicas=1",
            ".api.edges.db.connections=4",
            ".api.preStop=5s",
            ".db.database={ maxConnections: 4, idleTimeout: 2s }",
            "faults=[{ at: 5s, for: 1s, slow: { target: db, factor: 200x } }, { at: 20s, rollout: { target: api } }]");

    assertThat(run.failures()).isEmpty();
  }

  @Test
  void aProbeIsNotAnsweredFromTheCache() {
    ObservedRun run =
        ObservedRun.of(
            CACHE,
            ".cache.cache={ hitRate: 100% }",
            ".cache.readinessProbe={ endpoint: get, periodSeconds: 1 }",
            "faults=[{ at: 10s, errors: { target: db } }]");

    assertThat(run.timeOf(ProbeFailed.class)).isBetween(12.0, 13.1);
  }

  @Test
  void theRequestsThatWaitForAFillFailWithIt() {
    ObservedRun run =
        ObservedRun.of(
            CACHE,
            "duration=10s",
            "workload.arrivals=constant",
            ".cache.cache={ hitRate: 100%, ttl: 1s, coalescing: true }",
            ".db.endpoints.query={ cpu: 500ms, errors: 100% }");

    assertThat(run.edge("cache", "db").calls()).isBetween(15L, 20L);
    assertThat(run.service("cache").calls().succeeded())
        .as("the hits until the initial entry expires")
        .isLessThanOrEqualTo(100);
  }

  @Test
  void theConnectionsOfADeletedPodAreFreeForItsSuccessor() {
    ObservedRun run =
        ObservedRun.of(
            DATABASE,
            "duration=20s",
            ".api.replicas=1",
            ".api.strategy={ type: Recreate }",
            ".api.edges.db.connections=1",
            ".db.database.maxConnections=1",
            "faults=[{ at: 10s, rollout: { target: api } }]");

    assertThat(run.facts(RolloutCompleted.class)).hasSize(1);
    assertThat(run.edge("api", "db").failed()).isZero();
  }

  @Test
  void aQueryThatFailsReturnsItsConnection() {
    ObservedRun run =
        ObservedRun.of(
            DATABASE,
            "duration=20s",
            ".api.edges.db.connections=1",
            ".db.database.maxConnections=2",
            "faults=[{ at: 5s, for: 5s, errors: { target: db } }]");

    assertThat(run.failures()).isNotEmpty().allMatch(time -> time < 10);
  }

  @Test
  void theEntriesOfAWarmCacheExpireEvenlyOverTheTtl() {
    ObservedRun run =
        ObservedRun.of(
            CACHE,
            "duration=10s",
            "workload.keys.count=100",
            ".cache.cache={ hitRate: 100%, ttl: 20s, coalescing: true }");

    // Half of the keys expire, and each is requested about a second later.
    assertThat((double) run.edge("cache", "db").calls())
        .isCloseTo(45, within(ObservedRun.binomialMargin(100, 0.45)));
  }
}
