package dev.faultline.protocols.blocks;

import dev.faultline.disk.Disk;
import dev.faultline.protocols.blocks.config.HdfsConfig;
import dev.faultline.protocols.blocks.placement.PlacementPolicyKind;
import java.time.Duration;

/**
 * The rules of a block store, one method each. Sections are those of the GFS paper. A flaw
 * overrides one method.
 */
public class BlockStoreSafetyRules {

  /** Section 4.2: the configured policy places all replicas. */
  public PlacementPolicyKind placement(PlacementPolicyKind configured) {
    return configured;
  }

  /**
   * Section 4.5: a replica that missed a write has an older stamp. It is not counted, served or
   * copied.
   */
  public boolean isStale(long replicaStamp, long committedStamp) {
    return replicaStamp < committedStamp;
  }

  /** Section 5.2: a data node verifies a replica before any of it leaves the node. */
  public boolean passesChecksum(long digest, long checksum) {
    return digest == checksum;
  }

  /** A data node rejects the late packets of a pipeline that a newer one has replaced. */
  public boolean acceptsWrite(long writeStamp, long replicaStamp) {
    return writeStamp >= replicaStamp;
  }

  /** A data node acknowledges a replica once it is synced. */
  public void syncThenAcknowledge(Disk disk, Runnable acknowledge) {
    disk.sync(acknowledge);
  }

  /** Section 4.3: the blocks with the fewest live replicas are copied first. Lower is earlier. */
  public int repairPriority(int live, int replication) {
    return Math.min(live, replication);
  }

  /** HDFS's BlockManager: only a block with one replica may exceed a source's soft limit. */
  public boolean mayQueueCopy(int queuedAtSource, int live, HdfsConfig config) {
    return queuedAtSource < config.maxStreamsHardLimit()
        && (live == 1 || queuedAtSource < config.maxStreams());
  }

  /**
   * A replica justifies deleting another only once its node has stopped obeying earlier name nodes.
   */
  public boolean hasReportedSinceFailover(long reportedEpoch, long epoch) {
    return reportedEpoch == epoch;
  }

  /** Journal nodes and data nodes ignore a name node once they know of a newer one. */
  public boolean isFenced(long epoch, long newestEpoch) {
    return epoch < newestEpoch;
  }

  /** An edit is committed, and an epoch begins, with a majority of journal nodes. */
  public int journalQuorum(int journalNodes) {
    return journalNodes / 2 + 1;
  }

  /**
   * Of a journal node's edits, only the committed ones are sure to be in the log of a new writer.
   */
  public int matchingEdits(boolean sameWriter, int size, int committed) {
    return sameWriter ? size : committed;
  }

  /** A new writer adopts the longest log of the latest writer. */
  public boolean isNewerLog(long writerEpoch, int size, long otherWriterEpoch, int otherSize) {
    return writerEpoch != otherWriterEpoch ? writerEpoch > otherWriterEpoch : size > otherSize;
  }

  /** HDFS's BlockManagerSafeMode, which rounds the required number of blocks down. */
  public boolean meetsSafeModeThreshold(int reported, int total, HdfsConfig config) {
    return reported >= (long) (total * config.safeModeThreshold().value());
  }

  /** Section 3.1: a lease ends only after it has not been renewed for its limit. */
  public boolean hasLeaseExpired(long ageNanos, Duration limit) {
    return ageNanos > limit.toNanos();
  }

  /** HDFS's replace-datanode-on-failure policy. */
  public boolean replacesFailedNode(int survivors, boolean append, HdfsConfig config) {
    int replication = config.replication();
    return survivors < replication
        && switch (config.replacementPolicy()) {
          case NEVER -> false;
          case DEFAULT -> replication >= 3 && (append || survivors <= replication / 2);
          case ALWAYS -> true;
        };
  }
}
