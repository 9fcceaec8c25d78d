package dev.faultline.protocols.blocks.metrics;

import dev.faultline.figures.Measurements;
import dev.faultline.figures.MetricUnit;
import dev.faultline.protocols.blocks.BlockStoreClusterSetup;
import dev.faultline.protocols.blocks.history.BlockHistory;
import dev.faultline.protocols.blocks.history.BlockStoreHistory;
import java.math.MathContext;
import java.util.BitSet;
import java.util.List;

/** Where all blocks are at one moment. Only its figures take time for the preloaded blocks. */
final class PlacementSnapshot {
  private final BlockStoreClusterSetup cluster;
  private final BlockStoreHistory history;
  private final BitSet added = new BitSet();
  private final CopysetsInUse sets;

  PlacementSnapshot(BlockStoreClusterSetup cluster, BlockStoreHistory history) {
    this.cluster = cluster;
    this.history = history;
    this.sets = new CopysetsInUse(cluster.dataNodes().size());
    for (BlockHistory block : history.usedBlocks()) {
      added.set(block.id());
      int[] holders = block.holders();
      if (holders.length > 0) {
        sets.add(holders, block.current().length());
      }
    }
  }

  /** Returns the figures for a number of data nodes that fail together. */
  Measurements measure(int failures) {
    int preloaded = history.hasLayout() ? cluster.preloadedBlocks() : 0;
    for (int id = added.nextClearBit(0); id < preloaded; id = added.nextClearBit(id)) {
      added.set(id);
      sets.add(history.layout().holders(id), cluster.preloadedBlock(id).length());
    }
    if (sets.count() == 0) {
      return new Measurements(
          BlockStoreMetrics.OF_RISK.stream()
              .map(figure -> figure.unmeasured("there were no blocks before the first failure"))
              .toList(),
          List.of());
    }
    DataLossRisk risk = DataLossRisk.of(sets, failures);
    return new Measurements(
            List.of(
                BlockStoreMetrics.LOSS_PROBABILITY.exactly(risk.probability()),
                risk.probability() > 0
                    ? BlockStoreMetrics.LOSS_SIZE.exactly(risk.bytesPerLoss())
                    : BlockStoreMetrics.LOSS_SIZE.unmeasured(
                        "fewer nodes fail than a block has replicas"),
                BlockStoreMetrics.COPYSETS.exactly(sets.count())),
            List.of())
        .withDiagnostics(
            List.of(BlockStoreDiagnostics.LOSS_ASSUMPTION.of(assumption(failures, risk))));
  }

  private String assumption(int failures, DataLossRisk risk) {
    String note =
        "the probability and size of a loss assume that "
            + failures
            + " of "
            + sets.nodeCount()
            + " data nodes, chosen at random, fail together";
    return risk.standardError() <= 0.005 * risk.probability()
        ? note
        : note
            + "; their relative standard error is "
            + MetricUnit.SHARE.format(
                risk.standardError() / risk.probability(), new MathContext(1));
  }
}
