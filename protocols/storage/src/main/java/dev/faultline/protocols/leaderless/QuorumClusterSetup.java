package dev.faultline.protocols.leaderless;

import dev.faultline.network.Topology;
import dev.faultline.protocols.leaderless.config.QuorumConfig;
import dev.faultline.protocols.leaderless.data.Row;
import dev.faultline.protocols.leaderless.ring.RingState;
import dev.faultline.protocols.leaderless.ring.TokenRing;
import dev.faultline.values.NodeId;
import java.util.List;

/**
 * What all nodes of a cluster are created with.
 *
 * @param members the initial members
 */
public record QuorumClusterSetup(
    QuorumConfig config, List<NodeId> members, QuorumSafetyRules rules) {
  public QuorumClusterSetup {
    members = List.copyOf(members);
  }

  public TokenRing initialRing(Topology topology) {
    return new TokenRing(RingState.initial(members, topology), config);
  }

  public Row merge(Row one, Row other) {
    return config.usesVectorClocks() ? rules.reconcile(one, other) : one.mergeByTimestamp(other);
  }

  public long bytes(Row row) {
    return row.bytes(config.valueSize());
  }
}
