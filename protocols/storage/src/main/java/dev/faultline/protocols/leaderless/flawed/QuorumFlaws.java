package dev.faultline.protocols.leaderless.flawed;

import dev.faultline.protocols.kit.ProtocolSpec;
import dev.faultline.protocols.leaderless.QuorumSafetyRules;
import dev.faultline.protocols.leaderless.data.Row;
import dev.faultline.simulation.Flaw;
import dev.faultline.values.NodeId;
import java.util.List;

/** The injectable bugs of the protocol {@code quorum-store}. */
public final class QuorumFlaws {
  private QuorumFlaws() {}

  /** Declares the flaws in a protocol's spec, and returns that spec. */
  public static ProtocolSpec addTo(ProtocolSpec spec) {
    spec.flaw(
        new Flaw(
            "H01",
            "A new replica streams its range from a replica that stays, which may have missed a write.",
            "CASSANDRA-2434"),
        QuorumFlaws::streamsFromAnyReplica);
    spec.flaw(
        new Flaw(
            "A11",
            "Servers ignore the vector clocks and keep the version with the highest timestamp.",
            "Jepsen's analyses of Riak and Cassandra, 2013"),
        () ->
            new QuorumSafetyRules() {
              @Override
              public Row reconcile(Row one, Row other) {
                return one.mergeByTimestamp(other);
              }
            });
    spec.flaw(
        new Flaw(
            "A13",
            "Replicas purge tombstones without waiting for gc_grace_seconds.",
            "Cassandra's documentation on tombstones"),
        () ->
            new QuorumSafetyRules() {
              @Override
              public boolean mayPurge(long ageMicros, long graceMicros) {
                return true;
              }
            });
    return spec;
  }

  /** Returns the rules with the flaw H01. */
  public static QuorumSafetyRules streamsFromAnyReplica() {
    return new QuorumSafetyRules() {
      @Override
      public NodeId streamSource(NodeId replaced, List<NodeId> replicas) {
        return replicas.stream()
            .filter(node -> !node.equals(replaced))
            .findFirst()
            .orElse(replaced);
      }
    };
  }
}
