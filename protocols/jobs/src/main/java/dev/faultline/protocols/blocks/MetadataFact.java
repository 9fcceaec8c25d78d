package dev.faultline.protocols.blocks;

import dev.faultline.protocols.kit.RequestId;
import dev.faultline.trace.Fact;
import dev.faultline.trace.SilentFact;
import java.util.Optional;

/** What the nodes of a block store report about the edit log, the namespace and leases. */
public sealed interface MetadataFact extends Fact {

  /** A journal node has synced its promise to reject older epochs. */
  record PromiseSynced(long epoch) implements MetadataFact {}

  /**
   * A journal node has synced the first {@code size} edits of an epoch's log, which have this
   * digest.
   */
  record EditsSynced(long epoch, int size, long digest) implements MetadataFact, SilentFact {}

  /**
   * A name node applied an edit, perhaps on replay. Ids count from 1, and a duplicate has no
   * result.
   */
  record EditApplied(int txid, Edit edit, Optional<NameNodeCallResult> result)
      implements MetadataFact, SilentFact {
    @Override
    public String describe() {
      return "applied edit " + txid + ", " + edit.mutation();
    }
  }

  /** A client told its user that it had added this much to a file under a lease. */
  record WriteAcknowledged(long lease, long length, long digest) implements MetadataFact {}

  /** The active name node has repeated a batch for this long until a majority confirmed it. */
  record BatchDelayed(long nanos) implements MetadataFact, SilentFact {}

  record QueryReceived(RequestId id) implements MetadataFact, SilentFact {}

  /** A name node responded to a call, with the edits up to {@code txid} applied. */
  record CallAnswered(RequestId id, NameNodeCall call, NameNodeCallResult result, int txid)
      implements MetadataFact, SilentFact {
    @Override
    public String describe() {
      return "answered " + call + " after edit " + txid;
    }
  }

  /** The active name node accepted a client's mutation for the edit log. */
  record MutationAccepted() implements MetadataFact, SilentFact {}

  /** The active name node granted, took over or renewed a lease, at this time on its clock. */
  record LeaseRenewed(long lease, long clockNanos) implements MetadataFact, SilentFact {}

  /**
   * The active name node ends a lease at the soft limit, for another writer, or at the hard limit.
   */
  record LeaseExpired(long lease, long clockNanos, boolean hardLimit) implements MetadataFact {
    @Override
    public String describe() {
      return "expired lease " + lease + " at the " + (hardLimit ? "hard" : "soft") + " limit";
    }
  }
}
