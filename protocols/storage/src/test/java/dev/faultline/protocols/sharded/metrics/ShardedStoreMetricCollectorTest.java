package dev.faultline.protocols.sharded.metrics;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.protocols.sharded.ShardFact.MoveFinished;
import dev.faultline.protocols.sharded.ShardFact.MoveStarted;
import dev.faultline.protocols.sharded.ShardFact.RequestServed;
import dev.faultline.protocols.sharded.ShardFact.ShardActivated;
import dev.faultline.protocols.sharded.ShardFact.ShardFenced;
import dev.faultline.protocols.sharded.config.ShardedConfig;
import dev.faultline.protocols.sharded.placement.Interval;
import dev.faultline.protocols.sharded.placement.Shard;
import dev.faultline.simulation.Tier;
import dev.faultline.trace.Fact;
import dev.faultline.values.NodeId;
import java.util.List;
import org.junit.jupiter.api.Test;

class ShardedStoreMetricCollectorTest {
  private static final List<NodeId> SERVERS = Tier.SERVERS.numbered(4);
  private static final Shard SHARD = new Shard(1, 1, 0, Interval.ALL, SERVERS);

  private final ShardedStoreMetricCollector meter =
      new ShardedStoreMetricCollector(ShardedConfig.DEFAULT, SERVERS, 10, 1_000);

  /** Reports a step as two replicas do. */
  private void commit(long time, Fact step) {
    meter.on(step, SERVERS.getFirst(), time);
    meter.on(step, SERVERS.getLast(), time + 3);
  }

  @Test
  void overlappingMovesCountOnceInTheRebalanceTime() {
    commit(100, new MoveStarted(1, SHARD, SERVERS));
    commit(150, new MoveStarted(2, SHARD, SERVERS));
    commit(200, new ShardFenced(1, SHARD));
    commit(220, new ShardActivated(1, SHARD));
    commit(260, new MoveFinished(1, false));
    commit(300, new MoveFinished(2, true));
    meter.onOperation(90, 140, true);
    meter.onOperation(301, 308, true);
    assertThat(meter.measure(2_000).values())
        .contains(
            ShardedStoreMetric.MOVES.exactly(1),
            ShardedStoreMetric.MOVE_TIME.exactly(160),
            ShardedStoreMetric.REBALANCE_TIME.exactly(200),
            ShardedStoreMetric.UNAVAILABLE_TIME.exactly(20),
            ShardedStoreMetric.P99_DURING_MOVES.figure().percentile(99, 50, 1),
            ShardedStoreMetric.P99_OUTSIDE_MOVES.figure().percentile(99, 7, 1));
  }

  @Test
  void anUnfinishedMoveGivesLowerBounds() {
    commit(100, new MoveStarted(1, SHARD, SERVERS));
    commit(200, new ShardFenced(1, SHARD));
    assertThat(meter.measure(2_000).values())
        .contains(
            ShardedStoreMetric.MOVE_TIME.soFar(900, false),
            ShardedStoreMetric.UNAVAILABLE_TIME.soFar(800, false));
  }

  @Test
  void skewCountsIdleServersAndOnlyTheMeasuredPeriod() {
    meter.on(new RequestServed(1), SERVERS.get(0), 5);
    meter.on(new RequestServed(1), SERVERS.get(1), 500);
    meter.on(new RequestServed(1), SERVERS.get(2), 1_500);
    assertThat(meter.measure(2_000).values()).contains(ShardedStoreMetric.LOAD_SKEW.exactly(4));
  }

  @Test
  void aRunThatIsTooShortSaysSo() {
    commit(100, new MoveStarted(1, SHARD, SERVERS));
    meter.onOperation(90, 140, true);
    commit(1_100, new ShardFenced(1, SHARD));
    assertThat(meter.measure(2_000).values())
        .contains(
            ShardedStoreMetric.UNAVAILABLE_TIME.unmeasured("no shard move reached that phase"));
    assertThat(String.join(" ", meter.measure(2_000).notes()))
        .contains("1 of 1 started moves unfinished", "raise duration");
  }

  @Test
  void summariesShowTheFiguresOfMovesOnlyIfOneStarted() {
    assertThat(meter.measure(2_000).withoutInapplicable().values())
        .map(value -> value.metric().key())
        .containsExactly("loadSkew");
    commit(100, new MoveStarted(1, SHARD, SERVERS));
    assertThat(meter.measure(2_000).withoutInapplicable().values())
        .map(value -> value.metric().key())
        .contains("moves", "moveTime", "redirects")
        .doesNotContain("splits");
  }

  @Test
  void aRunThatStoppedEarlyIsNotAdvisedToRunLonger() {
    commit(100, new MoveStarted(1, SHARD, SERVERS));
    assertThat(meter.measure(200).notes()).noneMatch(note -> note.contains("raise duration"));
    assertThat(meter.measure(2_000).notes()).anyMatch(note -> note.contains("raise duration"));
  }
}
