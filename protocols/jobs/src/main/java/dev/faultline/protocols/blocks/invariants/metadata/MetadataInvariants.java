package dev.faultline.protocols.blocks.invariants.metadata;

import dev.faultline.check.Invariant;
import dev.faultline.protocols.blocks.BlockCluster;
import dev.faultline.protocols.blocks.BlockMessage.EpochPromised;
import dev.faultline.protocols.blocks.BlockMessage.WriteAck;
import dev.faultline.protocols.blocks.MetadataFact.EditsSynced;
import dev.faultline.protocols.durable.SyncBeforeAckInvariant;
import java.util.List;

/** Creates the invariants of this package for one run. */
public final class MetadataInvariants {

  private MetadataInvariants() {}

  /** It can make a run wait for the hard limit of a lease, so it is not among {@link #all}. */
  public static Invariant leasesEnd(BlockCluster cluster) {
    return new LeasesEnd(new ReferenceFiles(cluster)).leasesEnd.invariant();
  }

  public static List<Invariant> all(BlockCluster cluster) {
    int majority = cluster.journalNodes().size() / 2 + 1;
    return List.of(
        new EditLogAgreement(majority),
        new EpochFencing(majority),
        new AppliedOnce(),
        new NamespaceMatches(cluster),
        new FreshQueries(),
        new LeaseLimits(cluster.config()),
        new ReadOnlySafeMode(),
        new PipelineReplacement(cluster.hdfs()),
        new SyncBeforeAckInvariant(
            "block-store", List.of(WriteAck.class, EditsSynced.class, EpochPromised.class)));
  }
}
