package dev.faultline.protocols.blocks.invariants;

import dev.faultline.check.NamedInvariant;
import dev.faultline.check.Sighting;
import dev.faultline.check.Verdicts;
import dev.faultline.check.ViolationMessage;
import dev.faultline.protocols.blocks.BlockFact.CopyEnded;
import dev.faultline.protocols.blocks.BlockFact.CopyStarted;
import dev.faultline.protocols.blocks.BlockFact.ReplicationScheduled;
import dev.faultline.protocols.blocks.BlockFact.ReplicationTimedOut;
import dev.faultline.protocols.blocks.config.HdfsConfig;
import dev.faultline.protocols.blocks.config.StorageConfig;
import dev.faultline.trace.Crashed;
import dev.faultline.trace.Fact;
import dev.faultline.values.NodeId;
import dev.faultline.values.NodeIdMap;
import java.util.ArrayList;
import java.util.List;

/** Checks the limits on the number, the rate and the timeout of copies. */
final class ReReplicationLimitsInvariant extends NamedInvariant {
  /** Allows for the rounding of a transfer's rate and duration. */
  private static final double TOLERANCE = 0.999;

  private final StorageConfig config;
  private final HdfsConfig hdfs;
  private final NodeIdMap<List<Sighting>> running = new NodeIdMap<>();

  ReReplicationLimitsInvariant(StorageConfig config) {
    super(
        BlockFactSummarizer.GROUP,
        "repair-limits",
        "The limits on re-replication leave bandwidth for clients. A store that exceeds them also reports too short a repair time.",
        List.of(
            ReplicationScheduled.class,
            ReplicationTimedOut.class,
            CopyStarted.class,
            CopyEnded.class,
            Crashed.class));
    this.config = config;
    this.hdfs = config.hdfs();
  }

  @Override
  public void on(Fact fact, NodeId node, Verdicts verdicts) {
    switch (fact) {
      case ReplicationScheduled copy -> checkSchedule(copy, node, verdicts);
      case ReplicationTimedOut(int block, long age) when age < hdfs.pendingTimeout().toNanos() ->
          violated(
              verdicts,
              ViolationMessage.of(
                  "%s abandoned the re-replication of block %d before its timeout", node, block));
      case CopyStarted copy -> {
        List<Sighting> copies = running.computeIfAbsent(node, first -> new ArrayList<>());
        copies.add(verdicts.sighting());
        if (copies.size() > hdfs.maxStreams()) {
          violated(
              verdicts,
              ViolationMessage.of(
                  "%s re-replicates %d blocks at once, but dfs.namenode.replication.max-streams is %d",
                  node, copies.size(), hdfs.maxStreams()));
        }
      }
      case CopyEnded copy -> checkEnd(copy, node, verdicts);
      case Crashed crashed -> running.remove(node);
      default -> {}
    }
  }

  private void checkSchedule(ReplicationScheduled copy, NodeId node, Verdicts verdicts) {
    int limit =
        copy.live() == 1
            ? hdfs.maxStreamsHardLimit()
            : Math.min(hdfs.maxStreams(), hdfs.maxStreamsHardLimit());
    if (copy.queuedAtSource() > limit) {
      violated(
          verdicts,
          ViolationMessage.of(
              "%s queued %d re-replications for the source %s, but the limit is %d",
              node, copy.queuedAtSource(), copy.source(), limit));
    }
    int maxCopies = config.maxCopies().orElse(Integer.MAX_VALUE);
    if (copy.pendingCopies() > maxCopies) {
      violated(
          verdicts,
          ViolationMessage.of(
              "%s has %d re-replications pending, but 'maxCopies' is %d",
              node, copy.pendingCopies(), maxCopies));
    }
  }

  private void checkEnd(CopyEnded copy, NodeId node, Verdicts verdicts) {
    List<Sighting> copies = running.computeIfAbsent(node, first -> new ArrayList<>());
    Fact started = new CopyStarted(copy.block(), copy.targets());
    List<Sighting> starts = copies.stream().filter(start -> start.fact().equals(started)).toList();
    // Equal copies cannot be told apart, so the earliest start counts for all of them.
    copies.remove(starts.getLast());
    long shortest =
        config.copyBandwidth().map(limit -> limit.nanos(copy.block().length())).orElse(0L);
    if (copy.succeeded()
        && verdicts.sighting().time() - starts.getFirst().time()
            < (long) (TOLERANCE * (double) shortest)) {
      verdicts.violated(
          List.of(starts.getFirst(), verdicts.sighting()),
          "%s copied block %d faster than copyBandwidth allows",
          node,
          copy.block().id());
    }
  }
}
