package dev.faultline.metrics;

import dev.faultline.callgraph.Alert;
import dev.faultline.callgraph.AlertChange;
import dev.faultline.callgraph.CallAttempt;
import dev.faultline.callgraph.CallGraph;
import dev.faultline.callgraph.CallGraphFigures;
import dev.faultline.callgraph.CallGraphFigures.EdgeFigures;
import dev.faultline.callgraph.CallGraphFigures.Replicas;
import dev.faultline.callgraph.CallGraphFigures.ServiceFigures;
import dev.faultline.callgraph.ClusterEvent;
import dev.faultline.callgraph.ClusterLogCollector;
import dev.faultline.callgraph.Telemetry;
import dev.faultline.callgraph.TraceCollector;
import dev.faultline.values.NodeId;
import dev.faultline.work.CpuMeter;
import dev.faultline.work.Period;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.IntSummaryStatistics;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** Computes the {@link CallGraphFigures} of a run from the facts that its services report. */
public final class CallGraphMeter {

  private final CallGraph graph;
  private final Period period;
  private final boolean isMonitored;
  private final List<CallCounter> edges;
  private final List<List<Replicas>> replicas;
  private final long[] restarts;

  /** When each edge last had an attempt or the end of a call; -1 if never. */
  private final long[] lastCalls;

  private final TraceCollector traces = new TraceCollector();
  private final ClusterLogCollector cluster = new ClusterLogCollector();
  private final List<Alert> alerts = new ArrayList<>();

  /** The position in {@link #alerts} of each alert that is firing. */
  private final Map<String, Integer> firing = new TreeMap<>();

  private @Nullable NodeId monitor;

  public CallGraphMeter(CallGraph graph, boolean isMonitored, Period period) {
    this.graph = graph;
    this.isMonitored = isMonitored;
    this.period = period;
    this.edges = graph.edges().stream().map(edge -> new CallCounter(period)).toList();
    this.replicas =
        graph.services().stream().<List<Replicas>>map(name -> new ArrayList<>()).toList();
    this.restarts = new long[graph.services().size()];
    this.lastCalls = new long[edges.size()];
    Arrays.fill(lastCalls, -1);
  }

  public void on(CallAttempt attempt, long now) {
    lastCalls[attempt.edge()] = now;
  }

  /** Returns the latest time at which a call to a service was seen in progress; -1 if never. */
  public long lastCall(NodeId service) {
    return IntStream.range(0, lastCalls.length)
        .filter(edge -> graph.edges().get(edge).to().equals(service.name()))
        .mapToLong(edge -> lastCalls[edge])
        .max()
        .orElse(-1);
  }

  /** Returns whether any edge leads to a service. */
  public boolean hasCaller(NodeId service) {
    return graph.edges().stream().anyMatch(edge -> edge.to().equals(service.name()));
  }

  public void on(Telemetry fact, NodeId node, long now) {
    switch (fact) {
      case Telemetry.CallEnded call -> {
        edges.get(call.edge()).add(call, now);
        lastCalls[call.edge()] = now;
      }
      case Telemetry.SpanStarted span -> {
        if (span.parent() != 0 || period.contains(now)) {
          traces.started(span, node, now);
        }
      }
      case Telemetry.SpanEnded span -> traces.ended(span, now);
      case Telemetry.Restarted(int service, Optional<String> failedProbe) -> {
        String cause = failedProbe.map(kind -> " after a failed " + kind + " probe").orElse("");
        restarts[service] += period.contains(now) ? 1 : 0;
        cluster.add(
            ClusterEvent.Kind.RESTART,
            "a container of " + graph.services().get(service) + " restarts" + cause,
            now);
      }
      case Telemetry.Logged logged -> cluster.add(logged.kind(), logged.text(), now);
      case Telemetry.CommandProgressed progress -> cluster.add(progress, now);
      case Telemetry.PodPlaced placed -> cluster.add(placed, now);
      case Telemetry.ReplicasChanged(int service, int desired, int ready) -> {
        if (now < period.until()) {
          addChange(replicas.get(service), new Replicas(now, desired, ready));
        }
      }
    }
  }

  /** Keeps only the last of the changes at one instant. */
  private static void addChange(List<Replicas> changes, Replicas next) {
    if (!changes.isEmpty() && changes.getLast().time() == next.time()) {
      changes.removeLast();
    }
    changes.add(next);
  }

  /** Ends the firing alerts if their monitor has stopped; its next process starts without any. */
  public void stopped(NodeId node, long now) {
    if (node.equals(monitor)) {
      firing.values().forEach(position -> alerts.set(position, endedBy(alerts.get(position), now)));
      firing.clear();
    }
  }

  public void on(AlertChange change, NodeId node, long now) {
    monitor = node;
    if (now >= period.until()) {
      return;
    }
    if (change.isFiring()) {
      if (firing.putIfAbsent(change.alert(), alerts.size()) == null) {
        alerts.add(
            new Alert(change.alert(), change.pages(), now, period.until(), change.lagNanos()));
      }
    } else if (firing.containsKey(change.alert())) {
      int position = firing.remove(change.alert());
      alerts.set(position, endedBy(alerts.get(position), now));
    }
  }

  private static Alert endedBy(Alert alert, long time) {
    return new Alert(
        alert.name(), alert.pages(), alert.from(), Math.min(alert.to(), time), alert.lagNanos());
  }

  /**
   * Returns the figures of a run that ended at {@code end}, given the CPU meter of each service.
   */
  public CallGraphFigures figures(long end, Function<String, CpuMeter> cpu) {
    Map<String, CallCounter> incoming = new HashMap<>();
    List<EdgeFigures> ofEdges = new ArrayList<>();
    for (int i = 0; i < edges.size(); i++) {
      CallGraph.Edge edge = graph.edges().get(i);
      ofEdges.add(new EdgeFigures(edge, edges.get(i).stats(end)));
      incoming.computeIfAbsent(edge.to(), name -> new CallCounter(period)).addAll(edges.get(i));
    }
    List<ServiceFigures> ofServices = new ArrayList<>();
    for (int i = 0; i < restarts.length; i++) {
      String name = graph.services().get(i);
      IntSummaryStatistics ready = readyInPeriod(replicas.get(i));
      ofServices.add(
          new ServiceFigures(
              name,
              incoming.computeIfAbsent(name, uncalled -> new CallCounter(period)).stats(end),
              replicas.get(i),
              ready.getCount() == 0 ? 0 : ready.getMin(),
              ready.getCount() == 0 ? 0 : ready.getMax(),
              restarts[i],
              cpu.apply(name).meanCores(end),
              cpu.apply(name).throttledShare()));
    }
    List<Alert> fired = alerts.stream().map(alert -> endedBy(alert, end)).toList();
    return new CallGraphFigures(
        ofServices,
        ofEdges,
        period.window(),
        traces.traces(),
        isMonitored ? Optional.of(fired) : Optional.empty(),
        cluster.log());
  }

  private IntSummaryStatistics readyInPeriod(List<Replicas> changes) {
    return IntStream.range(0, changes.size())
        .filter(i -> i + 1 == changes.size() || changes.get(i + 1).time() > period.from())
        .map(i -> changes.get(i).ready())
        .summaryStatistics();
  }
}
