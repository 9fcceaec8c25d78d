package dev.faultline.protocols.blocks.invariants.metadata;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.check.Invariant;
import dev.faultline.protocols.blocks.Block;
import dev.faultline.protocols.blocks.BlockFact.BecameActive;
import dev.faultline.protocols.blocks.BlockFact.BlockRemoved;
import dev.faultline.protocols.blocks.BlockFact.NameNodeStarted;
import dev.faultline.protocols.blocks.BlockStoreClusterSetup;
import dev.faultline.protocols.blocks.BlockStoreSafetyRules;
import dev.faultline.protocols.blocks.Edit;
import dev.faultline.protocols.blocks.FileOperationStatus;
import dev.faultline.protocols.blocks.MetadataFact.CallAnswered;
import dev.faultline.protocols.blocks.MetadataFact.EditApplied;
import dev.faultline.protocols.blocks.MetadataFact.MutationAccepted;
import dev.faultline.protocols.blocks.MetadataFact.PromiseSynced;
import dev.faultline.protocols.blocks.MetadataFact.QueryReceived;
import dev.faultline.protocols.blocks.MetadataFact.WriteAcknowledged;
import dev.faultline.protocols.blocks.NameNodeCall;
import dev.faultline.protocols.blocks.NameNodeCallResult;
import dev.faultline.protocols.blocks.NameNodeCallResult.Done;
import dev.faultline.protocols.blocks.NameNodeCallResult.Leased;
import dev.faultline.protocols.blocks.NameNodeCallResult.Listing;
import dev.faultline.protocols.blocks.PreloadedFile;
import dev.faultline.protocols.blocks.config.BlockStoreServerRoles;
import dev.faultline.protocols.blocks.config.StorageConfig;
import dev.faultline.protocols.blocks.namespace.Namespace;
import dev.faultline.protocols.kit.RequestId;
import dev.faultline.protocols.replicated.Session;
import dev.faultline.testkit.InvariantHarness;
import dev.faultline.trace.Fact;
import dev.faultline.values.NodeId;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

class MetadataInvariantsTest {
  private static final BlockStoreClusterSetup CLUSTER =
      new BlockStoreClusterSetup(
          StorageConfig.DEFAULT,
          new BlockStoreSafetyRules(),
          BlockStoreServerRoles.DATA_NODES.numbered(3),
          List.of(),
          List.of(),
          List.of(new PreloadedFile("/a/b", 10)));
  private static final RequestId ID = new RequestId(new Session(NodeId.of("c1"), 1), 1);
  private static final NameNodeCallResult OK = new Done(FileOperationStatus.OK);

  private static EditApplied applied(
      int txid, NameNodeCall.Mutation mutation, NameNodeCallResult result) {
    return new EditApplied(txid, new Edit(Optional.of(ID), 1, mutation), Optional.of(result));
  }

  private static void assertLastViolates(Invariant invariant, String message, Fact... facts) {
    new InvariantHarness(invariant).sees("m1", facts).finds(message, facts[facts.length - 1]);
  }

  @Test
  void aRequestIsAppliedTwice() {
    EditApplied first = applied(1, new NameNodeCall.Delete("/a"), OK);
    assertLastViolates(
        new AtMostOnceMutationInvariant(),
        "m1 applied one request as edit 1 and again as edit 2",
        first,
        first,
        applied(2, new NameNodeCall.Delete("/a"), OK));
  }

  @Test
  void aMutationIsAnsweredBeforeItIsApplied() {
    assertLastViolates(
        new AtMostOnceMutationInvariant(),
        "m1 answered a request with a result that matches no entry of the edit log",
        new CallAnswered(ID, new NameNodeCall.Delete("/a"), OK, 0));
  }

  @Test
  void aQueryMayMissOnlyConcurrentEdits() {
    Fact edit = applied(1, new NameNodeCall.Delete("/a"), OK);
    Fact answer = new CallAnswered(ID, new NameNodeCall.Open("/a"), OK, 0);
    new InvariantHarness(new NoStaleMetadataReadInvariant())
        .sees("m1", new QueryReceived(ID), edit, answer)
        .findsNothing();
    assertLastViolates(
        new NoStaleMetadataReadInvariant(),
        "m1 answered a query as of edit 0, although edit 1 was committed before it arrived",
        edit,
        new QueryReceived(ID),
        answer);
  }

