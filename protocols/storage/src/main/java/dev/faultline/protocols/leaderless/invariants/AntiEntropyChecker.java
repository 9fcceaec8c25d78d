package dev.faultline.protocols.leaderless.invariants;

import dev.faultline.check.ViolationMessage;
import dev.faultline.protocols.leaderless.AuditFact.RepairServed;
import dev.faultline.protocols.leaderless.data.KeyedRow;
import dev.faultline.protocols.leaderless.data.Row;
import dev.faultline.protocols.leaderless.ring.TokenRing;
import dev.faultline.values.NodeId;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * Checks that anti-entropy sends a peer every row that it lacks. Comparing replicas at the end of a
 * run is not enough, because later writes and read repair hide a skipped row.
 */
record AntiEntropyChecker(ClusterHistory cluster) {
  void onServed(NodeId node, RepairServed repair) {
    if (!cluster.findings.checksSteps()) {
      return;
    }
    TokenRing ring = cluster.ring(repair.epoch());
    NodeId peer = repair.peer();
    Set<KeyedRow> sent = new HashSet<>(repair.rows());
    for (KeyHistory key : cluster.keys()) {
      Row row = key.row(node);
      // What the peer has never stored cannot have been in its tree, however old that is.
      boolean needed =
          !key.mayHaveStored(peer, row) && ring.replicas(key.key).containsAll(List.of(node, peer));
      cluster.require(
          QuorumSafetyProperty.REPAIRS_COMPLETE,
          !needed || sent.contains(new KeyedRow(key.key, row)),
          null,
          () ->
              ViolationMessage.of(
                  "%s repaired %s but left out a version of %s that it lacks",
                  node, peer, key.key));
    }
  }
}
