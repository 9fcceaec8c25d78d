package dev.faultline.protocols.sharded.metrics;

import static dev.faultline.figures.MetricUnit.BYTES;
import static dev.faultline.figures.MetricUnit.COUNT;
import static dev.faultline.figures.MetricUnit.NANOSECONDS;
import static dev.faultline.figures.MetricUnit.RATIO;
import static dev.faultline.figures.MetricUnit.SHARE;

import dev.faultline.figures.Metric;
import dev.faultline.figures.MetricUnit;
import dev.faultline.figures.MetricValue;

/** The figures of a sharded store; its manual page defines them. */
@SuppressWarnings("ImmutableEnumChecker") // a unit is immutable
enum ShardedStoreMetric {
  MOVES("moves", "moves finished", COUNT),
  BYTES_MOVED("bytesMoved", "bytes moved", BYTES),
  SHARE_MOVED("shareMoved", "share of data moved", SHARE),
  MOVE_TIME("moveTime", "longest move", NANOSECONDS),
  REBALANCE_TIME("rebalanceTime", "time with moves running", NANOSECONDS),
  UNAVAILABLE_TIME("unavailableTime", "longest cutover", NANOSECONDS),
  P99_DURING_MOVES("p99DuringMoves", "p99 during moves", NANOSECONDS),
  P99_OUTSIDE_MOVES("p99OutsideMoves", "p99 outside moves", NANOSECONDS),
  SPLITS("splits", "splits", COUNT),
  MERGES("merges", "merges", COUNT),
  REDIRECTS("redirects", "redirects", COUNT),
  LOAD_SKEW("loadSkew", "load skew (max / mean)", RATIO),
  SHARDS_PER_QUERY("shardsPerQuery", "shards per query", RATIO),
  HEDGE_OVERHEAD("hedgeOverhead", "extra reads for hedging", SHARE),
  PARTIAL_ANSWERS("partialAnswers", "partial answers", SHARE);

  private final String key;
  private final String description;
  private final MetricUnit unit;

  ShardedStoreMetric(String key, String description, MetricUnit unit) {
    this.key = key;
    this.description = description;
    this.unit = unit;
  }

  Metric figure() {
    return new Metric(key, description, unit);
  }

  MetricValue exactly(Number amount) {
    return figure().exactly(amount);
  }

  /** Returns a lower bound if the amount was still growing when the load ended. */
  MetricValue soFar(Number amount, boolean isFinal) {
    return isFinal
        ? exactly(amount)
        : figure().atLeast(amount, "a move had not finished when the load ended");
  }

  MetricValue unmeasured(String reason) {
    return figure().unmeasured(reason);
  }

  MetricValue ratio(long numerator, long denominator, String reasonIfZero) {
    return figure().ratio(numerator, denominator, reasonIfZero);
  }
}
