package dev.faultline.protocols.blocks.metrics;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.figures.Measurements;
import dev.faultline.network.Locality;
import dev.faultline.protocols.blocks.Block;
import dev.faultline.protocols.blocks.BlockFact.BecameActive;
import dev.faultline.protocols.blocks.BlockFact.BlockCommitted;
import dev.faultline.protocols.blocks.BlockFact.CopyEnded;
import dev.faultline.protocols.blocks.BlockFact.DataNodeStarted;
import dev.faultline.protocols.blocks.BlockFact.NodeExpired;
import dev.faultline.protocols.blocks.BlockFact.NodeRegistered;
import dev.faultline.protocols.blocks.BlockFact.ReplicaDamaged;
import dev.faultline.protocols.blocks.BlockFact.ReplicaStored;
import dev.faultline.protocols.blocks.BlockFact.ReplicationNeeded;
import dev.faultline.protocols.blocks.BlockFact.StalenessChanged;
import dev.faultline.protocols.blocks.BlockFact.TopologyLoaded;
import dev.faultline.protocols.blocks.BlockStoreClusterSetup;
import dev.faultline.protocols.blocks.BlockStoreSafetyRules;
import dev.faultline.protocols.blocks.config.BlockStoreServerRoles;
import dev.faultline.protocols.blocks.config.StorageConfig;
import dev.faultline.trace.Crashed;
import dev.faultline.trace.Fact;
import dev.faultline.trace.Wiped;
import dev.faultline.values.NodeId;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** One block of 1 kB on n1, n2 and n3 of five nodes, with a load of 100 ns. */
class BlockStoreMetricCollectorTest {
  private static final List<NodeId> NODES = BlockStoreServerRoles.DATA_NODES.numbered(5);
  private static final Block BLOCK = new Block(0, 1, 1_000, 7);
  private static final Fact STORED = new ReplicaStored(BLOCK, Optional.empty());
  private static final Fact QUEUED = new ReplicationNeeded(0, 2, true);

  private final BlockStoreMetricCollector meter =
      new BlockStoreMetricCollector(
          new BlockStoreClusterSetup(
              StorageConfig.DEFAULT,
              new BlockStoreSafetyRules(),
              NODES,
              List.of(),
              List.of(),
              List.of()),
          Optional.empty(),
          100);

  @BeforeEach
  void write() {
    at(0, "m1", new TopologyLoaded(Collections.nCopies(5, Locality.NOWHERE)), new BecameActive(1));
    NODES.subList(0, 3).forEach(node -> meter.on(STORED, node, 0));
    at(0, "m1", new BlockCommitted(1, BLOCK, NODES.subList(0, 3)));
  }

  @Test
  void aNodeThatIsStillStaleLeavesOnlyLowerBounds() {
    at(10, "m1", new StalenessChanged(NODES.get(0), true));
    assertThat(figures("underReplicatedBlocks", "lostBlocks")).containsExactly(">= 0", "0");
    at(20, "m1", new StalenessChanged(NODES.get(0), false));
    assertThat(figures("underReplicatedBlocks")).containsExactly("0");
  }

  @Test
  void anAppendToOneReplicaLetsOneDiskLoseTheBlock() {
    Block appended = new Block(0, 2, 2_000, 9);
    Fact commit = new BlockCommitted(2, appended, NODES.subList(0, 1));
    at(10, "n1", new ReplicaStored(appended, Optional.of(BLOCK)));
    at(11, "m1", commit);
    at(12, "m2", commit);
    at(20, "n1", new Crashed(), new Wiped());

    assertThat(figures("degradedWrites", "lostBlocks")).containsExactly("1", "1");
    assertThat(meter.measure(200).notes())
        .last()
        .asString()
        .contains("dfs.namenode.replication.min");
  }

  @Test
  void theLossOfAFullyReplicatedBlockIsNotBlamedOnDegradedWrites() {
    List.of("n1", "n2", "n3").forEach(node -> at(20, node, new Crashed(), new Wiped()));

    assertThat(figures("lostBlocks")).containsExactly("1");
    assertThat(meter.measure(200).diagnostics()).isEmpty();
  }

  @Test
  void underReplicationIsDetectionAndRepair() {
    at(10, "n1", new Crashed());
    assertThat(times()).containsExactly(">= 90 ns", "-", ">= 90 ns");
    at(40, "m1", QUEUED);
    at(45, "n4", STORED);
    at(46, "n2", new CopyEnded(BLOCK, NODES.subList(3, 4), true));
    assertThat(times()).containsExactly("30 ns", "5 ns", "35 ns");
    assertThat(figures("bytesCopied", "underReplicatedBlocks")).containsExactly("1 kB", "1");
  }

  @Test
  void aRepairTimeSaysThatItOmitsLostBlocks() {
    at(10, "n1", new Crashed(), new Wiped());
    at(40, "m1", QUEUED);
    at(45, "n4", STORED);
    assertThat(meter.measure(200).diagnostics()).isEmpty();

    List.of("n2", "n3", "n4").forEach(node -> at(50, node, new Crashed(), new Wiped()));

    assertThat(meter.measure(200).diagnostics())
        .singleElement()
        .matches(BlockStoreDiagnostics.UNREPAIRED_BLOCKS::matches);
  }

  @Test
  void theRecoveryPhaseDoesNotCompleteARepair() {
    at(10, "n1", new Crashed());
    at(40, "m1", QUEUED);
    at(100, "n1", new DataNodeStarted(false));
    assertThat(times()).containsExactly("30 ns", ">= 60 ns", ">= 90 ns");
  }

  @Test
  void aQuickRestartIsNoRepair() {
    at(10, "n1", new Crashed());
    at(30, "n1", new DataNodeStarted(false));
    assertThat(times()).containsExactly("-", "-", "20 ns");
  }

  @Test
  void aPartitionedNodeCountsFromItsLastHeartbeatToTheActiveNameNode() {
    at(20, "m2", new NodeExpired(NODES.get(1), 20));
    at(50, "m1", new NodeExpired(NODES.get(0), 20), QUEUED);
    at(60, "m1", new NodeRegistered(NODES.get(0)));
    assertThat(times()).containsExactly("20 ns", "10 ns", "30 ns");
  }

  @Test
  void aBlockIsMissingWhileADiskHasItAndLostAfterwards() {
    at(10, "n1", new Crashed(), new Wiped());
    at(25, "n2", new ReplicaDamaged(0, 20));
    at(30, "n3", new Crashed());
    assertThat(figures("missingBlocks", "lostBlocks", "singleReplicaTime", "undetectedCorruption"))
        .containsExactly("1", "0", ">= 80 ns", "1");
    at(40, "n3", new Wiped());
    assertThat(figures("lostBlocks", "lossProbability", "lossSize"))
        .containsExactly("1", "10 %", "1 kB");
  }

  private void at(long time, String node, Fact... facts) {
    for (Fact fact : facts) {
      meter.on(fact, NodeId.of(node), time);
    }
  }

  private List<String> times() {
    return figures("detectionTime", "repairTime", "underReplicatedTime");
  }

  private List<String> figures(String... keys) {
    Measurements measured = meter.measure(200);
    return Stream.of(keys).map(key -> measured.value(key).orElseThrow().text()).toList();
  }
}
