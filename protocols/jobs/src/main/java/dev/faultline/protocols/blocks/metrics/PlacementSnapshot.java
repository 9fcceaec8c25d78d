package dev.faultline.protocols.blocks.metrics;

import dev.faultline.figures.Measurements;
import dev.faultline.figures.MetricUnit;
import dev.faultline.protocols.blocks.BlockCluster;
import dev.faultline.protocols.blocks.history.BlockHistory;
import dev.faultline.protocols.blocks.history.StoreHistory;
import java.math.MathContext;
import java.util.BitSet;
import java.util.List;
import java.util.stream.Stream;

/** Where all blocks are at one moment. Only its figures take time for the preloaded blocks. */
final class PlacementSnapshot {
  private final BlockCluster cluster;
  private final StoreHistory history;
  private final BitSet added = new BitSet();
  private final ReplicaSets sets;

  PlacementSnapshot(BlockCluster cluster, StoreHistory history) {
    this.cluster = cluster;
    this.history = history;
    this.sets = new ReplicaSets(cluster.dataNodes().size());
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
          Stream.of(BlockFigure.LOSS_PROBABILITY, BlockFigure.LOSS_SIZE, BlockFigure.COPYSETS)
              .map(figure -> figure.unmeasured("there were no blocks before the first failure"))
              .toList(),
          List.of(),
          List.of());
    }
    LossRisk risk = LossRisk.of(sets, failures);
    return new Measurements(
        List.of(
            BlockFigure.LOSS_PROBABILITY.exactly(risk.probability()),
            risk.probability() > 0
                ? BlockFigure.LOSS_SIZE.exactly(risk.bytesPerLoss())
                : BlockFigure.LOSS_SIZE.unmeasured("fewer nodes fail than a block has replicas"),
            BlockFigure.COPYSETS.exactly(sets.count())),
        List.of(),
        List.of(assumption(failures, risk)));
  }

  private String assumption(int failures, LossRisk risk) {
    String note =
        "The probability and size of a loss assume that "
            + failures
            + " of "
            + sets.nodeCount()
            + " data nodes, chosen at random, fail together.";
    return risk.standardError() <= 0.005 * risk.probability()
        ? note
        : note
            + " Their relative standard error is "
            + MetricUnit.SHARE.format(risk.standardError() / risk.probability(), new MathContext(1))
            + ".";
  }
}
