package dev.faultline.protocols.sharded.server;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.protocols.sharded.ReplicaState;
import dev.faultline.protocols.sharded.ShardOwnershipRules;
import dev.faultline.protocols.sharded.ShardedClusterSetup;
import dev.faultline.protocols.sharded.config.ShardedConfig;
import dev.faultline.protocols.sharded.placement.Interval;
import dev.faultline.protocols.sharded.placement.Shard;
import dev.faultline.simulation.Tier;
import dev.faultline.values.NodeId;
import java.util.List;
import java.util.Random;
import java.util.SortedMap;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class ReplicasByIdTest {
  @Test
  void behavesLikeASortedMap() {
    List<NodeId> nodes = Tier.SERVERS.numbered(3);
    ShardedClusterSetup cluster =
        new ShardedClusterSetup(ShardedConfig.DEFAULT, nodes, nodes, new ShardOwnershipRules());
    ReplicasById replicas = new ReplicasById();
    SortedMap<Integer, ShardReplica> expected = new TreeMap<>();
    Random random = new Random(1);
    for (int step = 1; step <= 500; step++) {
      int id = random.nextInt(20);
      assertThat(replicas.get(id)).isSameAs(expected.get(id));
      if (step % 200 == 0) {
        replicas.clear();
        expected.clear();
      } else if (random.nextInt(3) == 0) {
        replicas.remove(id);
        expected.remove(id);
      } else {
        Shard shard = new Shard(id, step, 0, Interval.ALL, nodes);
        ShardReplica replica = new ShardReplica(cluster, shard, ReplicaState.SERVING, List.of());
        replicas.put(replica);
        expected.put(id, replica);
      }
      assertThat(replicas.values()).isEqualTo(List.copyOf(expected.values()));
    }
  }
}
