package dev.faultline.protocols.blocks.invariants;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.check.InvariantRunner;
import dev.faultline.check.Violation;
import dev.faultline.network.Bandwidth;
import dev.faultline.network.Locality;
import dev.faultline.protocols.blocks.Block;
import dev.faultline.protocols.blocks.BlockFact.BlockAcknowledged;
import dev.faultline.protocols.blocks.BlockFact.BlockCommitted;
import dev.faultline.protocols.blocks.BlockFact.BlockRead;
import dev.faultline.protocols.blocks.BlockFact.BlockRemoved;
import dev.faultline.protocols.blocks.BlockFact.CopyEnded;
import dev.faultline.protocols.blocks.BlockFact.CopyStarted;
import dev.faultline.protocols.blocks.BlockFact.CorruptionFound;
import dev.faultline.protocols.blocks.BlockFact.ExcessChosen;
import dev.faultline.protocols.blocks.BlockFact.NameNodeStarted;
import dev.faultline.protocols.blocks.BlockFact.NodeExpired;
import dev.faultline.protocols.blocks.BlockFact.NodeKeptLive;
import dev.faultline.protocols.blocks.BlockFact.NodeRegistered;
import dev.faultline.protocols.blocks.BlockFact.ReplicaDamaged;
import dev.faultline.protocols.blocks.BlockFact.ReplicaDeleted;
import dev.faultline.protocols.blocks.BlockFact.ReplicaServed;
import dev.faultline.protocols.blocks.BlockFact.ReplicaStored;
import dev.faultline.protocols.blocks.BlockFact.ReplicationDeferred;
import dev.faultline.protocols.blocks.BlockFact.ReplicationNeeded;
import dev.faultline.protocols.blocks.BlockFact.ReplicationRound;
import dev.faultline.protocols.blocks.BlockFact.ReplicationScheduled;
import dev.faultline.protocols.blocks.BlockFact.ReplicationTimedOut;
import dev.faultline.protocols.blocks.BlockFact.SafeModeLeft;
import dev.faultline.protocols.blocks.BlockFact.ScanFinished;
import dev.faultline.protocols.blocks.BlockFact.TargetsChosen;
import dev.faultline.protocols.blocks.BlockFact.TopologyLoaded;
import dev.faultline.protocols.blocks.BlockStoreClusterSetup;
import dev.faultline.protocols.blocks.BlockStoreSafetyRules;
import dev.faultline.protocols.blocks.config.BlockStoreServerRoles;
import dev.faultline.protocols.blocks.config.StorageConfig;
import dev.faultline.protocols.blocks.placement.PlacementPolicyKind;
import dev.faultline.trace.Crashed;
import dev.faultline.trace.Fact;
import dev.faultline.trace.Wiped;
import dev.faultline.values.NodeId;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Each rule catches its violation, in a cluster of six data nodes with two in each rack. */
class BlockInvariantsTest {
  private static final List<NodeId> NODES = BlockStoreServerRoles.DATA_NODES.numbered(6);
  private static final Block FIRST = new Block(0, 1, 1_000, 7);
  private static final Block SECOND = new Block(0, 2, 2_000, 9);
  private static final Fact STORED = new ReplicaStored(FIRST, Optional.empty());
  private static final long SECOND_NANOS = 1_000_000_000;

  private InvariantRunner invariantRunner = judges(PlacementPolicyKind.RACK_AWARE);
  private int events;
  private int seen;

  @Test
  void aRepairedFaultExcusesNoDeletion() {
    write(1, 3, 4);
    accepts("n1", new Wiped());
    accepts("n2", STORED);
    accepts("n3", new ReplicaDamaged(0, 0), STORED);
    finds("n4", new ReplicaDeleted(0), "leaves only 2, but dfs.replication is 3");
  }

  @Test
  void aDestroyedReplicaExcusesOnlyTheDeletionThatCountedIt() {
    write(1, 3, 4, 5);
    accepts("n1", new Wiped());
    accepts("m1", new ExcessChosen(0, node(5), nodes(1, 3, 4, 5)));
    accepts("n5", new ReplicaDeleted(0), STORED);
    finds("n5", new ReplicaDeleted(0), "leaves only 2, but dfs.replication is 3");
  }

  @Test
  void aCommitNeedsSyncedReplicasAndANewStamp() {
    finds("c1", new BlockAcknowledged(FIRST, nodes(1)), "before it was committed");
    accepts("n1", STORED);
    finds("m1", new BlockCommitted(1, FIRST, nodes(1, 3)), "not on the disk of n3");
    accepts("m2", new BlockCommitted(1, FIRST, nodes(1, 3)));
    finds("m1", new BlockCommitted(2, FIRST, nodes(1)), "without a newer generation stamp");
    finds(
        "m1",
        new BlockCommitted(3, SECOND, nodes()),
        "only 0 replicas, but dfs.namenode.replication.min is 1");
  }

