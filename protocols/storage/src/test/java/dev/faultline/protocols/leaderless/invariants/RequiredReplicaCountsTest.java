package dev.faultline.protocols.leaderless.invariants;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.network.Locality;
import dev.faultline.protocols.leaderless.Configs;
import dev.faultline.protocols.leaderless.config.ConsistencyLevel;
import dev.faultline.protocols.leaderless.config.QuorumConfig;
import dev.faultline.protocols.leaderless.ring.Endpoint;
import dev.faultline.protocols.leaderless.ring.Quorum;
import dev.faultline.protocols.leaderless.ring.RingState;
import dev.faultline.protocols.leaderless.ring.TokenRing;
import dev.faultline.values.NodeId;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Compares the checker's quorums with the coordinator's, over all subsets of the replicas. */
class RequiredReplicaCountsTest {
  private final QuorumConfig config =
      Configs.with("replication", new TreeMap<>(Map.of("eu", 3, "us", 2)));
  private final List<Endpoint> members =
      IntStream.range(0, 12)
          .mapToObj(i ->
              new Endpoint(NodeId.of("n" + i), new Locality(i < 6 ? "eu" : "us", "z" + i % 3, "")))
          .toList();
  private final TokenRing ring =
      new TokenRing(new RingState(0, RingState.Phase.STABLE, members, members), config);

  private List<List<NodeId>> quorums(ConsistencyLevel level, String region) {
    List<NodeId> replicas = ring.replicas("k");
    return IntStream.range(0, 32)
        .mapToObj(bits ->
            replicas.stream().filter(node -> ((bits >> replicas.indexOf(node)) & 1) == 1).toList())
        .filter(nodes -> Quorum.of(level, region, config).isMetBy(nodes, ring))
        .toList();
  }

  @Test
  void levelsIntersectExactlyWhenAllTheirQuorumsDo() {
    for (ConsistencyLevel read : ConsistencyLevel.values()) {
      for (ConsistencyLevel write : ConsistencyLevel.values()) {
        for (String region : List.of("eu", "us")) {
          List<List<NodeId>> reads = quorums(read, "eu");
          boolean overlap =
              quorums(write, region).stream()
                  .allMatch(
                      one -> reads.stream().noneMatch(other -> Collections.disjoint(one, other)));
          assertThat(
                  RequiredReplicaCounts.of(Optional.of(read), 0, "eu", config)
                      .intersects(
                          RequiredReplicaCounts.of(Optional.of(write), 0, region, config), config))
              .as("%s, and %s in %s", read, write, region)
              .isEqualTo(overlap);
        }
      }
    }
  }

  @Test
  void replicasAreInDistinctZonesOfEachRegion() {
    for (int key = 0; key < 100; key++) {
      List<NodeId> replicas = ring.replicas("k" + key);
      assertThat(
              members.stream()
                  .filter(member -> replicas.contains(member.node()))
                  .map(Endpoint::locality)
                  .distinct()
                  .map(Locality::region))
          .containsExactly("eu", "eu", "eu", "us", "us");
    }
  }
}
