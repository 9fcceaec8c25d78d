package dev.faultline.protocols.blocks.invariants.metadata;

import dev.faultline.check.NamedInvariant;
import dev.faultline.check.Verdicts;
import dev.faultline.check.ViolationMessage;
import dev.faultline.protocols.blocks.BlockFact.BlockRemoved;
import dev.faultline.protocols.blocks.BlockStoreClusterSetup;
import dev.faultline.protocols.blocks.FileOperationStatus;
import dev.faultline.protocols.blocks.LocatedBlock;
import dev.faultline.protocols.blocks.MetadataFact.CallAnswered;
import dev.faultline.protocols.blocks.MetadataFact.EditApplied;
import dev.faultline.protocols.blocks.MetadataFact.WriteAcknowledged;
import dev.faultline.protocols.blocks.NameNodeCall;
import dev.faultline.protocols.blocks.NameNodeCallResult;
import dev.faultline.protocols.blocks.NameNodeCallResult.Allocated;
import dev.faultline.protocols.blocks.NameNodeCallResult.Listing;
import dev.faultline.protocols.blocks.NameNodeCallResult.Located;
import dev.faultline.trace.Fact;
import dev.faultline.values.NodeId;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/** Edits, answers and acknowledged writes agree with a sequential file system. */
final class NamespaceConsistencyInvariant extends NamedInvariant {
  private final ReferenceFileSystem reference;
  private final long blockBytes;
  private final Set<Integer> removed = new TreeSet<>();
  private int txid;
  private long newestStamp;

  NamespaceConsistencyInvariant(BlockStoreClusterSetup cluster) {
    super(
        MetadataInvariants.about(fact -> "the namespace"),
        "namespace",
        "Jobs rely on exclusive creates, atomic renames and a single writer for each file, and readers on getting what was written.",
        List.of(
            EditApplied.class, BlockRemoved.class, CallAnswered.class, WriteAcknowledged.class));
    this.reference = new ReferenceFileSystem(cluster);
    this.blockBytes = cluster.blockBytes();
  }

  @Override
  public void on(Fact fact, NodeId node, Verdicts verdicts) {
    switch (fact) {
      case BlockRemoved block when block.txid() > txid -> removed.add(block.block());
      case EditApplied edit when edit.txid() > txid -> {
        txid = edit.txid();
        edit.result().ifPresent(result -> apply(edit.edit().mutation(), result, node, verdicts));
        removed.clear();
      }
      case CallAnswered answer when answer.txid() == txid && !matches(answer) ->
          violated(
              verdicts,
              ViolationMessage.of(
                  "%s answered a query with files or blocks that differ from the namespace after edit %d",
                  node, txid));
      case WriteAcknowledged write when !write.equals(reference.addedUnder(write.lease())) ->
          violated(
              verdicts,
              ViolationMessage.of(
                  "%s acknowledged a write that differs from the data added to its file under lease %d",
                  node, write.lease()));
      default -> {}
    }
  }

  private void apply(
      NameNodeCall.Mutation mutation, NameNodeCallResult result, NodeId node, Verdicts verdicts) {
    FileOperationStatus expected = reference.apply(mutation, result);
    if (expected != result.status()) {
      violated(
          verdicts,
          "%s applied edit %d with the result %s instead of %s",
          node,
          txid,
          result.status(),
          expected);
    } else if (!removed.equals(reference.removedBlocks())) {
      violated(
          verdicts,
          ViolationMessage.of(
              "%s removed blocks in edit %d that differ from those that the edit deletes or abandons",
              node, txid));
    } else if (mutation instanceof NameNodeCall.Commit commit
        && commit.block().length() > blockBytes) {
      violated(
          verdicts,
          ViolationMessage.of(
              "%s committed block %d with more bytes than dfs.blocksize",
              node, commit.block().id()));
    } else if (result instanceof Allocated allocated) {
      if (allocated.stamp() <= newestStamp) {
        violated(
            verdicts,
            ViolationMessage.of(
                "%s issued the generation stamp %d after %d, but generation stamps must increase",
                node, allocated.stamp(), newestStamp));
      }
      newestStamp = allocated.stamp();
    }
  }

  private boolean matches(CallAnswered answer) {
    if (answer.call() instanceof NameNodeCall.Open(String path)) {
      return reference
          .blocksOf(path)
          .equals(
              answer.result() instanceof Located located
                  ? Optional.of(located.blocks().stream().map(LocatedBlock::block).toList())
                  : Optional.empty());
    }
    return !(answer.call() instanceof NameNodeCall.ListFiles list)
        || answer.result().equals(new Listing(reference.list(list.path())));
  }
}
