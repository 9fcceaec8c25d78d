package dev.faultline.protocols.sharded.log;

import dev.faultline.protocols.raft.Entry;
import dev.faultline.protocols.raft.RaftMessage;
import dev.faultline.protocols.raft.RaftMessage.AppendAccepted;
import dev.faultline.protocols.raft.RaftMessage.AppendEntries;
import dev.faultline.protocols.raft.RaftMessage.InstallSnapshot;
import dev.faultline.protocols.replicated.Command;
import dev.faultline.protocols.replicated.Item;
import java.util.function.ToLongFunction;

/** What a leader has sent to one follower in its term, and what it has heard back. */
final class FollowerProgress {
  /** The heartbeats without a response after which a follower no longer keeps its log awake. */
  private static final int SILENT_HEARTBEATS = 4;

  private long matchIndex;
  private boolean hibernates;
  private int unansweredHeartbeats;
  private long sentIndex;
  private long sentSnapshot;
  private long sentOffset;

  void heard(RaftMessage message, boolean idle) {
    unansweredHeartbeats = 0;
    hibernates = idle;
    if (message instanceof AppendAccepted accepted) {
      matchIndex = Math.max(matchIndex, accepted.matchIndex());
    }
  }

  void heartbeatSent(boolean idle) {
    unansweredHeartbeats++;
    hibernates &= idle;
  }

  boolean allowsHibernation(long lastIndex) {
    return (hibernates && matchIndex == lastIndex) || unansweredHeartbeats >= SILENT_HEARTBEATS;
  }

  boolean isLiveWith(long index) {
    return unansweredHeartbeats == 0 && matchIndex >= Math.max(1, index);
  }

  /**
   * Returns the bytes of a message's data that this follower is sent for the first time. Our Raft
   * repeats all unacknowledged data with each heartbeat. Real systems stream it once over TCP, and
   * charging the repetitions would collapse a busy link.
   */
  long charge(RaftMessage message, ToLongFunction<Object> sizes) {
    return switch (message) {
      case AppendEntries append -> chargeEntries(append, sizes);
      case InstallSnapshot chunk -> chargeSnapshot(chunk, sizes);
      default -> 0;
    };
  }

  private long chargeEntries(AppendEntries append, ToLongFunction<Object> sizes) {
    long bytes = 0;
    long index = append.previousIndex();
    for (Entry entry : append.entries()) {
      if (++index > sentIndex) {
        sentIndex = index;
        bytes +=
            entry.command() instanceof Command.Write write
                ? sizes.applyAsLong(write.operation())
                : 0;
      }
    }
    return bytes;
  }

  /** Takes back the charge for entries that the follower turned out not to have. */
  void lacksEntriesFrom(long index) {
    sentIndex = Math.min(sentIndex, index - 1);
  }

  private long chargeSnapshot(InstallSnapshot chunk, ToLongFunction<Object> sizes) {
    if (chunk.lastIndex() == sentSnapshot && chunk.offset() == sentOffset) {
      return 0;
    }
    sentSnapshot = chunk.lastIndex();
    sentOffset = chunk.offset();
    return chunk.items().stream()
        .mapToLong(item -> item instanceof Item.Piece piece ? sizes.applyAsLong(piece.state()) : 0)
        .sum();
  }

  /** Returns whether the follower has acknowledged nothing in this term. */
  boolean isProbed() {
    return matchIndex == 0;
  }
}
