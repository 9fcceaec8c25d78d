package dev.faultline.protocols.leaderless.invariants;

import dev.faultline.check.Sighting;
import dev.faultline.check.ViolationMessage;
import dev.faultline.protocols.leaderless.AuditFact.ReadResolved;
import dev.faultline.protocols.leaderless.AuditFact.ReadServed;
import dev.faultline.protocols.leaderless.AuditFact.ReadStarted;
import dev.faultline.protocols.leaderless.AuditFact.WriteStarted;
import dev.faultline.protocols.leaderless.QuorumFact.WriteAcknowledged;
import dev.faultline.protocols.leaderless.config.ConsistencyLevel;
import dev.faultline.protocols.leaderless.config.QuorumConfig;
import dev.faultline.protocols.leaderless.data.Dot;
import dev.faultline.protocols.leaderless.data.Row;
import dev.faultline.protocols.leaderless.data.Version;
import dev.faultline.protocols.leaderless.invariants.KeyHistory.Observation;
import dev.faultline.protocols.leaderless.invariants.ViolationSink.Excuse;
import dev.faultline.protocols.leaderless.ring.TokenRing;
import dev.faultline.values.NodeId;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * Checks that each request had the replicas of its level, and that reads return what overlapping
 * requests saw.
 */
final class ConsistencyLevelChecker {
  private record OpenWrite(
      NodeId coordinator, WriteStarted start, Set<NodeId> stored, Set<NodeId> hinted) {}

  private record OpenRead(
      NodeId coordinator,
      ReadStarted start,
      List<Observation> acknowledged,
      List<Observation> returned,
      List<Response> responses) {}

  private record Response(NodeId server, Row row) {}

  private final ClusterHistory cluster;
  private final QuorumConfig config;
  private final Map<Dot, OpenWrite> writes = new HashMap<>();
  private final Map<Dot, OpenRead> reads = new HashMap<>();
  private final Set<Dot> withSkippedHint = new HashSet<>();

  ConsistencyLevelChecker(ClusterHistory cluster) {
    this.cluster = cluster;
    this.config = cluster.config;
  }

  boolean isIdle() {
    return writes.isEmpty() && reads.isEmpty();
  }

  void onWriteStarted(NodeId node, WriteStarted start) {
    writes.put(start.id(), new OpenWrite(node, start, new TreeSet<>(), new TreeSet<>()));
  }

  void onStored(NodeId node, Dot id, boolean asHint) {
    OpenWrite write = writes.get(id);
    if (write != null) {
      (asHint ? write.hinted() : write.stored()).add(node);
    }
  }

  void onHintSkipped(Dot id) {
    withSkippedHint.add(id);
  }

  void onClosed(Dot id) {
    withSkippedHint.remove(id);
    writes.remove(id);
    reads.remove(id);
  }

  void onCrash(NodeId node) {
    writes.values().removeIf(write -> write.coordinator().equals(node));
    reads.values().removeIf(read -> read.coordinator().equals(node));
  }

  void onAcknowledged(WriteAcknowledged ack, Sighting sighting) {
    OpenWrite open = Objects.requireNonNull(writes.get(ack.id()));
    WriteStarted start = open.start();
    RequiredReplicaCounts level =
        RequiredReplicaCounts.of(
            start.query().level(), config.dynamo().w(), start.region(), config);
    boolean strict = isOnOldAndNewReplicas(open, level);
    boolean skippedHint =
        !strict
            && start.query().hasLevel(ConsistencyLevel.ANY)
            && !config.isDynamo()
            && withSkippedHint.contains(ack.id());
    boolean hintsCount = config.isSloppy() || start.query().hasLevel(ConsistencyLevel.ANY);
    cluster.require(
        QuorumSafetyProperty.CONSISTENCY_LEVEL_MET,
        strict
            || skippedHint
            || (hintsCount
                && Stream.concat(open.stored().stream(), open.hinted().stream()).distinct().count()
                    >= level.total()),
        null,
        () ->
            ViolationMessage.of(
                "%s acknowledged a write of %s that only %s had stored, too few replicas for its consistency level",
                sighting.node(), start.query(), open.stored()));
    KeyHistory key = cluster.key(ack.key());
    if (cluster.findings.checksSteps()) {
      key.acknowledged =
          key.observing(
              key.acknowledged,
              Row.of(start.version()),
              strict ? level : RequiredReplicaCounts.NONE,
              start.epoch(),
              sighting);
    }
    key.highestAcknowledged = Math.max(key.highestAcknowledged, start.version().timestamp());
    if (start.version().isTombstone()) {
      cluster.findings.tested(QuorumSafetyProperty.NO_RESURRECTION, true);
    }
    TrackedWrite write = key.write(ack.edit());
    write.acknowledged = sighting;
    write.timestamp = start.version().timestamp();
    write.reliedOnHint = !strict;
    write.skippedHint = skippedHint && open.hinted().isEmpty() && open.stored().isEmpty();
    write.acceptedAnyCopy =
        !strict && start.query().hasLevel(ConsistencyLevel.ANY) && !open.stored().isEmpty();
  }

