package dev.faultline.protocols.blocks.invariants.metadata;

import dev.faultline.check.FactAssertion;
import dev.faultline.check.Invariant;
import dev.faultline.check.InvariantGroupSettings;
import dev.faultline.protocols.blocks.BlockMessage.EpochPromised;
import dev.faultline.protocols.blocks.BlockMessage.WriteAck;
import dev.faultline.protocols.blocks.BlockStoreClusterSetup;
import dev.faultline.protocols.blocks.MetadataFact.EditsSynced;
import dev.faultline.protocols.durable.SyncBeforeAckInvariant;
import dev.faultline.trace.Fact;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/** Creates the invariants of this package for one run. */
public final class MetadataInvariants {

  private MetadataInvariants() {}

  /**
   * Returns the group of an invariant whose evidence is about one part of the metadata. A run
   * without clients may give it nothing to check.
   */
  static InvariantGroupSettings about(Function<Fact, String> subject) {
    return InvariantGroupSettings.of(
            "block-store",
            (fact, node) -> Optional.of(new FactAssertion(subject.apply(fact), node.name())))
        .claimingOnlyObservedFacts()
        .mayBeIdle();
  }

  /** It can make a run wait for the hard limit of a lease, so it is not among {@link #all}. */
  public static Invariant leasesEnd(BlockStoreClusterSetup cluster) {
    return new EventualLeaseExpiryInvariant(new ReferenceFileSystem(cluster)).leasesEnd.invariant();
  }

  public static List<Invariant> all(BlockStoreClusterSetup cluster) {
    int majority = cluster.journalNodes().size() / 2 + 1;
    return List.of(
        new EditLogAgreementInvariant(majority),
        new EpochFencingInvariant(majority),
        new AtMostOnceMutationInvariant(),
        new NamespaceConsistencyInvariant(cluster),
        new NoStaleMetadataReadInvariant(),
        new NoEarlyLeaseExpiryInvariant(cluster.config()),
        new ReadOnlySafeModeInvariant(),
        new PipelineRecoveryInvariant(cluster.hdfs()),
        new SyncBeforeAckInvariant(
            "block-store", List.of(WriteAck.class, EditsSynced.class, EpochPromised.class)));
  }
}
