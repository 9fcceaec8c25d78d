package dev.faultline.protocols.mqtt.system;

import dev.faultline.figures.Measurements;
import dev.faultline.figures.Metric;
import dev.faultline.figures.MetricCollector;
import dev.faultline.figures.MetricUnit;
import dev.faultline.figures.Panel;
import dev.faultline.protocols.mqtt.MqttFact.Closed;
import dev.faultline.protocols.mqtt.MqttFact.Connected;
import dev.faultline.protocols.mqtt.MqttFact.Connecting;
import dev.faultline.trace.Crashed;
import dev.faultline.trace.Fact;
import dev.faultline.values.NodeId;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** How often connections broke during the load, and how long their clients took to reconnect. */
final class ConnectionMetricCollector implements MetricCollector {
  private static final Metric BROKEN =
      new Metric("connectionsBroken", "connections broken", MetricUnit.COUNT);
  private static final Metric ATTEMPTS =
      new Metric("connectAttempts", "attempts to connect", MetricUnit.COUNT);
  private static final Metric RECONNECT =
      new Metric("longestReconnect", "longest time to reconnect", MetricUnit.NANOSECONDS);
  private static final int CHART_POINTS = 1000;

  private final NodeId broker;
  private final long from;
  private final long to;
  private final Set<NodeId> connected = new LinkedHashSet<>();

  /** For each disconnected client, when the first end of its last connection closed or crashed. */
  private final Map<NodeId, Long> brokenAt = new LinkedHashMap<>();

  private final MaxWaitTracker reconnect;
  private final List<Panel.Point> points = new ArrayList<>(List.of(new Panel.Point(0, 0)));
  private long broken;
  private long attempts;

  ConnectionMetricCollector(NodeId broker, long from, long to) {
    this.broker = broker;
    this.from = from;
    this.to = to;
    this.reconnect = new MaxWaitTracker(to);
  }

  @Override
  public List<Metric> metrics() {
    return List.of(BROKEN, ATTEMPTS, RECONNECT);
  }

  @Override
  public void on(Fact fact, NodeId node, long time) {
    if (time >= to) {
      return;
    }
    switch (fact) {
      case Connecting connecting -> attempts += time >= from ? 1 : 0;
      case Connected opened when opened.peer().equals(broker) -> connect(node, time);
      case Closed closed -> disconnect(node.equals(broker) ? closed.peer() : node, time);
      case Crashed() when node.equals(broker) ->
          List.copyOf(connected).forEach(client -> disconnect(client, time));
      case Crashed() -> disconnect(node, time);
      default -> {}
    }
  }

  private void connect(NodeId client, long time) {
    connected.add(client);
    Long since = brokenAt.remove(client);
    if (since != null && time >= from) {
      reconnect.add(since, time);
    }
    plot(time);
  }

  private void disconnect(NodeId client, long time) {
    if (connected.remove(client)) {
      broken += time >= from ? 1 : 0;
      brokenAt.put(client, time);
      plot(time);
    }
  }

  /** Changes that the chart could not tell apart share one point. */
  private void plot(long time) {
    boolean isClose = (double) time - points.getLast().x() < (double) to / CHART_POINTS;
    points.add(
        new Panel.Point(isClose ? points.removeLast().x() : (double) time, connected.size()));
  }

  @Override
  public Measurements measure(long end) {
    brokenAt.values().forEach(since -> reconnect.addUnfinished(since, end));
    List<Panel.Point> line = new ArrayList<>(points);
    line.add(new Panel.Point((double) Math.min(end, to), Double.NaN));
    return new Measurements(
        List.of(
            BROKEN.exactly(broken),
            ATTEMPTS.exactly(attempts),
            reconnect.as(RECONNECT, "no connection broke")),
        List.of(
            new Panel.TimeSeries(
                "Connected clients",
                MetricUnit.COUNT,
                List.of(new Panel.Line("devices and subscribers", line)))));
  }
}