  @Test
  void aMutationInSafeMode() {
    assertLastViolates(
        new ReadOnlySafeModeInvariant(),
        "m1 changed the namespace in safe mode",
        new NameNodeStarted(true),
        new MutationAccepted());
  }

  @Test
  void anEpochWithoutPromises() {
    assertLastViolates(
        new EpochFencingInvariant(2),
        "m1 became active in epoch 2 without the promises of a majority of journal nodes",
        new PromiseSynced(2),
        new BecameActive(2));
  }

  @Test
  void twoLeasesOnOneFile() {
    assertLastViolates(
        new NamespaceConsistencyInvariant(CLUSTER),
        "m1 applied edit 2 with the result OK instead of LEASE_HELD",
        applied(1, new NameNodeCall.Reopen("/a/b"), new Leased(1)),
        applied(2, new NameNodeCall.Reopen("/a/b"), new Leased(2)));
  }

  @Test
  void aBlockOfAnExistingFileIsRemoved() {
    assertLastViolates(
        new NamespaceConsistencyInvariant(CLUSTER),
        "m1 removed blocks in edit 1 that differ from those that the edit deletes or abandons",
        new BlockRemoved(1, 0),
        applied(1, new NameNodeCall.Rename("/a", "/c", false), OK));
  }

  @Test
  void aListingLacksAFile() {
    assertLastViolates(
        new NamespaceConsistencyInvariant(CLUSTER),
        "m1 answered a query with files or blocks that differ from the namespace after edit 0",
        new CallAnswered(ID, new NameNodeCall.ListFiles("/a"), new Listing(List.of()), 0));
  }

  @Test
  void aWriteIsAcknowledgedWithoutItsCommit() {
    assertLastViolates(
        new NamespaceConsistencyInvariant(CLUSTER),
        "m1 acknowledged a write that differs from the data added to its file under lease 1",
        new WriteAcknowledged(1, 5, 5));
  }

  @Test
  void aLeaseNeverEnds() {
    EditApplied grant = applied(1, new NameNodeCall.Reopen("/a/b"), new Leased(1));
    new InvariantHarness(MetadataInvariants.leasesEnd(CLUSTER))
        .sees("m1", grant)
        .atRest()
        .finds("lease 1 is still held, although no client is writing", grant);
  }

  /** The service {@code files} has no directories, so campaigns do not cover them. */
  @Test
  void theNamespaceAgreesWithTheReferenceOnNestedPaths() {
    List<String> paths = List.of("/a", "/a/b", "/a/b/c", "/a/bb", "/a-", "/a0", "/d", "/d/b");
    Namespace namespace = new Namespace(CLUSTER, new IgnoredBlocks());
    ReferenceFileSystem reference = new ReferenceFileSystem(CLUSTER);
    SplittableRandom random = new SplittableRandom(1);
    Set<FileOperationStatus> seen = new TreeSet<>();
    for (int step = 1; step <= 3_000; step++) {
      String path = paths.get(random.nextInt(paths.size()));
      String other = paths.get(random.nextInt(paths.size()));
      NameNodeCall.Mutation mutation =
          switch (random.nextInt(6)) {
            case 0, 1 -> new NameNodeCall.Create(path, random.nextBoolean());
            case 2 -> new NameNodeCall.Rename(path, other, random.nextBoolean());
            case 3 -> new NameNodeCall.Reopen(path);
            case 4 -> new NameNodeCall.Close(step - random.nextLong(9));
            default -> new NameNodeCall.Delete(path);
          };
      NameNodeCallResult result =
          namespace.apply(new Edit(Optional.empty(), 0, mutation)).orElseThrow();
      seen.add(result.status());

      assertThat(result.status()).isEqualTo(reference.apply(mutation, result));
      assertThat(namespace.list(other)).isEqualTo(reference.list(other));
    }
    assertThat(seen)
        .contains(
            FileOperationStatus.OK,
            FileOperationStatus.NOT_FOUND,
            FileOperationStatus.ALREADY_EXISTS,
            FileOperationStatus.LEASE_HELD,
            FileOperationStatus.LEASE_EXPIRED);
  }

  private record IgnoredBlocks() implements Namespace.Listener {
    @Override
    public void committed(Block block, List<NodeId> pipeline) {}

    @Override
    public void removed(int block) {}

    @Override
    public void constructionChanged(int block) {}
  }
}
