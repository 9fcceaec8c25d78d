package dev.faultline.protocols.blocks;

import dev.faultline.protocols.kit.RequestId;
import dev.faultline.values.NodeId;
import java.util.List;
import java.util.Optional;

/**
 * The messages of a block store, by receiver. Each role ignores those for other roles, so one node
 * can host several.
 */
public sealed interface BlockMessage {

  /** A message for a name node. */
  sealed interface ToNameNode extends BlockMessage {}

  /** A journal node's response. */
  sealed interface ToEditLog extends ToNameNode {}

  /** A message for a journal node. Positions in the edit log count from 0. */
  sealed interface ToJournalNode extends BlockMessage {}

  /** A message for a data node. */
  sealed interface ToDataNode extends BlockMessage {}

  /** A message for a client. */
  sealed interface ToClient extends BlockMessage {}

  /** A client's call; see {@link Edit} for {@code oldestOpen}. */
  record NameNodeRequest(RequestId id, long oldestOpen, NameNodeCall call) implements ToNameNode {}

  record NameNodeResponse(RequestId id, NameNodeCallResult result) implements ToClient {}

  record NotActive(RequestId id) implements ToClient {}

  record RenewLease(long lease) implements ToNameNode {}

  /**
   * A heartbeat or an incremental block report. The first one of a registration is a full block
   * report.
   *
   * @param acknowledged the latest report to which the data node has a response
   * @param epoch the data node obeys no name node of an older epoch
   * @param copies how many copies it is sending
   * @param changes all that are not yet acknowledged
   */
  record DataNodeReport(
      long incarnation,
      long registration,
      long sequence,
      long acknowledged,
      long epoch,
      boolean heartbeat,
      int copies,
      List<ReplicaChange> changes)
      implements ToNameNode {
    public DataNodeReport {
      changes = List.copyOf(changes);
    }
  }

  /**
   * Acknowledges a report, with all commands that are still open. A standby has the epoch 0 and no
   * commands.
   */
  record ReportResponse(
      long incarnation,
      long sequence,
      long epoch,
      List<CopyCommand> copies,
      List<Integer> deletions)
      implements ToDataNode {
    public ReportResponse {
      copies = List.copyOf(copies);
      deletions = List.copyOf(deletions);
    }
  }

  /** Rejects a report, and asks for a full one under a new registration. */
  record Register(long incarnation, long sequence, long registration) implements ToDataNode {}

  /**
   * The last packet of a write or copy, which each node of the pipeline forwards to the next.
   *
   * @param data the new stamp, and the length and digest of the bytes that were sent
   * @param base the version to which they are appended
   */
  record WriteBlock(
      NodeId writer, long call, Block data, Optional<Block> base, List<NodeId> pipeline)
      implements ToDataNode {
    public WriteBlock {
      pipeline = List.copyOf(pipeline);
    }
  }

  record WriteAck(long call, boolean stored) implements ToClient, ToDataNode {}

  record ReadBlock(long call, int block, long stamp) implements ToDataNode {}

  /** The content is empty if the replica is missing, stale or corrupt. */
  record ReadResponse(long call, Optional<Block> content) implements ToClient {}

  /** Fences older writers, and asks for the edits from a position on. */
  record NewEpoch(long epoch, long candidate, int from) implements ToJournalNode {}

  record EpochPromised(long candidate, long writerEpoch, int from, List<Edit> edits)
      implements ToEditLog {
    public EpochPromised {
      edits = List.copyOf(edits);
    }

    public int size() {
      return from + edits.size();
    }
  }

  /** The writer's log from a position to its end. Batches are numbered within an epoch. */
  record JournalEdits(long epoch, long batch, int from, List<Edit> edits, int committed)
      implements ToJournalNode {
    public JournalEdits {
      edits = List.copyOf(edits);
    }
  }

  /**
   * Acknowledges a batch; or rejects it, because only the first {@code size} edits are known to
   * match.
   */
  record JournalAck(long epoch, long batch, boolean stored, int size) implements ToEditLog {}

  record Fenced(long promisedEpoch) implements ToEditLog {}

  record TailEdits(int from) implements ToJournalNode {}

  /**
   * The response to a standby, which also says whether the writer has been silent for the failover
   * timeout.
   */
  record CommittedEdits(long promisedEpoch, boolean writerExpired, int from, List<Edit> edits)
      implements ToEditLog {
    public CommittedEdits {
      edits = List.copyOf(edits);
    }
  }
}
