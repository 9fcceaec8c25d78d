package dev.faultline.protocols.cache;

import dev.faultline.history.Outcome;
import dev.faultline.protocols.kit.RequestId;
import dev.faultline.trace.Detection;
import dev.faultline.trace.Fact;
import dev.faultline.values.NodeId;

/** The facts of cache nodes and their clients. An {@code uptime} is by the cache node's clock. */
public sealed interface CacheFact extends Fact {
  enum MissCause {
    ABSENT,
    EXPIRED,
    EARLY
  }

  /** Where the outcome of a client's operation came from. */
  enum AnswerSource {
    CACHE,
    CACHE_AFTER_WAIT,
    SHARED_READ,
    DATABASE
  }

  /** A cache node stored a value; {@code isRefill} is false for write-through and a warm start. */
  record EntryStored(String key, CachedValue value, boolean isRefill, long uptime)
      implements CacheFact {
    @Override
    public String describe() {
      return "cached " + value.result() + " for " + key;
    }
  }

  record EntryServed(RequestId read, String key, CachedValue value, long uptime)
      implements CacheFact {
    @Override
    public String describe() {
      return "served " + value.result() + " for " + key;
    }
  }

  /** A cache node told a client to recompute a value. */
  record EntryMissed(RequestId read, String key, MissCause cause, long uptime)
      implements CacheFact {
    @Override
    public String describe() {
      return "told " + read.session().client() + " to refill " + key;
    }
  }

  record EntryInvalidated(RequestId write, String key) implements CacheFact {
    @Override
    public String describe() {
      return "invalidated " + key + " for a write of " + write.session().client();
    }
  }

  record EntryEvicted(String key) implements CacheFact {}

  record RefillRejected(String key) implements CacheFact {}

  /** The holder of a key's lease returned it. */
  record RefillAbandoned(String key) implements CacheFact {}

  record CacheUnreachable(NodeId node) implements CacheFact, Detection {
    @Override
    public NodeId suspect() {
      return node;
    }
  }

  /** A client began a read that the cache may answer. */
  record LookupStarted(RequestId id) implements CacheFact {}

  record DatabaseCalled(RequestId id, Object operation) implements CacheFact {
    @Override
    public String describe() {
      return "sent " + operation + " to the database";
    }
  }

  record DatabaseReturned(RequestId id, Outcome<Object> outcome) implements CacheFact {
    @Override
    public String describe() {
      return "got " + outcome + " from the database";
    }
  }

  /** A client sent an invalidation, or queued it for {@code invalidationDelay}. */
  record InvalidationIssued(RequestId write, String key) implements CacheFact {
    @Override
    public String describe() {
      return "issued an invalidation of " + key;
    }
  }

  /** A client finished its work on an operation, which may have timed out by then. */
  record CallFinished(RequestId id, Object operation, Outcome<Object> outcome, AnswerSource source)
      implements CacheFact {
    @Override
    public String describe() {
      return "finished " + operation + " with " + outcome;
    }
  }
}
