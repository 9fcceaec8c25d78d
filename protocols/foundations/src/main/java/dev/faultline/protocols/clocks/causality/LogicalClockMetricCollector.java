package dev.faultline.protocols.clocks.causality;

import dev.faultline.figures.Measurements;
import dev.faultline.figures.Metric;
import dev.faultline.figures.MetricCollector;
import dev.faultline.figures.MetricUnit;
import dev.faultline.figures.MetricValue;
import dev.faultline.figures.Panel;
import dev.faultline.protocols.clocks.ClockFact;
import dev.faultline.trace.Fact;
import dev.faultline.values.NodeId;
import java.util.ArrayList;
import java.util.DoubleSummaryStatistics;
import java.util.List;
import java.util.function.ToDoubleFunction;
import java.util.stream.Stream;

/** Measures how the clocks order the events between the warm-up and the end of the load. */
public final class LogicalClockMetricCollector implements MetricCollector {
  private static final Metric EVENTS = count("stampedEvents", "events stamped");
  private static final Metric INVERTED_MESSAGES =
      share("invertedMessages", "wall clock: messages received before sent");
  private static final Metric WALL_INVERSIONS =
      count("wallInversions", "wall clock: causal pairs inverted");
  private static final Metric WALL_TIES = count("wallTies", "wall clock: causal pairs tied");
  private static final Metric CONCURRENT = count("concurrentPairs", "concurrent pairs");
  private static final Metric WALL_ORDERED =
      share("orderedByWall", "wall clock: concurrent pairs ordered");
  private static final Metric LAMPORT_ORDERED =
      share("orderedByLamport", "Lamport clock: concurrent pairs ordered");
  private static final Metric HYBRID_ORDERED =
      share("orderedByHybrid", "hybrid clock: concurrent pairs ordered");
  private static final Metric LEAD =
      new Metric(
          "maxHybridLead", "hybrid clock: largest lead over wall clock", MetricUnit.NANOSECONDS);
  private static final Metric COUNTER = count("maxHybridCounter", "hybrid clock: largest counter");
  private static final Metric REJECTED =
      count("rejectedMessages", "messages rejected by maxOffset");

  private static final int CHART_INTERVALS = 60;

  private final CausalHistory history;
  private final int servers;
  private final boolean hasMaxOffset;
  private final long from;
  private final long until;
  private long rejected;

  public LogicalClockMetricCollector(
      List<NodeId> servers, boolean hasMaxOffset, long from, long until) {
    this.history = new CausalHistory(servers, CausalHistory.MAX_EVENTS);
    this.servers = servers.size();
    this.hasMaxOffset = hasMaxOffset;
    this.from = from;
    this.until = until;
  }

  private static Metric count(String key, String description) {
    return new Metric(key, description, MetricUnit.COUNT);
  }

  private static Metric share(String key, String description) {
    return new Metric(key, description, MetricUnit.SHARE);
  }

  @Override
  public List<Metric> metrics() {
    return List.of(
        EVENTS,
        CONCURRENT,
        INVERTED_MESSAGES,
        WALL_INVERSIONS,
        WALL_TIES,
        WALL_ORDERED,
        LAMPORT_ORDERED,
        HYBRID_ORDERED,
        LEAD,
        COUNTER,
        REJECTED);
  }

  @Override
  public void on(Fact fact, NodeId node, long time) {
    history.on(fact, node, time);
    if (fact instanceof ClockFact.Rejected && isMeasured(time)) {
      rejected++;
    }
  }

  private boolean isMeasured(long time) {
    return time >= from && time < until;
  }

  @Override
  public Measurements measure(long end) {
    List<CausalEvent> events =
        history.events().filter(event -> isMeasured(event.sighting.time())).toList();
    List<Metric> inapplicable = hasMaxOffset ? List.of() : List.of(REJECTED);
    if (events.isEmpty() || history.whyIncomplete().isPresent()) {
      String reason = history.whyIncomplete().orElse("no event was stamped");
      return new Measurements(
              metrics().stream().map(figure -> figure.unmeasured(reason)).toList(), List.of())
          .withInapplicable(inapplicable);
    }
    List<CausalEvent> receipts = events.stream().filter(event -> event.send != null).toList();
    List<Panel> panels =
        List.of(
            chart(INVERTED_MESSAGES, receipts, event -> isInverted(event) ? 1 : 0, end),
            chart(LEAD, events, LogicalClockMetricCollector::leadNanos, end),
            chart(COUNTER, events, LogicalClockMetricCollector::counter, end));
    return new Measurements(values(events, receipts), panels).withInapplicable(inapplicable);
  }

  private List<MetricValue> values(List<CausalEvent> events, List<CausalEvent> receipts) {
    EventPairOrderCounts wall = EventPairOrderCounts.of(events, servers, ScalarClock.WALL);
    long inverted = receipts.stream().filter(LogicalClockMetricCollector::isInverted).count();
    return List.of(
        EVENTS.exactly(events.size()),
        CONCURRENT.exactly(wall.concurrent()),
        INVERTED_MESSAGES.ratio(inverted, receipts.size(), "no message was received"),
        WALL_INVERSIONS.exactly(wall.inverted()),
        WALL_TIES.exactly(wall.tied()),
        ordered(WALL_ORDERED, wall),
        ordered(LAMPORT_ORDERED, EventPairOrderCounts.of(events, servers, ScalarClock.LAMPORT)),
        ordered(HYBRID_ORDERED, EventPairOrderCounts.of(events, servers, ScalarClock.HYBRID)),
        LEAD.exactly(
            events.stream()
                .mapToDouble(LogicalClockMetricCollector::leadNanos)
                .max()
                .orElseThrow()),
        COUNTER.exactly(
            events.stream().mapToDouble(LogicalClockMetricCollector::counter).max().orElseThrow()),
        REJECTED.exactly(rejected));
  }

  private static MetricValue ordered(Metric figure, EventPairOrderCounts pairs) {
    return figure.ratio(pairs.concurrentOrdered(), pairs.concurrent(), "no events were concurrent");
  }

  private static boolean isInverted(CausalEvent event) {
    return event.send != null && ScalarClock.WALL.compare(event, event.send) < 0;
  }

  private static double leadNanos(CausalEvent event) {
    return 1e3 * (double) (event.timestamps.hybrid().micros() - event.timestamps.wallMicros());
  }

  private static double counter(CausalEvent event) {
    return (double) event.timestamps.hybrid().counter();
  }

  /** Charts a figure over time: each interval's mean for a share, and otherwise its maximum. */
  private Panel chart(
      Metric figure, List<CausalEvent> events, ToDoubleFunction<CausalEvent> value, long end) {
    long width = Math.ceilDiv(Math.min(until, end + 1) - from, CHART_INTERVALS);
    // One more, which stays empty and so ends the line.
    List<DoubleSummaryStatistics> intervals =
        Stream.generate(DoubleSummaryStatistics::new).limit(CHART_INTERVALS + 1).toList();
    for (CausalEvent event : events) {
      intervals
          .get((int) ((event.sighting.time() - from) / width))
          .accept(value.applyAsDouble(event));
    }
    List<Panel.Point> points = new ArrayList<>();
    for (DoubleSummaryStatistics interval : intervals) {
      double y = figure.unit() == MetricUnit.SHARE ? interval.getAverage() : interval.getMax();
      points.add(
          new Panel.Point(
              (double) (from + points.size() * width), interval.getCount() == 0 ? Double.NaN : y));
    }
    return new Panel.TimeSeries(
        figure.description(), figure.unit(), List.of(new Panel.Line("all servers", points)));
  }
}
