package dev.faultline.protocols.leaderless;

import dev.faultline.protocols.leaderless.data.Row;
import dev.faultline.protocols.leaderless.ring.Quorum;
import dev.faultline.protocols.leaderless.ring.TokenRing;
import dev.faultline.values.NodeId;
import java.util.List;

/** The rules that the store's guarantees rest on. A flaw overrides one of them. */
public class QuorumSafetyRules {
  /** With vector clocks, only a version that has seen another replaces it (Dynamo, section 4.4). */
  public Row reconcile(Row one, Row other) {
    return one.mergeByCausality(other);
  }

  /** A tombstone stays for the grace period, in which repair can bring it to every replica. */
  public boolean mayPurge(long ageMicros, long graceMicros) {
    return ageMicros >= graceMicros;
  }

  /**
   * A new replica gets its rows from the one that it replaces, so that no write loses a copy
   * (CASSANDRA-2434).
   */
  public NodeId streamSource(NodeId replaced, List<NodeId> replicas) {
    return replaced;
  }

  /** A write also waits for as many replicas as are pending. */
  public Quorum writeQuorum(Quorum level, List<NodeId> pending, TokenRing ring) {
    return level.plus(pending, ring);
  }

  /**
   * A replica refuses a request that was routed by an older ring, since its rows may have moved.
   */
  public boolean acceptsEpoch(long ofRequest, long own) {
    return ofRequest >= own;
  }

  /** Blocking read repair returns a row only when all replicas that were read have it. */
  public boolean mayReturn(int unacknowledgedRepairs) {
    return unacknowledgedRepairs == 0;
  }
}
