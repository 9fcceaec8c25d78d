package dev.faultline.cli;

import dev.faultline.figures.Measurements;
import dev.faultline.figures.Metric;
import dev.faultline.figures.MetricCollector;
import dev.faultline.figures.MetricSubject;
import dev.faultline.figures.MetricUnit;
import dev.faultline.figures.MetricValue;
import dev.faultline.figures.Panel;
import dev.faultline.figures.Panel.Point;
import dev.faultline.history.Operation;
import dev.faultline.metrics.HistoryMetricCollector;
import dev.faultline.protocols.BuiltInCollector;
import dev.faultline.simulation.Deployment;
import dev.faultline.simulation.Protocol;
import dev.faultline.testkit.ProbeProtocol;
import dev.faultline.trace.Crashed;
import dev.faultline.trace.Fact;
import dev.faultline.values.About;
import dev.faultline.values.NodeId;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.function.IntFunction;
import java.util.stream.IntStream;

/** The probe with a meter: each crash moves some data. */
public final class FiguresProtocol implements Protocol<FiguresProtocol.Config> {
  /** Before the name of the broken method, makes the collector count as one of Faultline's. */
  static final String BUILT_IN = "built-in-";

  private final ProbeProtocol probe = new ProbeProtocol();

  public record Config(
      @About("The kilobytes that a crash moves, and the size of the panels; 0 for no meter.")
          int size,
      @About("Whether to count the crashes of each node instead.") boolean byNode,
      @About("The method of the collector that throws, if any.") String broken) {}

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
    return new Config(2, false, "");
  }

  @Override
  public List<String> services() {
    return probe.services();
  }

  @Override
  public Deployment<?> deploy(Config config, List<NodeId> nodes, Optional<String> flaw) {
    return new Measuring<>(
        probe.deploy(probe.defaults(), nodes, flaw),
        config.size(),
        config.byNode(),
        config.broken());
  }

  private record Measuring<M>(Deployment<M> probe, int size, boolean byNode, String broken)
      implements ProbeWrapper<M>, MetricCollector.Provider {
    @Override
    public List<MetricCollector> collectors(long warmUpNanos, long durationNanos) {
      if (broken.startsWith(BUILT_IN)) {
        return List.of(new BuiltInCollector(new Broken(broken.substring(BUILT_IN.length()))));
      }
      if (!broken.isEmpty()) {
        return broken.equals("metrics")
            ? List.of(new MoveMeter(size), new MoveMeter(size))
            : List.of(new Broken(broken));
      }
      if (byNode) {
        return List.of(new CrashCounter());
      }
      return size == 0 ? List.of() : List.of(new MoveMeter(size));
    }
  }

  private record Broken(String method) implements HistoryMetricCollector {
    @Override
    public List<Metric> metrics() {
      return new MoveMeter(1).metrics();
    }

    @Override
    public void on(Fact fact, NodeId node, long time) {
      if (method.equals("on")) {
        throw new IllegalStateException("a bug in on");
      }
    }

    @Override
    public void onOperation(long scheduled, long ended, boolean succeeded) {
      if (method.equals("onOperation")) {
        throw new IllegalStateException("a bug in onOperation");
      }
    }

    @Override
    public void onHistory(List<Operation> history) {
      if (method.equals("onHistory")) {
        throw new IllegalStateException("a bug in onHistory");
      }
    }

    @Override
    public Measurements measure(long end) {
      if (method.equals("measure")) {
        throw new IllegalStateException("a bug in measure");
      }
      return new MoveMeter(1).measure(end);
    }
  }

  private static final class CrashCounter implements MetricCollector {
    private static final Metric CRASHES = new Metric("crashes", "crashes", MetricUnit.COUNT);
    private static final Metric HOPS = new Metric("hops", "hops", MetricUnit.COUNT);

    private final List<String> crashed = new ArrayList<>();

    @Override
    public List<Metric> metrics() {
      return measure(0).values().stream().map(MetricValue::metric).toList();
    }

    @Override
    public void on(Fact fact, NodeId node, long time) {
      if (fact instanceof Crashed) {
        crashed.add(node.name());
      }
    }

    @Override
    public Measurements measure(long end) {
      MetricValue first = crashesOf("n1");
      return new Measurements(
              List.of(
                  first,
                  crashesOf("n2"),
                  HOPS.about(MetricSubject.of("link", "c1", "n1")).exactly(1)),
              List.of(),
              List.of())
          .withProblems(
              first.metric().problemIfAny(crashed.size(), "node", "stopped").stream().toList());
    }

    private MetricValue crashesOf(String node) {
      return CRASHES
          .about(MetricSubject.of("node", node))
          .exactly(Collections.frequency(crashed, node));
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
    public List<Metric> metrics() {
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
              MOVED.exactly(1000.0 * size * crashes),
              size > 1 ? TIME.atLeast(2e9, "a move is unfinished") : TIME.exactly(1e9),
              size > 2 ? SKEW.exactly(1.5) : SKEW.unmeasured("too few shards"),
              SEEN.exactly(operations),
              WRITES.exactly(writes)),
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
