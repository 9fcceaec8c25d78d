package dev.faultline.protocols.sharded.invariants;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.network.Locality;
import dev.faultline.network.Topology;
import dev.faultline.protocols.sharded.TestConfigs;
import dev.faultline.protocols.sharded.config.Partitioning;
import dev.faultline.protocols.sharded.config.ShardedConfig;
import dev.faultline.protocols.sharded.placement.Partitioner;
import dev.faultline.protocols.sharded.placement.PlacementPlanner;
import dev.faultline.protocols.sharded.placement.Shard;
import dev.faultline.protocols.sharded.placement.ShardMap;
import dev.faultline.simulation.Tier;
import dev.faultline.values.NodeId;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

class BalancedPlacementOracleTest {
  private record Zones(List<Integer> ofServer) implements Topology {
    @Override
    public Locality locality(NodeId node) {
      return new Locality(
          "", "z" + ofServer.get(Integer.parseInt(node.name().substring(1)) - 1), "");
    }

    @Override
    public Duration roundTrip(String from, String to) {
      return Duration.ZERO;
    }
  }

  @ParameterizedTest
  @EnumSource
  void everyPlanIsBalanced(Partitioning partitioning) {
    Random random = new Random(1);
    for (int trial = 0; trial < 300; trial++) {
      int replicas = random.nextInt(1, 6);
      Zones zones = new Zones(random.ints(10, 0, random.nextInt(1, 5)).boxed().toList());
      ShardedConfig config =
          TestConfigs.with(
              Map.of(
                  "partitioning",
                  partitioning,
                  "shards",
                  random.nextInt(1, 30),
                  "replicas",
                  replicas));
      ShardMap map =
          new ShardMap(
              new Partitioner(config)
                  .initialShards(Tier.SERVERS.numbered(random.nextInt(replicas, 11)), zones));
      List<NodeId> members = Tier.SERVERS.numbered(random.nextInt(replicas, 11));
      new PlacementPlanner(config, members, zones)
          .plan(map.shards())
          .forEach(move -> map.put(move.shard().movedTo(move.to())));
      assertThat(
              new BalancedPlacementOracle(map.shards(), members, zones::locality)
                  .defect(partitioning))
          .as("trial %d", trial)
          .isEmpty();
    }
  }

  @ParameterizedTest
  @CsvSource({
    "RANGE, 0, holds at least two",
    "RANGE, 1, over the zones",
    "HASH, 0, leads at least two",
    "CONSISTENT_HASH, 0, on the hash ring"
  })
  void anUnusedServerIsADefect(Partitioning partitioning, int zone, String message) {
    Zones zones = new Zones(List.of(0, 0, 0, zone));
    List<Shard> shards =
        new Partitioner(TestConfigs.with(Map.of("partitioning", partitioning, "shards", 30)))
            .initialShards(Tier.SERVERS.numbered(3), zones);
    assertThat(
            new BalancedPlacementOracle(shards, Tier.SERVERS.numbered(4), zones::locality)
                .defect(partitioning)
                .orElseThrow()
                .text())
        .contains(message);
  }
}
