package dev.faultline.cli;

import dev.faultline.figures.Measurements;
import dev.faultline.figures.Metric;
import dev.faultline.figures.MetricCollector;
import dev.faultline.figures.MetricUnit;
import dev.faultline.figures.MetricValue;
import dev.faultline.figures.Panel;
import dev.faultline.figures.Panel.Point;
import dev.faultline.simulation.Deployment;
import dev.faultline.simulation.Protocol;
import dev.faultline.testkit.ProbeProtocol;
import dev.faultline.trace.Crashed;
import dev.faultline.trace.Fact;
import dev.faultline.values.About;
import dev.faultline.values.NodeId;
import java.util.List;
import java.util.Optional;
import java.util.function.IntFunction;
import java.util.stream.IntStream;

/** The probe with a meter: each crash moves some data. */
public final class FiguresProtocol implements Protocol<FiguresProtocol.Config> {
  private final ProbeProtocol probe = new ProbeProtocol();

  public record Config(
      @About("The kilobytes that a crash moves, and the size of the panels; 0 for no meter.")
          int size) {}

  @Override
  public String name() {
    return "measuring";
  }

  @Override
  public String about() {
    return "For tests of a system's own figures.";
  }

  @Override
  public Config defaults() {
    return new Config(2);
  }

  @Override
  public List<String> services() {
    return probe.services();
  }

  @Override
  public Deployment<?> deploy(Config config, List<NodeId> nodes, Optional<String> flaw) {
    return new Measuring<>(probe.deploy(probe.defaults(), nodes, flaw), config.size());
  }

  private record Measuring<M>(Deployment<M> probe, int size)
      implements ProbeWrapper<M>, MetricCollector.Provider {
    @Override
    public List<MetricCollector> meters(long warmUpNanos, long durationNanos) {
      return size == 0 ? List.of() : List.of(new MoveMeter(size));
    }
  }

  private static final class MoveMeter implements MetricCollector {
    private static final Metric MOVED = new Metric("bytesMoved", "bytes moved", MetricUnit.BYTES);
    private static final Metric TIME = new Metric("moveTime", "move time", MetricUnit.NANOSECONDS);
    private static final Metric SKEW = new Metric("skew", "load skew", MetricUnit.RATIO);
    private static final Metric SEEN = new Metric("seen", "operations seen", MetricUnit.COUNT);
    private static final Metric WRITES = new Metric("writes", "writes", MetricUnit.COUNT);

    private final int size;
    private int crashes;
    private int writes;
    private int operations;

    MoveMeter(int size) {
      this.size = size;
    }

    @Override
    public List<Metric> figures() {
      return List.of(MOVED, TIME, SKEW, SEEN, WRITES);
    }

    @Override
    public void on(Fact fact, NodeId node, long time) {
      crashes += fact instanceof Crashed ? 1 : 0;
      writes += fact instanceof ProbeProtocol.Wrote ? 1 : 0;
    }

    @Override
    public void onOperation(long scheduled, long ended, boolean succeeded) {
      operations++;
    }

    @Override
    public Measurements measure(long end) {
      return new Measurements(
          List.of(
              new MetricValue.Exact(MOVED, 1000.0 * size * crashes),
              size > 1
                  ? new MetricValue.AtLeast(TIME, 2e9, "a move is unfinished")
                  : new MetricValue.Exact(TIME, 1e9),
              size > 2
                  ? new MetricValue.Exact(SKEW, 1.5)
                  : new MetricValue.Unmeasured(SKEW, "too few shards"),
              new MetricValue.Exact(SEEN, operations),
              new MetricValue.Exact(WRITES, writes)),
          panels(end),
          List.of("a crash moves <data>"));
    }

    private List<Panel> panels(long end) {
      long step = end / (10L * size);
      return List.of(
          new Panel.TimeSeries(
              "copy rate",
              MetricUnit.BYTES_PER_SECOND,
              listOf(
                  size,
                  line ->
                      new Panel.Line(
                          "n" + line,
                          listOf(
                              30,
                              i ->
                                  new Point(
                                      i * 1e8,
                                      i == 20 ? Double.NaN : 1e5 * (i % 7 + line + size)))))),
          new Panel.Timeline(
              "moves",
              listOf(
                  10 * size,
                  i ->
                      new Panel.Interval(
                          "shard " + i / 2,
                          i % 2 == 0 ? "copy" : "fence",
                          i * step,
                          (i + 1) * step))),
          new Panel.Bars(
              "requests <by> node",
              MetricUnit.COUNT,
              listOf(size, i -> new Panel.Bar("n" + i, 100 + i * i % 71))),
          new Panel.Curve(
              "fresh reads",
              "time since the write",
              MetricUnit.NANOSECONDS,
              MetricUnit.SHARE,
              listOf(
                  14,
                  i ->
                      new Point(
                          i == 0 ? 0 : 1e4 * (1 << i), 1 - 0.6 / size / (1 + (1 << i) / 8.0)))),
          new Panel.Bars("nothing", MetricUnit.COUNT, List.of()));
    }

    private static <T> List<T> listOf(int count, IntFunction<T> item) {
      return IntStream.range(0, count).mapToObj(item).toList();
    }
  }
}
