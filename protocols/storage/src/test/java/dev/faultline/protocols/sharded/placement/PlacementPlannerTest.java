package dev.faultline.protocols.sharded.placement;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.network.Locality;
import dev.faultline.network.Topology;
import dev.faultline.protocols.sharded.TestConfigs;
import dev.faultline.protocols.sharded.config.Partitioning;
import dev.faultline.protocols.sharded.config.ShardedConfig;
import dev.faultline.protocols.sharded.placement.PlacementPlanner.Relocation;
import dev.faultline.simulation.Tier;
import dev.faultline.values.NodeId;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

class PlacementPlannerTest {
  /** n1 to n3 share a zone, as do n4 to n6, and so on. */
  private static final Topology ZONES =
      new Topology() {
        @Override
        public Locality locality(NodeId node) {
          return new Locality("", "z" + (Integer.parseInt(node.name().substring(1)) - 1) / 3, "");
        }

        @Override
        public Duration roundTrip(String from, String to) {
          return Duration.ZERO;
        }
      };

  private static ShardedConfig config(Partitioning partitioning, int shards, int replicas) {
    return TestConfigs.with(
        Map.of("partitioning", partitioning, "shards", shards, "replicas", replicas));
  }

  private static List<Shard> initial(ShardedConfig config, int servers) {
    return new Partitioner(config).initialShards(Tier.SERVERS.numbered(servers), ZONES);
  }

  private static List<Relocation> plan(ShardedConfig config, List<Shard> shards, int servers) {
    return new PlacementPlanner(config, Tier.SERVERS.numbered(servers), ZONES).plan(shards);
  }

  @ParameterizedTest
  @CsvSource({
    "HASH, 4, 0.79, 0.81",
    "HASH, 10, 0.899, 0.919",
    "CONSISTENT_HASH, 10, 0.0818, 0.1",
    "RANGE, 10, 0.09, 0.091"
  })
  void oneMoreServerMovesTheExpectedShare(
      Partitioning partitioning, int servers, double least, double most) {
    ShardedConfig config = config(partitioning, 10_000, 1);
    List<Shard> shards =
        new Partitioner(config).initialShards(Tier.SERVERS.numbered(servers), Topology.FLAT);
    List<Relocation> moves =
        new PlacementPlanner(config, Tier.SERVERS.numbered(servers + 1), Topology.FLAT)
            .plan(shards);
    assertThat(moves.size() / 10_000.0).isBetween(least, most);
    if (partitioning != Partitioning.HASH) {
      assertThat(moves).allMatch(move -> move.to().equals(List.of(NodeId.of("n" + (servers + 1)))));
    }
  }

  @ParameterizedTest
  @EnumSource
  void onePlanEmptiesRemovedServersAndLeavesNothingToDo(Partitioning partitioning) {
    for (int shards = 1; shards < 30; shards++) {
      for (int servers = 3; servers < 9; servers++) {
        ShardedConfig config = config(partitioning, shards, 3);
        ShardMap map = new ShardMap(initial(config, 5));

        plan(config, map.shards(), servers)
            .forEach(move -> map.put(move.shard().movedTo(move.to())));
        assertThat(plan(config, map.shards(), servers)).isEmpty();
        assertThat(map.shards())
            .flatMap(Shard::replicas)
            .isSubsetOf(Tier.SERVERS.numbered(servers));
      }
    }
  }

  @ParameterizedTest
  @EnumSource
  void replicasSpreadOverZonesAndOverTheServersOfEach(Partitioning partitioning) {
    List<Shard> shards = initial(config(partitioning, 900, 3), 9);
    assertThat(shards)
        .allSatisfy(shard ->
            assertThat(shard.replicas()).map(ZONES::locality).hasSize(3).doesNotHaveDuplicates());
    Map<NodeId, Long> held =
        shards.stream()
            .flatMap(shard -> shard.replicas().stream())
            .collect(Collectors.groupingBy(node -> node, Collectors.counting()));
    assertThat(held.values()).hasSize(9).allMatch(count -> count > 220 && count < 380);
  }

  @ParameterizedTest
  @CsvSource({"9, 8, 24", "8, 9, 24"})
  void rangesCopyOnlyTheReplicasOfTheServerThatLeavesOrJoins(int before, int after, long copies) {
    ShardedConfig config = config(Partitioning.RANGE, 72, 3);
    ShardMap map = new ShardMap(initial(config, before));
    List<Relocation> moves = plan(config, map.shards(), after);
    assertThat(
            moves.stream()
                .flatMap(move ->
                    move.to().stream().filter(node -> !move.shard().replicas().contains(node)))
                .count())
        .isBetween(copies, copies * 3 / 2);
    moves.forEach(move -> map.put(move.shard().movedTo(move.to())));
    assertThat(map.shards())
        .allSatisfy(
            shard -> assertThat(shard.replicas()).map(ZONES::locality).doesNotHaveDuplicates());
    Map<NodeId, Long> led =
        map.shards().stream()
            .collect(
                Collectors.groupingBy(shard -> shard.replicas().getFirst(), Collectors.counting()));
    assertThat(led.values()).hasSize(after).allMatch(count -> Math.abs(count - 72 / after) <= 1);
  }

  @ParameterizedTest
  @EnumSource
  void everyKeyHasOneShardInEachGroup(Partitioning partitioning) {
    ShardedConfig config = config(partitioning, 7, 3);
    List<Shard> shards = initial(config, 3);
    for (String key : List.of("", "a", "k1", "k015", "k15", "k100", "k99999999999999999999", "é")) {
      Position position = new Partitioner(config).position(key);
      assertThat(shards)
          .filteredOn(shard -> shard.interval().contains(position))
          .hasSameSizeAs(config.groups())
          .allSatisfy(shard ->
              assertThat(new ShardMap(shards).find(shard.group(), position)).contains(shard))
          .allMatch(shard -> new InitialRoutes(shards).find(shard.group(), position).equals(shard));
    }
  }

  @ParameterizedTest
  @EnumSource
  void aThirdZoneGetsAReplicaOfEveryShard(Partitioning partitioning) {
    ShardedConfig config = config(partitioning, 12, 3);
    assertThat(plan(config, initial(config, 6), 7))
        .hasSize(12)
        .allSatisfy(move -> assertThat(move.to()).map(ZONES::locality).doesNotHaveDuplicates());
  }
}
