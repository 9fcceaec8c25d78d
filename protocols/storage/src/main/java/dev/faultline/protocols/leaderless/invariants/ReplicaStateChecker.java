package dev.faultline.protocols.leaderless.invariants;

import dev.faultline.check.Sighting;
import dev.faultline.check.ViolationMessage;
import dev.faultline.protocols.leaderless.AuditFact.ReadResolved;
import dev.faultline.protocols.leaderless.AuditFact.Recovered;
import dev.faultline.protocols.leaderless.AuditFact.RowMerged;
import dev.faultline.protocols.leaderless.AuditFact.WriteFailed;
import dev.faultline.protocols.leaderless.QuorumFact.TombstonePurged;
import dev.faultline.protocols.leaderless.RowOrigin;
import dev.faultline.protocols.leaderless.data.KeyedRow;
import dev.faultline.protocols.leaderless.data.Row;
import dev.faultline.protocols.leaderless.data.Version;
import dev.faultline.protocols.leaderless.invariants.ViolationSink.Excuse;
import dev.faultline.protocols.leaderless.ring.RingState;
import dev.faultline.protocols.leaderless.ring.TokenRing;
import dev.faultline.values.NodeId;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Follows the row of each replica through merges, purges, restarts and range movements. */
record ReplicaStateChecker(ClusterHistory cluster) {
  void onMerged(NodeId node, RowMerged merge) {
    KeyHistory key = cluster.key(merge.key());
    Row before = key.row(node);
    key.rows.put(node, merge.result());
    if (cluster.dead.contains(node) && merge.source() != RowOrigin.RANGE_MOVEMENT) {
      key.discard(merge.result());
    }
    if (cluster.findings.checksSteps()) {
      requireKept(node, key, before);
      requireKept(node, key, merge.received());
    }
    if (before.isTombstone()) {
      checkResurrection(key, before.versions().getFirst(), merge.result());
    }
    for (Version version : merge.received().versions()) {
      TrackedWrite write = key.write(version);
      write.stored = true;
      checkFailure(key, write);
    }
    if (merge.source() == RowOrigin.RANGE_MOVEMENT) {
      checkStreamSource(node, merge);
    }
  }

  private void requireKept(NodeId node, KeyHistory key, Row row) {
    List<Version> dropped = dropped(key, row, key.row(node));
    cluster.require(
        QuorumSafetyProperty.REPLICAS_KEEP_VERSIONS,
        dropped.isEmpty(),
        null,
        () ->
            ViolationMessage.of(
                "%s dropped a version of %s that nothing in its row supersedes%s",
                node,
                key.key,
                OverwrittenVersionHint.in(key.row(node), dropped.getFirst())
                    .map(higher -> "; it kept one " + higher.clause())
                    .orElse("")));
  }

  private static List<Version> dropped(KeyHistory key, Row before, Row after) {
    List<Version> missing = key.missing(after.versions(), before);
    return missing.isEmpty() ? missing : key.missing(key.purged, new Row(missing));
  }

  void onFailed(WriteFailed failure, Sighting sighting) {
    KeyHistory key = cluster.key(failure.key());
    TrackedWrite write = key.write(failure.edit());
    write.failed = sighting;
    checkFailure(key, write);
  }

  private void checkFailure(KeyHistory key, TrackedWrite write) {
    if (write.failed != null) {
      cluster.require(
          QuorumSafetyProperty.FAILED_MEANS_NO_EFFECT,
          !write.stored,
          write.failed,
          () ->
              ViolationMessage.of(
                  "a write of %s was reported as failed, but a replica stored it", key.key));
    }
  }

  void onRecovered(NodeId node, Recovered recovered) {
    Map<String, Row> rows =
        recovered.rows().stream().collect(Collectors.toMap(KeyedRow::key, KeyedRow::row));
    for (KeyHistory key : cluster.keys()) {
      Row before = key.row(node);
      Row after = rows.getOrDefault(key.key, Row.EMPTY);
      List<Version> lost = dropped(key, before, after);
      if (!after.isEmpty() || !lost.isEmpty() || (!before.isEmpty() && !before.isTombstone())) {
        key.rows.put(node, after);
      }
      if (cluster.config.server().syncsBeforeAck()) {
        cluster.require(
            QuorumSafetyProperty.REPLICAS_KEEP_VERSIONS,
            lost.isEmpty(),
            null,
            () -> ViolationMessage.of("%s lost a version of %s in a restart", node, key.key));
      } else {
        lost.forEach(version -> key.unsynced = key.including(key.unsynced, version));
      }
    }
  }