  private boolean isOnOldAndNewReplicas(OpenWrite write, RequiredReplicaCounts level) {
    TokenRing ring = cluster.ring(write.start().epoch());
    String key = write.start().query().key();
    return level.isMet(ring.finalReplicas(key), write.stored()::contains, ring)
        && (ring.state().isStable()
            || level.isMet(ring.formerReplicas(key), write.stored()::contains, ring));
  }

  void onReadStarted(NodeId node, ReadStarted start) {
    if (!cluster.findings.checksSteps()) {
      return;
    }
    KeyHistory key = cluster.key(start.query().key());
    reads.put(
        start.id(), new OpenRead(node, start, key.acknowledged, key.returned, new ArrayList<>()));
  }

  void onServed(NodeId node, ReadServed served) {
    OpenRead read = reads.get(served.id());
    if (read != null) {
      read.responses().add(new Response(node, served.row()));
    }
  }

  void onResolved(ReadResolved result, Sighting sighting) {
    if (!cluster.findings.checksSteps()) {
      return;
    }
    OpenRead read = Objects.requireNonNull(reads.get(result.id()));
    KeyHistory key = cluster.key(result.key());
    RequiredReplicaCounts level = checkLevel(read, key, result.row());
    if (read.responses().stream().anyMatch(response -> isOutdated(response.server(), read))) {
      level = RequiredReplicaCounts.NONE;
    }
    compare(QuorumSafetyProperty.READS_SEE_WRITES, read.acknowledged(), level, result);
    if (read.start().repairs()) {
      compare(QuorumSafetyProperty.MONOTONIC_QUORUM_READS, read.returned(), level, result);
      key.returned =
          key.observing(
              key.returned,
              result.row(),
              config.hasBlockingReadRepair() ? level : RequiredReplicaCounts.NONE,
              read.start().epoch(),
              sighting);
    }
  }

  /** A server that was declared dead may be alive, and answer by the ring that it knows. */
  private boolean isOutdated(NodeId server, OpenRead read) {
    return read.start().epoch() < cluster.declaredDeadIn.getOrDefault(server, 0L);
  }

  /** Returns the replicas that the result of a read must reflect. */
  private RequiredReplicaCounts checkLevel(OpenRead read, KeyHistory key, Row result) {
    ReadStarted start = read.start();
    Set<NodeId> reflected = new TreeSet<>();
    for (Response response : read.responses()) {
      if (key.missing(result.versions(), response.row()).isEmpty()) {
        reflected.add(response.server());
      }
    }
    TokenRing ring = cluster.ring(start.epoch());
    RequiredReplicaCounts level =
        RequiredReplicaCounts.of(
            start.query().level(), config.dynamo().r(), start.region(), config);
    boolean strict = level.isMet(ring.replicas(key.key), reflected::contains, ring);
    boolean sloppy = !strict && config.isSloppy() && reflected.size() >= level.total();
    cluster.require(
        QuorumSafetyProperty.CONSISTENCY_LEVEL_MET,
        strict || sloppy,
        null,
        () ->
            ViolationMessage.of(
                "%s answered a read of %s with the data of only %s, too few replicas for its consistency level",
                read.coordinator(), start.query(), reflected));
    return sloppy ? RequiredReplicaCounts.NONE : level;
  }

  private void compare(
      QuorumSafetyProperty property,
      List<Observation> earlier,
      RequiredReplicaCounts level,
      ReadResolved result) {
    KeyHistory key = cluster.key(result.key());
    List<Version> missed =
        key.missing(
            result.row().versions(), new Row(earlier.stream().map(Observation::version).toList()));
    for (Observation seen : earlier) {
      boolean promised = level.intersects(seen.replicas(), config);
      cluster.findings.tested(property, promised);
      if (missed.contains(seen.version()) && !key.isPurgedFrom(result.row(), seen.version())) {
        cluster.findings.found(
            property,
            promised ? excuse(property, key, seen) : Excuse.NOT_PROMISED,
            seen.sighting(),
            ViolationMessage.of(
                "a read of %s missed '%s', which had been %s before it began%s",
                key.key,
                seen.version(),
                property == QuorumSafetyProperty.READS_SEE_WRITES ? "acknowledged" : "read",
                OverwrittenVersionHint.in(result.row(), seen.version())
                    .map(higher -> "; it returned '" + higher.winner() + "', " + higher.clause())
                    .orElse("")));
      }
    }
  }

  /** Read repair does not reach pending replicas. */
  private Excuse excuse(QuorumSafetyProperty property, KeyHistory key, Observation seen) {
    boolean moved = cluster.isMovingRanges() || seen.epoch() != cluster.latestRing().epoch();
    return property == QuorumSafetyProperty.MONOTONIC_QUORUM_READS && moved
        ? Excuse.RANGE_MOVEMENT
        : key.excuseForLosing(seen.version());
  }
}
