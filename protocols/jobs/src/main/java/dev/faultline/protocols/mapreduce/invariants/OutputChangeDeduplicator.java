package dev.faultline.protocols.mapreduce.invariants;

import dev.faultline.protocols.blocks.MetadataFact;
import java.util.Optional;

/** Yields each change of an output once, although name nodes replay their edits. */
final class OutputChangeDeduplicator {
  private int lastTxid;

  Optional<CommittedOutputChange> next(MetadataFact.EditApplied edit) {
    if (edit.txid() <= lastTxid) {
      return Optional.empty();
    }
    lastTxid = edit.txid();
    return CommittedOutputChange.of(edit);
  }
}