  @Test
  void onlyExcessReplicasAreDiscarded() {
    write(1, 3, 4, 5);
    accepts("n1", new Wiped());
    accepts("m1", new ExcessChosen(0, node(5), nodes(1, 3, 4, 5)));
    accepts("n5", new ReplicaDeleted(0));
    accepts("n4", new ReplicaStored(SECOND, Optional.of(FIRST)));
    finds("n4", new ReplicaDeleted(0), "leaves only 1, but dfs.replication is 3");
    finds(
        "n3",
        new ReplicaStored(SECOND, Optional.empty()),
        "leaves only 0, but dfs.replication is 3");
  }

  @Test
  void onlyCommittedContentIsServed() {
    Block corrupt = new Block(0, 1, 1_000, 8);
    write(1, 3, 4);
    accepts("n1", new ReplicaServed(1, FIRST));
    finds("n1", new ReplicaServed(2, FIRST), "stamp 1 instead of 2");
    finds("c1", new BlockRead(SECOND, FIRST, node(1)), "stamp 1 instead of 2");
    finds("n1", new ReplicaServed(1, corrupt), "other content");
    finds("n2", new ReplicaStored(corrupt, Optional.empty()), "other content");
    finds("n1", new CorruptionFound(0, true, NodeId.of("n1")), "intact replica");
  }

  @Test
  void replicationConverges() {
    write(1, 3);
    findsAtRest("2 replicas instead of 3");
    accepts("n4", STORED, new ReplicaDamaged(0, 0));
    assertThat(invariantRunner.isQuiescent()).isTrue();
    accepts("n5", STORED);
    findsAtRest("4 replicas instead of 3");
    accepts("n4", new CorruptionFound(0, true, NodeId.of("n4")));
    findsAtRest("stale or corrupt");
    accepts("m1", new BlockRemoved(2, 0));
    findsAtRest("belongs to no file");
  }

  @Test
  void placementFollowsTheRacks() {
    accepts("m1", placed(1, 3, 4));
    finds("m1", placed(1, 3, 3), "has it already");
    finds("m1", placed(1, 3), "too few nodes");
    finds("m1", placed(1, 3, 4, 5), "more nodes");
    finds("m1", placed(2, 3, 4), "writer's node");
    finds("m1", placed(1, 3, 2), "returns to it");
    finds("m1", placed(1, 3, 5), "different racks");
    finds("m1", new ExcessChosen(0, node(1), nodes(1, 3, 4)), "leaves fewer replicas");
  }

  @Test
  void onlyOnePairCompletesTheCopysetOfANode() {
    invariantRunner = judges(PlacementPolicyKind.COPYSETS);
    for (int second = 2; second <= 6; second++) {
      for (int third = second + 1; third <= 6; third++) {
        invariantRunner.on(placed(1, second, third), NodeId.of("m1"), 0, 0);
      }
    }
    assertThat(newViolations()).hasSize(9).allMatch(message -> message.endsWith("not a copyset"));
  }

  @Test
  void aRoundFillsItsQuotaInOrder() {
    accepts(
        "m1",
        new ReplicationNeeded(0, 2, true),
        new ReplicationNeeded(1, 1, true),
        new ReplicationNeeded(2, 2, true),
        new ReplicationRound(1),
        new ReplicationDeferred(1),
        scheduled(2, 1, 1));
    finds("m1", new ReplicationDeferred(2), "after the quota");
    accepts("m1", new ReplicationRound(1));
    finds("m1", scheduled(2, 1, 1), "before a block with only 1");
    finds("m1", new ReplicationRound(1), "fewer than its quota");
  }

  @Test
  void copiesKeepTheirLimits() {
    invariantRunner =
        new InvariantRunner(
            List.of(
                new ReReplicationLimitsInvariant(
                    config(PlacementPolicyKind.RANDOM, Optional.of(5)))));
    accepts("m1", scheduled(2, 2, 5), scheduled(1, 4, 5));
    finds("m1", scheduled(2, 3, 5), "the limit is 2");
    finds("m1", scheduled(1, 5, 5), "the limit is 4");
    finds("m1", scheduled(2, 1, 6), "'maxCopies' is 5");
    finds("m1", new ReplicationTimedOut(0, 299 * SECOND_NANOS), "before its timeout");
    Fact copy = new CopyStarted(FIRST, nodes(2));
    accepts("n1", copy, new Crashed(), copy, copy);
    finds("n1", copy, "max-streams is 2");
    finds("n1", new CopyEnded(FIRST, nodes(2), true), "faster than copyBandwidth");
  }

