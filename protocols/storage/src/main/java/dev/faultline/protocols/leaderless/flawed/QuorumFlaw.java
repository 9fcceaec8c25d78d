package dev.faultline.protocols.leaderless.flawed;

import dev.faultline.protocols.leaderless.QuorumSafetyRules;
import dev.faultline.protocols.leaderless.data.Row;
import dev.faultline.simulation.Flaw;
import dev.faultline.simulation.KnownFlaw;
import dev.faultline.values.NodeId;
import java.util.List;

/** The injectable bugs of the protocol {@code quorum-store}. */
public enum QuorumFlaw implements KnownFlaw<QuorumSafetyRules> {
  H01(
      "A new replica streams its range from a replica that stays, which may have missed a write.",
      "CASSANDRA-2434") {
    @Override
    public QuorumSafetyRules rules() {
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
  },
  A11(
      "Servers ignore the vector clocks and keep the version with the highest timestamp.",
      "Jepsen's analyses of Riak and Cassandra, 2013") {
    @Override
    public QuorumSafetyRules rules() {
      return new QuorumSafetyRules() {
        @Override
        public Row reconcile(Row one, Row other) {
          return one.mergeByTimestamp(other);
        }
      };
    }
  },
  A13(
      "Replicas purge tombstones without waiting for gc_grace_seconds.",
      "Cassandra's documentation on tombstones") {
    @Override
    public QuorumSafetyRules rules() {
      return new QuorumSafetyRules() {
        @Override
        public boolean mayPurge(long ageMicros, long graceMicros) {
          return true;
        }
      };
    }
  };

  private final String about;
  private final String source;

  QuorumFlaw(String about, String source) {
    this.about = about;
    this.source = source;
  }

  @Override
  public Flaw flaw() {
    return new Flaw(name(), about, source);
  }
}
