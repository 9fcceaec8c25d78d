package dev.faultline.protocols.leaderless;

import dev.faultline.protocols.leaderless.data.Dot;
import dev.faultline.protocols.leaderless.data.Edit;
import dev.faultline.protocols.leaderless.data.Hint;
import dev.faultline.protocols.leaderless.data.KeyedRow;
import dev.faultline.protocols.leaderless.data.Row;
import dev.faultline.protocols.leaderless.data.Version;
import dev.faultline.protocols.leaderless.ring.RingState;
import dev.faultline.trace.SilentFact;
import dev.faultline.values.NodeId;
import java.util.List;

/** The details that checks and meters need. An {@code id} names one attempt of a coordinator. */
public sealed interface AuditFact extends SilentFact {
  /** A client sends a write that is based on the row {@code read}. */
  record WriteIssued(String key, Version version, Row read) implements AuditFact {
    @Override
    public String describe() {
      return "sent '" + version + "' on " + key;
    }
  }

  /** A client reports that a write has certainly failed. */
  record WriteFailed(String key, Edit edit) implements AuditFact {
    @Override
    public String describe() {
      return "reported that '" + edit + "' on " + key + " failed";
    }
  }

  record WriteStarted(Dot id, Query query, Version version, long epoch, String region)
      implements AuditFact {}

  /** A coordinator no longer waits for any replica of a request. */
  record RequestClosed(Dot id) implements AuditFact {}

  /** A coordinator begins a read; {@code repairs} is false if the read only observes. */
  record ReadStarted(Dot id, Query query, boolean repairs, long epoch, String region)
      implements AuditFact {}

  record ReadServed(Dot id, Row row) implements AuditFact {}

  record ReadResolved(Dot id, String key, Row row) implements AuditFact {
    @Override
    public String describe() {
      return "read " + row + " for " + key;
    }
  }

  /** A replica has merged a row into its own; reads see the result from now on. */
  record RowMerged(Dot id, NodeId from, RowOrigin source, String key, Row received, Row result)
      implements AuditFact {
    @Override
    public String describe() {
      return "merged " + received + " from " + from + " into " + key + ", giving " + result;
    }
  }

  /** A server has added a write to a hint, with this result. */
  record HintMerged(Dot id, Hint hint) implements AuditFact {}

  /** The settings allowed no hint for a replica that missed a write. */
  record HintSkipped(Dot id) implements AuditFact {}

  record HintRemoved(Hint hint, long clockMicros) implements AuditFact {
    @Override
    public String describe() {
      return "removed its hint on " + hint.key() + " for " + hint.target();
    }
  }

  /** A server answers a peer's Merkle tree with these rows. */
  record RepairServed(NodeId peer, long epoch, List<KeyedRow> rows) implements AuditFact {
    public RepairServed {
      rows = List.copyOf(rows);
    }

    @Override
    public String describe() {
      return "found " + rows.size() + " rows to repair on " + peer;
    }
  }

  /** The Java driver has ended a request with an error. */
  record RequestFailed(DriverError error) implements AuditFact {}

  /** A replica drops a request that has waited for a worker for its whole timeout. */
  record RequestDropped(boolean isWrite) implements AuditFact {}

  /** A coordinator has more open requests than Cassandra has threads for. */
  record CoordinatorSaturated() implements AuditFact {
    /** The default {@code native_transport_max_threads}. */
    public static final int THREADS = 128;
  }

  /** A server has started without its disk, and waits to be replaced. */
  record DiskLost() implements AuditFact {}

  /** A server has started with this state. */
  record Recovered(int generation, RingState ring, List<KeyedRow> rows, List<Hint> hints)
      implements AuditFact {
    public Recovered {
      rows = List.copyOf(rows);
      hints = List.copyOf(hints);
    }

    @Override
    public String describe() {
      return "recovered " + rows.size() + " rows in generation " + generation;
    }
  }
}
