package dev.faultline.protocols.sharded;

import dev.faultline.protocols.sharded.placement.Shard;
import dev.faultline.trace.Fact;
import dev.faultline.trace.Membership;
import dev.faultline.values.NodeId;
import java.util.List;

/** The facts that the servers of a sharded store report. */
public sealed interface ShardFact extends Fact {
  /** A node became the leader of all shards with these replicas. */
  record LeadsReplicaSet(List<NodeId> replicas, long term) implements ShardFact {
    public LeadsReplicaSet {
      replicas = List.copyOf(replicas);
    }

    @Override
    public String describe() {
      return "became leader of " + replicas + " in term " + term;
    }
  }

  /** A node spent a worker's time on a request for a shard. */
  record RequestServed(int shard) implements ShardFact {}

  /** A node refused a request because of a stale route. */
  record Redirected(int shard) implements ShardFact {}

  /**
   * The source of a move sent a chunk.
   *
   * @param bytes summed over the nodes that do not hold the shard yet
   * @param fenced whether it holds the last changes, which do not wait for the throttle
   * @param nanoTime the time on the sender's clock
   */
  record ChunkSent(long move, long bytes, boolean fenced, long nanoTime) implements ShardFact {}

  /**
   * A step that was committed to a log. Every replica reports it when it applies the step, and
   * again when it replays the log; the first report marks the commit.
   */
  sealed interface Committed extends ShardFact {}

  /** The directory began a move. Moves, splits and merges share one sequence of numbers. */
  record MoveStarted(long move, Shard shard, List<NodeId> to) implements Committed {
    public MoveStarted {
      to = List.copyOf(to);
    }

    @Override
    public String describe() {
      return "began to move " + shard + " to " + to;
    }
  }

  /** The source stopped serving the shard. */
  record ShardFenced(long move, Shard shard) implements Committed {
    @Override
    public String describe() {
      return "fenced " + shard;
    }
  }

  /** The directory made the destination the owner. */
  record OwnerSwitched(long move, Shard shard) implements Committed {
    @Override
    public String describe() {
      return "switched the route to " + shard;
    }
  }

  /** The destination began to serve the shard. */
  record ShardActivated(long move, Shard shard) implements Committed {
    @Override
    public String describe() {
      return "began to serve " + shard;
    }
  }

  /** The source deleted its copy. */
  record SourceDeleted(long move, Shard shard) implements Committed {
    @Override
    public String describe() {
      return "deleted " + shard;
    }
  }

  /**
   * The directory ended a move; it is aborted if a destination node was removed before the fence.
   */
  record MoveFinished(long move, boolean aborted) implements Committed {}

  /** The directory began to split or merge these shards. */
  record ReshapeStarted(long change, List<Shard> shards) implements Committed {
    public ReshapeStarted {
      shards = List.copyOf(shards);
    }
  }

  /** The owner split a shard. */
  record ShardSplit(long change, Shard parent, Shard left, Shard right) implements Committed {
    @Override
    public String describe() {
      return "split " + parent + " at " + right.interval().from();
    }
  }

  /** The owner merged two adjacent shards. */
  record ShardsMerged(long change, Shard left, Shard right, Shard merged) implements Committed {
    @Override
    public String describe() {
      return "merged shards " + left.id() + " and " + right.id() + " into " + merged;
    }
  }

  /** The directory changed the storage nodes; {@code members} also lists its own servers. */
  record MembersChanged(long position, List<NodeId> members, int core)
      implements Committed, Membership {
    public MembersChanged {
      members = List.copyOf(members);
    }
  }

  /**
   * A scheduled change, numbered in order of time, was in effect already or named a removed node.
   */
  record ScheduledChangeSkipped(int number, Shard shard) implements Committed {}
}
