package dev.faultline.protocols.blocks.invariants.metadata;

import dev.faultline.check.FactAssertion;
import dev.faultline.check.Sighting;
import dev.faultline.protocols.blocks.MetadataFact.EditApplied;
import dev.faultline.protocols.blocks.NameNodeCallResult.Leased;
import dev.faultline.protocols.kit.CheckedProperty;
import dev.faultline.protocols.kit.PropertyChecker;
import dev.faultline.trace.Fact;
import dev.faultline.values.NodeId;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Once no client writes, every lease ends, if need be at the hard limit. */
final class EventualLeaseExpiryInvariant extends PropertyChecker {
  final CheckedProperty leasesEnd =
      property(
              "block-store/leases-end",
              "The last block of an open file is not re-replicated, so the lease of a writer that has gone must be recovered.")
          .mayBeIdle()
          .checkedAtRest()
          .countedBy(() -> this.txid)
          .claims((fact, node) ->
              fact instanceof EditApplied
                  ? Optional.of(new FactAssertion("the lease", node.name()))
                  : Optional.empty());

  private final ReferenceFileSystem reference;
  private final Map<Long, Sighting> grants = new HashMap<>();
  private int txid;

  EventualLeaseExpiryInvariant(ReferenceFileSystem reference) {
    super(List.of(EditApplied.class));
    this.reference = reference;
  }

  @Override
  protected void check(Fact fact, NodeId node) {
    if (fact instanceof EditApplied edit && edit.txid() > txid) {
      txid = edit.txid();
      if (edit.result().orElse(null) instanceof Leased(long lease)) {
        grants.put(lease, sighting());
      }
      edit.result().ifPresent(result -> reference.apply(edit.edit().mutation(), result));
    }
  }

  @Override
  protected void checkAtRest() {
    if (!reference.openLeases().isEmpty()) {
      long lease = reference.openLeases().iterator().next();
      leasesEnd.violated(
          grants.get(lease), "lease " + lease + " is still held, although no client is writing");
    }
  }
}
