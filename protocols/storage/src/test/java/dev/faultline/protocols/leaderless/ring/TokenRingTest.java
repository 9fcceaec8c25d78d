package dev.faultline.protocols.leaderless.ring;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.network.Locality;
import dev.faultline.protocols.leaderless.Configs;
import dev.faultline.protocols.leaderless.config.ConsistencyLevel;
import dev.faultline.protocols.leaderless.config.QuorumConfig;
import dev.faultline.values.NodeId;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TokenRingTest {
  private static final QuorumConfig CONFIG =
      Configs.with("replication", new TreeMap<>(Map.of("eu", 3, "us", 2)));
  private static final List<Endpoint> MEMBERS =
      List.of(
          in("n1", "eu", "a"),
          in("n2", "eu", "a"),
          in("n3", "eu", "a"),
          in("n4", "eu", "b"),
          in("n5", "us", "c"),
          in("n6", "us", "c"),
          in("n7", "us", "d"));
  private static final RingState STABLE =
      new RingState(0, RingState.Phase.STABLE, MEMBERS, MEMBERS);
  private static final List<String> KEYS = IntStream.range(0, 100).mapToObj(i -> "k" + i).toList();

  private final TokenRing ring = new TokenRing(STABLE, CONFIG);

  private static Endpoint in(String node, String region, String rack) {
    return new Endpoint(NodeId.of(node), new Locality(region, "", rack));
  }

  private static List<NodeId> nodes(String names) {
    return Stream.of(names.split(" ")).map(NodeId::of).toList();
  }

  @Test
  void eachRegionHasItsReplicasAndUsesEveryRack() {
    for (String key : KEYS) {
      assertThat(ring.replicas(key))
          .doesNotHaveDuplicates()
          .containsAll(nodes("n4 n7"))
          .map(ring::region)
          .containsExactly("eu", "eu", "eu", "us", "us");
    }
  }

  @Test
  void aZoneThatTakesTwoReplicasHasThemInDifferentRacks() {
    List<Endpoint> members =
        IntStream.range(0, 12)
            .mapToObj(i ->
                new Endpoint(
                    NodeId.of("n" + (i + 1)), new Locality("eu", "z" + i % 2, "r" + i % 6)))
            .toList();
    TokenRing spread =
        new TokenRing(
            new RingState(0, RingState.Phase.STABLE, members, members),
            Configs.with("replication", new TreeMap<>(Map.of("eu", 3))));

    for (String key : KEYS) {
      List<NodeId> replicas = spread.replicas(key);
      List<Locality> locations =
          members.stream()
              .filter(member -> replicas.contains(member.node()))
              .map(Endpoint::locality)
              .toList();
      assertThat(locations)
          .hasSize(3)
          .doesNotHaveDuplicates()
          .map(Locality::zone)
          .contains("z0", "z1");
    }
  }

  @Test
  void writesReachOldAndNewReplicasWhileReadsSwitch() {
    RingState leaving = STABLE.movingTo(MEMBERS.subList(1, MEMBERS.size()));
    TokenRing streaming = new TokenRing(leaving, CONFIG);
    TokenRing switching = new TokenRing(leaving.advanced(), CONFIG);
    for (String key : KEYS) {
      assertThat(streaming.replicas(key)).isEqualTo(ring.replicas(key));
      assertThat(switching.replicas(key)).doesNotContain(NodeId.of("n1"));
      assertThat(streaming.writeReplicas(key)).containsAll(switching.replicas(key));
      assertThat(switching.writeReplicas(key)).containsAll(streaming.replicas(key));
    }
  }

  @ParameterizedTest
  @CsvSource({
    "LOCAL_ONE, n1, n5 n7",
    "LOCAL_QUORUM, n1 n2, n1 n5 n7",
    "EACH_QUORUM, n1 n2 n5 n7, n1 n2 n4 n5",
    "QUORUM, n1 n5 n7, n1 n2",
    "ALL, n1 n2 n4 n5 n7, n1 n2 n4 n5"
  })
  void aLevelCountsTheRightRegions(ConsistencyLevel level, String enough, String tooFew) {
    Quorum quorum = Quorum.of(level, "eu", CONFIG);
    assertThat(quorum.isMetBy(nodes(enough), ring)).isTrue();
    assertThat(quorum.isMetBy(nodes(tooFew), ring)).isFalse();
  }

  @Test
  void aPendingReplicaRaisesOnlyTheQuorumOfItsRegion() {
    Quorum local = Quorum.of(ConsistencyLevel.LOCAL_QUORUM, "eu", CONFIG);
    assertThat(local.plus(nodes("n6"), ring).isMetBy(nodes("n1 n2"), ring)).isTrue();
    assertThat(local.plus(nodes("n3"), ring).isMetBy(nodes("n1 n2"), ring)).isFalse();
  }
}
