package dev.faultline.protocols.leaderless;

import dev.faultline.protocols.leaderless.data.Dot;
import dev.faultline.protocols.leaderless.data.Edit;
import dev.faultline.protocols.leaderless.data.Version;
import dev.faultline.protocols.leaderless.ring.RingState;
import dev.faultline.trace.Detection;
import dev.faultline.trace.Fact;
import dev.faultline.trace.Membership;
import dev.faultline.values.NodeId;
import java.util.List;
import java.util.Locale;

/** The events that traces show and that can trigger faults. See also {@link AuditFact}. */
public sealed interface QuorumFact extends Fact {
  /** A coordinator has its quorum for the request {@code id}. */
  record WriteAcknowledged(Dot id, String key, Edit edit) implements QuorumFact {
    @Override
    public String describe() {
      return "acknowledged '" + edit + "' on " + key;
    }
  }

  /** A coordinator answers a read; each sibling is given by its last edit. */
  record ReadReturned(String key, List<Edit> siblings) implements QuorumFact {
    public ReadReturned {
      siblings = List.copyOf(siblings);
    }

    @Override
    public String describe() {
      return "returned " + (siblings.isEmpty() ? "nothing" : siblings) + " for " + key;
    }
  }

  record Unavailable(String key) implements QuorumFact {
    @Override
    public String describe() {
      return "had too few live replicas for " + key;
    }
  }

  record TimedOut(String key) implements QuorumFact {
    @Override
    public String describe() {
      return "timed out waiting for the replicas of " + key;
    }
  }

  /** A client gives up on a silent coordinator, and sends its request to another. */
  record FailedOver(String key, NodeId coordinator) implements QuorumFact {
    @Override
    public String describe() {
      return "failed over to " + coordinator + " for " + key;
    }
  }

  record Speculated(String key, NodeId replica) implements QuorumFact {
    @Override
    public String describe() {
      return "also asked " + replica + " for " + key;
    }
  }

  record FallbackUsed(String key, NodeId fallback) implements QuorumFact {
    @Override
    public String describe() {
      return "used " + fallback + " as a fallback for " + key;
    }
  }

  /** A replica's row has changed. */
  record RowUpdated(String key, RowOrigin source) implements QuorumFact {
    @Override
    public String describe() {
      return "updated " + key + " by " + source.name().toLowerCase(Locale.ROOT).replace('_', ' ');
    }
  }

  record HintStored(String key, NodeId target) implements QuorumFact {
    @Override
    public String describe() {
      return "stored a hint on " + key + " for " + target;
    }
  }

  record HintWindowExceeded(String key, NodeId target) implements QuorumFact {
    @Override
    public String describe() {
      return "stored no hint on " + key + " for " + target + ", which has been down too long";
    }
  }

  record HintExpired(String key, NodeId target) implements QuorumFact {
    @Override
    public String describe() {
      return "dropped an expired hint on " + key + " for " + target;
    }
  }

  /** A server drops a hint, because it or the hint's target was declared dead. */
  record HintDiscarded(String key, NodeId target) implements QuorumFact {
    @Override
    public String describe() {
      return "discarded a hint on " + key + " for " + target;
    }
  }

  /** A replica drops a tombstone, at this reading of its wall clock. */
  record TombstonePurged(String key, Version tombstone, long clockMicros) implements QuorumFact {
    @Override
    public String describe() {
      return "purged the tombstone of " + key;
    }
  }

  record ChunkSent(NodeId to, RowOrigin source, long bytes) implements QuorumFact {
    @Override
    public String describe() {
      return "streamed " + bytes + " bytes to " + to;
    }
  }

  record MarkedDown(NodeId suspect) implements QuorumFact, Detection {
    @Override
    public String describe() {
      return "marked " + suspect + " down";
    }
  }

  record MarkedUp(NodeId peer) implements QuorumFact {
    @Override
    public String describe() {
      return "marked " + peer + " up";
    }
  }

  /** The admin client begins a step of a membership change. */
  record RingChanged(RingState ring) implements QuorumFact, Membership {
    @Override
    public long position() {
      return ring.epoch();
    }

    @Override
    public List<NodeId> members() {
      return ring.nodes();
    }

    @Override
    public int core() {
      return members().size();
    }

    @Override
    public String describe() {
      return switch (ring.phase()) {
            case STREAMING -> "began to move ranges to the ring ";
            case SWITCHING -> "switched reads to the ring ";
            case STABLE -> "completed the ring ";
          }
          + ring.after();
    }
  }
}
