package dev.faultline.protocols.sharded;

import dev.faultline.network.Bandwidth;
import dev.faultline.protocols.sharded.Change.Phase;
import dev.faultline.protocols.sharded.placement.Shard;
import java.util.List;
import java.util.function.Consumer;

/** The safety rules of shard ownership, which flaws override. */
public class ShardOwnershipRules {
  /** Returns the phases of a move: the data arrives before the switch, and is deleted last. */
  public List<Phase> movePhases() {
    return List.of(Phase.COPY, Phase.FENCE, Phase.ACTIVATE, Phase.DELETE);
  }

  /** Returns whether a request's route is current, as TiKV checks the epoch of a region. */
  public boolean isCurrent(Shard requested, Shard held) {
    return requested.version() == held.version();
  }

  /** Returns whether a replica executes requests. */
  public boolean serves(ReplicaState state) {
    return state == ReplicaState.SERVING;
  }

  /**
   * Makes the destination of a move acknowledge only what it has committed.
   *
   * @param commit starts the commit, and runs its argument afterwards
   */
  public void commitAndAcknowledge(Consumer<Runnable> commit, Runnable acknowledge) {
    commit.accept(acknowledge);
  }

  /** Returns whether a catch-up pass has to send a cell. */
  public boolean needsCopy(StoredCell cell, long copiedUpTo) {
    return cell.stamp() > copiedUpTo;
  }

  /** Returns the replies that a new shard inherits: all, since a retry may reach it. */
  public List<StoredReply> inheritedReplies(List<StoredReply> replies) {
    return replies;
  }

  /** Returns the least time between the previous chunk and one of this size. */
  public long chunkDelayNanos(Bandwidth throttle, long bytes) {
    return throttle.nanos(bytes);
  }
}
