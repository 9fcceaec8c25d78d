package dev.faultline.protocols.leaderless.system;

import static dev.faultline.protocols.leaderless.config.ConsistencyLevel.ALL;
import static dev.faultline.protocols.leaderless.config.ConsistencyLevel.ANY;
import static dev.faultline.protocols.leaderless.config.ConsistencyLevel.QUORUM;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.faultline.fault.AdminRequest;
import dev.faultline.fault.Effect;
import dev.faultline.fault.Target;
import dev.faultline.network.Bandwidth;
import dev.faultline.network.Topology;
import dev.faultline.protocols.leaderless.Configs;
import dev.faultline.protocols.leaderless.QuorumClusterSetup;
import dev.faultline.protocols.leaderless.QuorumFact.ChunkSent;
import dev.faultline.protocols.leaderless.QuorumFact.MarkedDown;
import dev.faultline.protocols.leaderless.QuorumFact.ReadReturned;
import dev.faultline.protocols.leaderless.QuorumFact.RingChanged;
import dev.faultline.protocols.leaderless.QuorumFact.RowUpdated;
import dev.faultline.protocols.leaderless.QuorumSafetyRules;
import dev.faultline.protocols.leaderless.RowOrigin;
import dev.faultline.protocols.leaderless.config.ConsistencyLevel;
import dev.faultline.protocols.leaderless.config.QuorumConfig;
import dev.faultline.protocols.leaderless.config.ServerSettings;
import dev.faultline.protocols.leaderless.config.SpeculativeRetry;
import dev.faultline.protocols.leaderless.flawed.QuorumFlaws;
import dev.faultline.protocols.leaderless.ring.Quorum;
import dev.faultline.protocols.leaderless.ring.TokenRing;
import dev.faultline.protocols.leaderless.service.QuorumKvOperation.Get;
import dev.faultline.protocols.leaderless.service.QuorumKvOperation.Put;
import dev.faultline.protocols.leaderless.service.QuorumKvService;
import dev.faultline.simulation.Deployment;
import dev.faultline.testkit.SteppedSimulationFixture;
import dev.faultline.values.DataSize;
import dev.faultline.values.NodeId;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class ClusterTest {
  private static final class Store extends SteppedSimulationFixture<Store> {
    private final QuorumConfig config;
    private QuorumSafetyRules rules = new QuorumSafetyRules();

    Store(int servers, Object... settings) {
      super(QuorumKvService.NAME, servers);
      // These tests are about servers, so a dead coordinator must not cost a request.
      config = Configs.changed(Configs.with(settings), "driver", Optional.empty());
    }

    @Override
    protected Deployment<?> system() {
      return new QuorumDeployment(new QuorumClusterSetup(config, servers(), rules));
    }

    Store put(int millis, String key, ConsistencyLevel level) {
      return at(millis, "c1", new Put(key, "v" + millis, Optional.of(level), Optional.empty()));
    }

    Store get(int millis, String key, ConsistencyLevel level) {
      return at(millis, "c1", new Get(key, Optional.of(level), Optional.empty()));
    }

    String replica(int index) {
      return new QuorumClusterSetup(config, servers(), rules)
          .initialRing(Topology.FLAT)
          .replicas("k")
          .get(index)
          .name();
    }

    List<String> outcomes() {
      assertThat(violated()).isEmpty();
      return history().stream()
          .map(operation -> operation.outcome().getClass().getSimpleName())
          .toList();
    }
  }

  @Test
  void aWriteTimesOutUntilGossipConvictsTheReplicaAndIsThenUnavailable() {
    Store store =
        new Store(3)
            .put(1000, "k", ALL)
            .put(45_000, "k", ALL)
            .put(46_000, "k", ALL)
            .put(47_000, "k", QUORUM);
    assertThat(store.begin().runUntil(500).crash("n3").runUntil(50_000).outcomes())
        .startsWith("Unknown")
        .endsWith("Failed", "Ok");
  }

  @Test
  void aHintCountsOnlyForAny() {
    Store store =
        new Store(2, "replication_factor", 1)
            .put(100, "k", ConsistencyLevel.ONE)
            .put(200, "k", ANY);
    store
        .begin()
        .runUntil(50)
        .crash(store.replica(0))
        .runUntil(5000)
        .restart(store.replica(0))
        .runUntil(20_000);
    assertThat(store.facts(RowUpdated.class)).containsOnly(new RowUpdated("k", RowOrigin.HINT));
    assertThat(store.outcomes()).containsExactly("Unknown", "Ok");
  }

  @Test
  void onlyASloppyQuorumOutlivesTwoReplicas() {
    for (boolean sloppy : List.of(true, false)) {
      Store store =
          new Store(5, "mode", QuorumConfig.Mode.DYNAMO, "sloppyQuorum", sloppy)
              .put(100, "k", QUORUM);
      assertThat(
              store
                  .begin()
                  .runUntil(50)
                  .crash(store.replica(0), store.replica(1))
                  .runUntil(9000)
                  .outcomes())
          .containsExactly(sloppy ? "Ok" : "Failed");
    }
  }

  @Test
  void speculativeRetryGetsPastADeadReplica() {
    for (String policy : List.of("NONE", "ALWAYS", "10ms", "99p")) {
      Store store =
          new Store(3, "speculative_retry", SpeculativeRetry.parse(policy)).get(100, "k", QUORUM);
      assertThat(store.begin().runUntil(50).crash(store.replica(0)).runUntil(9000).outcomes())
          .as(policy)
          .containsExactly(policy.equals("NONE") ? "Unknown" : "Ok");
    }
  }

  @Test
  void readsQueueForWorkers() {
    Store store = new Store(1, "replication_factor", 1, "workers", 1);
    Get slow = new Get("k", Optional.empty(), Optional.of(Duration.ofSeconds(1)));
    List<Long> times =
        store
            .at(10, "c1", slow)
            .at(10, "c2", slow)
            .begin()
            .runUntil(3000)
            .times(ReadReturned.class);
    assertThat(times.getLast() - times.getFirst()).isEqualTo(1_000_000_000);
  }

  private static Store bootstrap(QuorumSafetyRules rules) {
    Store store =
        new Store(
                3,
                "valueSize",
                DataSize.parse("100kB"),
                "stream_throughput_outbound",
                Bandwidth.parse("1MB/s"))
            .spares(1);
    store.rules = rules;
    IntStream.range(0, 60).forEach(i -> store.put(20 * i, "k" + i, QUORUM));
    IntStream.range(0, 60).forEach(i -> store.get(5000 + 10 * i, "k" + i, ALL));
    return store
        .begin()
        .runUntil(800)
        .order(9000, new AdminRequest.Add(false), "n4")
        .runUntil(6000);
  }

  @Test
  void aJoiningServerGetsAllItsRowsUnderTheThrottle() {
    Store store = bootstrap(new QuorumSafetyRules());
    long chunks =
        Stream.of("n1", "n2", "n3")
            .mapToInt(node -> store.facts(node, ChunkSent.class).size())
            .max()
            .orElseThrow();
    List<Long> steps = store.times(RingChanged.class);
    assertThat(chunks).isGreaterThan(5);
    assertThat((steps.getLast() - steps.getFirst()) / 1_000_000)
        .isBetween(100 * (chunks - 1), 100 * chunks);
    assertThat(store.sent()).doesNotContainKey("ReadRepair");
    assertThat(store.outcomes()).containsOnly("Ok");
  }

  @Test
  void streamingFromAReplicaThatStaysIsAViolation() {
    assertThat(bootstrap(QuorumFlaws.streamsFromAnyReplica()).violated())
        .containsExactly("quorum-store/consistent-range-movement");
  }

  @Test
  void aDecommissionBelowTheReplicationFactorIsRefused() {
    Store store =
        new Store(4).begin().order(1000, new AdminRequest.Remove(), "n1", "n2").runUntil(2000);
    assertThat(store.facts(RingChanged.class).getLast().members()).hasSize(3);
    assertThat(store.labels().getFirst()).contains("fewer servers than replicas");
  }

  @Test
  void quorumsMustFitTheReplicasAndThoseTheServers() {
    assertThatThrownBy(() -> Configs.with("mode", QuorumConfig.Mode.DYNAMO, "w", 4).requireFits(5))
        .hasMessage("w: a quorum must be at most the replication factor 'n', which is 3, got 4");
    assertThatThrownBy(() -> QuorumConfig.DEFAULT.requireFits(2))
        .hasMessageStartingWith("replication_factor: 3 replicas");
  }

  @Test
  void aServerThatWasPausedDoesNotConvictItsPeers() {
    Store store =
        new Store(5)
            .begin()
            .runUntil(20_000)
            .cut(60_000, "n1", "n2 n3 n4 n5")
            .apply(60_000, new Effect.Pause(new Target.Named(List.of(NodeId.of("n1")))))
            .runUntil(90_000);
    assertThat(store.reporters(MarkedDown.class)).contains("n2").doesNotContain("n1");
  }

  @Test
  void aCoordinatorThatIgnoresPendingReplicasIsAViolation() {
    QuorumSafetyRules rules =
        new QuorumSafetyRules() {
          @Override
          public Quorum writeQuorum(Quorum level, List<NodeId> pending, TokenRing ring) {
            return level;
          }
        };
    assertThat(joinWithSlowDisks(new QuorumSafetyRules()).violated()).isEmpty();
    assertThat(joinWithSlowDisks(rules).violated()).contains("quorum-store/consistency-level-met");
  }

  private static Store joinWithSlowDisks(QuorumSafetyRules rules) {
    Store store = new Store(3, "commitlog_sync", ServerSettings.CommitLogSync.BATCH).spares(1);
    store.rules = rules;
    IntStream.range(0, 20).forEach(i -> store.put(100 + 10 * i, "k" + i, QUORUM));
    return store
        .begin()
        .runUntil(100)
        .slowDisk(900, "n2", 100)
        .slowDisk(900, "n3", 100)
        .order(900, new AdminRequest.Add(false), "n4")
        .runUntil(1000);
  }

  @Test
  void aHintExpiresAfterTheGracePeriod() {
    for (int grace : List.of(5, 50)) {
      Store store = new Store(3, "gc_grace_seconds", grace).put(100, "k", QUORUM);
      store.begin().runUntil(50).crash("n3").runUntil(20_000).restart("n3").runUntil(40_000);
      assertThat(store.facts("n3", RowUpdated.class)).hasSize(grace == 5 ? 0 : 1);
    }
  }

  @Test
  void antiEntropyRepairsAMissedWriteAndThenStreamsNothing() {
    Store store =
        new Store(
                3,
                "hinted_handoff_enabled",
                false,
                "repairInterval",
                Optional.of(Duration.ofSeconds(1)))
            .put(100, "k", QUORUM);
    store.begin().runUntil(50).crash("n3").runUntil(1000).restart("n3").runUntil(9000);
    assertThat(store.facts("n3", RowUpdated.class))
        .containsExactly(new RowUpdated("k", RowOrigin.ANTI_ENTROPY));
    assertThat(store.times(ChunkSent.class).getLast()).isLessThan(Duration.ofSeconds(3).toNanos());
  }
}
