package dev.faultline.protocols.sharded.metrics;

import dev.faultline.diagnostic.Diagnostic;
import dev.faultline.figures.Measurements;
import dev.faultline.figures.Metric;
import dev.faultline.figures.MetricCollector;
import dev.faultline.figures.MetricUnit;
import dev.faultline.figures.MetricValue;
import dev.faultline.figures.Panel;
import dev.faultline.history.Latencies;
import dev.faultline.protocols.sharded.ShardFact.MembersChanged;
import dev.faultline.protocols.sharded.ShardFact.ScheduledChangeSkipped;
import dev.faultline.protocols.sharded.ShardFact.ShardSplit;
import dev.faultline.protocols.sharded.ShardFact.ShardsMerged;
import dev.faultline.protocols.sharded.ShardedDiagnostics;
import dev.faultline.protocols.sharded.config.ShardedConfig;
import dev.faultline.simulation.Tier;
import dev.faultline.trace.Fact;
import dev.faultline.values.NodeId;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * Measures changes of shards from the start, and requests after the warm-up. Both stop with the
 * load, because the recovery phase lifts the limits of the network.
 */
public final class ShardedStoreMetricCollector implements MetricCollector {
  private static final int WINDOWS = 40;

  private final ShardedConfig config;
  private final long storedBytes;
  private final long warmUpNanos;
  private final long durationNanos;
  private final long windowNanos;
  private final ShardMoveHistory moves = new ShardMoveHistory();
  private final RequestCounts requests = new RequestCounts();
  private final Set<Long> splits = new HashSet<>();
  private final Set<Long> merges = new HashSet<>();
  private final SortedSet<Integer> skipped = new TreeSet<>();
  private final Latencies duringMoves = Latencies.fine();
  private final Latencies outsideMoves = Latencies.fine();
  private final List<Latencies> windows =
      Stream.generate(Latencies::coarse).limit(WINDOWS).toList();
  private long failedDuringMoves;
  private long failedOutsideMoves;

  public ShardedStoreMetricCollector(
      ShardedConfig config, List<NodeId> servers, long warmUpNanos, long durationNanos) {
    this.config = config;
    this.storedBytes = config.table().preloadedBytes() * config.replicas();
    this.warmUpNanos = warmUpNanos;
    this.durationNanos = durationNanos;
    this.windowNanos = durationNanos / WINDOWS + 1;
    servers.forEach(requests::addServer);
  }

  @Override
  public List<Metric> metrics() {
    return Stream.of(ShardedStoreMetric.values()).map(ShardedStoreMetric::figure).toList();
  }

  @Override
  public void on(Fact fact, NodeId node, long time) {
    if (time >= durationNanos) {
      return;
    }
    switch (fact) {
      case ShardSplit split -> splits.add(split.change());
      case ScheduledChangeSkipped change -> skipped.add(change.number());
      case ShardsMerged merge -> merges.add(merge.change());
      case MembersChanged change ->
          Tier.SERVERS.among(change.members()).forEach(requests::addServer);
      default -> moves.on(fact, time);
    }
    if (time >= warmUpNanos) {
      requests.on(fact, node);
    }
  }

  /** An operation that timed out counts with the time that it waited, so that stalls show. */
  @Override
  public void onOperation(long scheduled, long ended, boolean succeeded) {
    windows.get((int) (scheduled / windowNanos)).add(ended - scheduled);
    if (scheduled >= warmUpNanos) {
      boolean isDuringMove = moves.overlaps(scheduled, ended);
      (isDuringMove ? duringMoves : outsideMoves).add(ended - scheduled);
      failedDuringMoves += isDuringMove && !succeeded ? 1 : 0;
      failedOutsideMoves += !isDuringMove && !succeeded ? 1 : 0;
    }
  }

  @Override
  public Measurements measure(long endOfRun) {
    long end = Math.min(endOfRun, durationNanos);
    List<MetricValue> values = new ArrayList<>(moves.values(storedBytes, end));
    values.add(
        p99(
            ShardedStoreMetric.P99_DURING_MOVES,
            duringMoves,
            failedDuringMoves,
            "no operation overlapped a move"));
    values.add(
        p99(
            ShardedStoreMetric.P99_OUTSIDE_MOVES,
            outsideMoves,
            failedOutsideMoves,
            "no operation ran outside moves"));
    values.add(ShardedStoreMetric.SPLITS.exactly(splits.size()));
    values.add(ShardedStoreMetric.MERGES.exactly(merges.size()));
    values.addAll(requests.values());
    List<Panel> panels = new ArrayList<>();
    moves.timeline(end).ifPresent(timeline -> panels.addAll(List.of(timeline, latencyOverTime())));
    panels.add(requests.bars());
    List<Diagnostic> found = new ArrayList<>();
    if (end == durationNanos) {
      moves.unfinished().ifPresent(found::add);
    }
    for (int number : skipped) {
      String change = "scheduled change " + (number + 1);
      found.add(
          ShardedDiagnostics.SKIPPED_CHANGE
              .of(
                  change
                      + ", in order of time, was skipped: it would change nothing, or names a removed server")
              .withSubject(change));
    }
    return new Measurements(values, panels)
        .withDiagnostics(found)
        .withInapplicable(
            Stream.of(ShardedStoreMetric.values())
                .filter(figure -> !applies(figure))
                .map(ShardedStoreMetric::figure)
                .toList());
  }

  /** Returns whether the run used the feature that a figure is about. */
  private boolean applies(ShardedStoreMetric figure) {
    return switch (figure) {
      case MOVES,
          BYTES_MOVED,
          SHARE_MOVED,
          MOVE_TIME,
          REBALANCE_TIME,
          UNAVAILABLE_TIME,
          P99_DURING_MOVES,
          P99_OUTSIDE_MOVES ->
          !moves.isEmpty();
      case SPLITS -> config.splitSize().isPresent() || !splits.isEmpty();
      case MERGES -> config.mergeSize().isPresent();
      case REDIRECTS -> !moves.isEmpty() || requests.hasRedirects();
      case LOAD_SKEW -> true;
      case SHARDS_PER_QUERY -> requests.hasQueries();
      case HEDGE_OVERHEAD -> config.hedging().isPresent();
      case PARTIAL_ANSWERS -> config.partialAfter().isPresent();
    };
  }

  private static MetricValue p99(
      ShardedStoreMetric figure, Latencies latencies, long failed, String reasonIfEmpty) {
    if (latencies.count() == 0) {
      return figure.unmeasured(reasonIfEmpty);
    }
    return failed * 100 > latencies.count()
        ? figure
            .figure()
            .atLeast(
                (double) latencies.percentile(99), "more than 1% of the operations did not succeed")
        : figure.figure().percentile(99, latencies.percentile(99), latencies.count());
  }

  private Panel latencyOverTime() {
    return new Panel.TimeSeries(
        "Latency around moves", MetricUnit.NANOSECONDS, List.of(line(50), line(99)));
  }

  private Panel.Line line(int percentile) {
    List<Panel.Point> points = new ArrayList<>();
    for (Latencies window : windows) {
      points.add(
          new Panel.Point(
              (double) windowNanos * points.size(),
              window.count() == 0 ? Double.NaN : (double) window.percentile(percentile)));
    }
    points.add(new Panel.Point((double) durationNanos, Double.NaN));
    return new Panel.Line("p" + percentile, points);
  }
}