  @Test
  void aNodeIsDeadFromItsTimeoutUntilItRegisters() {
    finds("m1", new NodeExpired(node(2), 629 * SECOND_NANOS), "before its heartbeats");
    accepts("m1", new NodeKeptLive(node(3), 630 * SECOND_NANOS));
    finds("m1", new NodeKeptLive(node(3), 631 * SECOND_NANOS), "did not declare n3 dead");
    accepts("m1", new NodeExpired(node(3), 631 * SECOND_NANOS));
    finds("m1", placed(1, 3, 4), "relies on n3");
    accepts("m1", new NodeRegistered(node(3)), placed(1, 3, 4));
  }

  @Test
  void safeModeHoldsUntilThresholdAndExtension() {
    Fact excess = new ExcessChosen(0, node(2), nodes(1, 2, 3, 4));
    accepts("m1", new NameNodeStarted(false), excess, new NameNodeStarted(false));
    finds("m1", excess, "in safe mode");
    finds("m1", new SafeModeLeft(998, 1_000, 30 * SECOND_NANOS, false), "998 of 1000");
    finds("m1", new SafeModeLeft(999, 1_000, 29 * SECOND_NANOS, false), "extension");
    accepts("m1", new SafeModeLeft(0, 1_000, 0, true), excess);
  }

  @Test
  void aFullScanFindsDamage() {
    write(1, 3, 4);
    accepts("n1", new ReplicaDamaged(0, 0), new ScanFinished());
    finds("n1", new ScanFinished(), "missed its damaged replica");
    accepts("n1", new CorruptionFound(0, true, NodeId.of("n1")), new ScanFinished());
  }

  private void write(int... pipeline) {
    nodes(pipeline).forEach(node -> accepts(node.name(), STORED));
    accepts("m1", new BlockCommitted(1, FIRST, nodes(pipeline)));
  }

  private void accepts(String node, Fact... facts) {
    for (Fact fact : facts) {
      invariantRunner.on(fact, NodeId.of(node), 0, ++events);
    }
    assertThat(newViolations()).isEmpty();
  }

  private void finds(String node, Fact fact, String message) {
    invariantRunner.on(fact, NodeId.of(node), 0, ++events);
    assertThat(newViolations()).singleElement().asString().contains(message);
  }

  private void findsAtRest(String message) {
    assertThat(invariantRunner.isQuiescent()).isFalse();
    invariantRunner.atRest(0, ++events);
    assertThat(newViolations()).singleElement().asString().contains(message);
  }

  private List<String> newViolations() {
    List<String> messages =
        invariantRunner.violations().stream().skip(seen).map(Violation::message).toList();
    seen += messages.size();
    return messages;
  }

  private static Fact placed(int... targets) {
    return new TargetsChosen(0, 3, Optional.of(node(1)), List.of(), nodes(targets), List.of());
  }

  private static Fact scheduled(int live, int queued, int pending) {
    return new ReplicationScheduled(0, node(1), nodes(2), live, queued, pending);
  }

  private static NodeId node(int number) {
    return NODES.get(number - 1);
  }

  private static List<NodeId> nodes(int... numbers) {
    return Arrays.stream(numbers).mapToObj(BlockInvariantsTest::node).toList();
  }

  private static StorageConfig config(PlacementPolicyKind placement, Optional<Integer> maxCopies) {
    StorageConfig base = StorageConfig.DEFAULT;
    return new StorageConfig(
        base.hdfs(),
        placement,
        Optional.empty(),
        base.diskBandwidth(),
        Optional.of(Bandwidth.parse("1MB/s")),
        maxCopies,
        base.failoverTimeout(),
        base.leaseSoftLimit(),
        base.leaveSafeModeAfter(),
        base.rpcRetry());
  }

  private static InvariantRunner judges(PlacementPolicyKind placement) {
    InvariantRunner invariantRunner =
        new InvariantRunner(
            BlockInvariants.all(
                new BlockStoreClusterSetup(
                    config(placement, Optional.empty()),
                    new BlockStoreSafetyRules(),
                    NODES,
                    List.of(),
                    List.of(),
                    List.of())));
    invariantRunner.on(
        new TopologyLoaded(
            IntStream.range(0, 6).mapToObj(node -> new Locality("", "", "r" + node / 2)).toList()),
        node(1),
        0,
        0);
    return invariantRunner;
  }
}