  void onDeclaredDead(NodeId node) {
    cluster.keys().forEach(key -> key.discard(key.row(node)));
  }

  void onDiskLost(NodeId node) {
    onDeclaredDead(node);
    cluster.keys().forEach(key -> key.rows.remove(node));
  }

  void onPurged(TombstonePurged purge, Sighting sighting) {
    KeyHistory key = cluster.key(purge.key());
    long ageSeconds = Math.floorDiv(purge.clockMicros() - purge.tombstone().timestamp(), 1_000_000);
    boolean expired =
        !cluster.config.isDynamo()
            && purge.tombstone().isTombstone()
            && ageSeconds >= cluster.config.cassandra().gcGraceSeconds();
    cluster.require(
        QuorumSafetyProperty.TOMBSTONES_KEPT,
        expired,
        key.write(purge.tombstone()).acknowledged,
        () ->
            ViolationMessage.of(
                "%s purged the tombstone of %s before gc_grace_seconds had passed",
                sighting.node(), key.key));
    key.purge = sighting;
    key.purged = key.including(key.purged, purge.tombstone());
    if (expired) {
      key.expired = key.including(key.expired, purge.tombstone());
    }
  }

  void onRead(ReadResolved read) {
    KeyHistory key = cluster.key(read.key());
    key.purged.forEach(tombstone -> checkResurrection(key, tombstone, read.row()));
  }

  /**
   * Looks in a row for a value that was written before a purged tombstone, and that it had deleted.
   */
  private void checkResurrection(KeyHistory key, Version tombstone, Row row) {
    TrackedWrite delete = key.write(tombstone);
    for (Version version : row.versions()) {
      if (!version.isTombstone()
          && !delete.undone
          && delete.acknowledged != null
          && key.covers(key.purged, tombstone)
          && key.write(version).sequence < delete.sequence
          && key.covers(List.of(tombstone), version)) {
        delete.undone = true;
        cluster.findings.found(
            QuorumSafetyProperty.NO_RESURRECTION,
            key.covers(key.expired, version) ? Excuse.GC_GRACE : Excuse.NONE,
            key.purge,
            ViolationMessage.of(
                "the deleted value of %s came back after its tombstone was purged", key.key));
      }
    }
  }

  private void checkStreamSource(NodeId node, RowMerged merge) {
    TokenRing ring = cluster.latestRing();
    if (ring.state().phase() == RingState.Phase.STREAMING && !ring.losesDeadReplica(merge.key())) {
      cluster.require(
          QuorumSafetyProperty.CONSISTENT_RANGE_MOVEMENT,
          !ring.finalReplicas(merge.key()).contains(merge.from()),
          null,
          () ->
              ViolationMessage.of(
                  "%s streamed %s from %s, but a new replica must stream from the replica that it replaces",
                  node, merge.key(), merge.from()));
    }
  }

  /** Checks that the new replicas still meet the level of each acknowledged write. */
  void onReadsSwitched() {
    TokenRing ring = cluster.latestRing();
    for (KeyHistory key : cluster.keys()) {
      for (KeyHistory.Observation write : key.acknowledged) {
        if (!key.mayBeGone(write.version())) {
          boolean met =
              write
                  .replicas()
                  .isMet(
                      ring.finalReplicas(key.key),
                      node -> key.covers(key.row(node).versions(), write.version()),
                      ring);
          cluster.require(
              QuorumSafetyProperty.CONSISTENT_RANGE_MOVEMENT,
              met,
              write.sighting(),
              () ->
                  ViolationMessage.of(
                      "reads switched to the new replicas of %s, although too few of them have an acknowledged write for its consistency level",
                      key.key));
        }
      }
    }
  }

  /** Returns the keys whose replicas differ. A purged tombstone equals no row. */
  Stream<String> divergentKeys() {
    return cluster.keys().stream()
        .filter(key ->
            cluster.latestRing().replicas(key.key).stream()
                    .filter(node -> !cluster.blank.contains(node))
                    .map(key::row)
                    .map(row ->
                        row.isTombstone() && key.covers(key.purged, row.versions().getFirst())
                            ? Row.EMPTY
                            : row)
                    .distinct()
                    .count()
                > 1)
        .map(key -> key.key);
  }
}
