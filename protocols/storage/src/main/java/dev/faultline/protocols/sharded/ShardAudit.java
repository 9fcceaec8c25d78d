package dev.faultline.protocols.sharded;

import dev.faultline.network.Locality;
import dev.faultline.protocols.kit.RequestId;
import dev.faultline.protocols.sharded.placement.Shard;
import dev.faultline.protocols.sharded.table.TableOperation;
import dev.faultline.trace.Fact;
import dev.faultline.trace.SilentFact;
import dev.faultline.values.NodeId;
import java.util.List;

/** What servers report to the invariants alone. */
public sealed interface ShardAudit extends SilentFact {
  /**
   * A fact of a replica set's log. It is wrapped because each log has terms and a leader of its
   * own.
   */
  record OfLog<F extends Fact>(List<NodeId> replicas, F fact) implements ShardAudit {
    public OfLog {
      replicas = List.copyOf(replicas);
    }

    @Override
    public String describe() {
      return fact.describe() + ", in the log of " + replicas;
    }
  }

  /** A server started, and these are the shards at the start of the run. */
  record ServerStarted(List<Shard> shards, Locality locality) implements ShardAudit {
    public ServerStarted {
      shards = List.copyOf(shards);
    }

    @Override
    public String toString() {
      return "started with " + shards.size() + " shards";
    }
  }

  /** A replica applied the {@code count}th write to this version of a shard. */
  record WriteApplied(Shard shard, int count, RequestId id, TableOperation.Write write)
      implements ShardAudit {
    @Override
    public String describe() {
      return "applied " + write + " to " + shard;
    }
  }

  /** A replica served a read that a client had sent to {@code route}. */
  record ReadExecuted(Shard shard, Shard route) implements ShardAudit {
    @Override
    public String describe() {
      return "served a read from " + shard;
    }
  }

  /** What a replica holds after a move, split, merge or snapshot, and this many writes. */
  record ShardContents(Shard shard, int writes, List<StoredCell> cells, List<StoredReply> replies)
      implements ShardAudit {
    public ShardContents {
      cells = List.copyOf(cells);
      replies = List.copyOf(replies);
    }

    @Override
    public String describe() {
      return "holds " + cells.size() + " cells of " + shard;
    }

    @Override
    public String toString() {
      return describe();
    }
  }

  record ChunkCommitted(ChunkId chunk) implements ShardAudit {}

  /** The directory now routes to the shards that a change made. */
  record RoutesUpdated(long change, List<Shard> shards) implements ShardAudit {
    public RoutesUpdated {
      shards = List.copyOf(shards);
    }
  }

  /** The directory accepted an admin command, and has to place the shards on these nodes. */
  record PlacementRequested(long command, List<NodeId> members) implements ShardAudit {
    public PlacementRequested {
      members = List.copyOf(members);
    }
  }
}
