package dev.faultline.protocols.services.metrics;

import dev.faultline.fault.ContainerGroupReachability;
import dev.faultline.figures.FormattedMetricTable;
import dev.faultline.figures.Measurements;
import dev.faultline.figures.Metric;
import dev.faultline.figures.MetricCollector;
import dev.faultline.figures.MetricReportSection;
import dev.faultline.metrics.Windows;
import dev.faultline.protocols.services.BadShareEvaluated;
import dev.faultline.protocols.services.BurnRateEvaluated;
import dev.faultline.protocols.services.ServicesFact.AlertFired;
import dev.faultline.protocols.services.ServicesFact.AlertResolved;
import dev.faultline.protocols.services.TrafficFact.AttemptSent;
import dev.faultline.protocols.services.callgraph.Alert;
import dev.faultline.protocols.services.callgraph.CallGraph;
import dev.faultline.protocols.services.callgraph.CallGraphFigures;
import dev.faultline.protocols.services.callgraph.CallGraphFigures.EdgeFigures;
import dev.faultline.protocols.services.callgraph.CallGraphFigures.Replicas;
import dev.faultline.protocols.services.callgraph.CallGraphFigures.ServiceFigures;
import dev.faultline.protocols.services.callgraph.ClusterEvent;
import dev.faultline.protocols.services.callgraph.Telemetry;
import dev.faultline.protocols.services.control.CommandFact;
import dev.faultline.trace.Crashed;
import dev.faultline.trace.Fact;
import dev.faultline.values.NodeId;
import dev.faultline.work.CpuUsage;
import dev.faultline.work.Period;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.IntSummaryStatistics;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** Computes the {@link CallGraphFigures} of a run from the facts that its services report. */
public final class CallGraphCollector implements MetricCollector, ContainerGroupReachability {

  private final CallGraph graph;
  private final List<Metric> metrics;
  private final Period period;
  private final boolean isMonitored;
  private final List<CallEdgeStats> edges;
  private final List<List<Replicas>> replicas;
  private final long[] restarts;

  /** When each edge last had an attempt or the end of a call; -1 if never. */
  private final long[] lastCalls;

  /** By service; never iterated. */
  private final Map<String, CpuUsage> cpu = new HashMap<>();

  private final TraceCollector traces = new TraceCollector();
  private final KubernetesEventCollector cluster = new KubernetesEventCollector();
  private final List<Alert> alerts = new ArrayList<>();

  /** The position in {@link #alerts} of each alert that is firing. */
  private final Map<String, Integer> firing = new TreeMap<>();

  private @Nullable NodeId monitor;

  /** The evaluation in which a burn-rate alert came nearest to paging. */
  private @Nullable BurnRateEvaluated peakBurnRate;

  /** The same for the burn-rate alerts without a {@code burnRate}. */
  private @Nullable BadShareEvaluated peakBadShare;

  private record Format(CallGraphFigures figures, boolean endedInWarmUp)
      implements MetricReportSection.Format {
    @Override
    public List<FormattedMetricTable> tables() {
      return endedInWarmUp ? List.of() : CallGraphTables.of(figures);
    }

    @Override
    public Map<String, Object> json() {
      return CallGraphJson.of(figures);
    }
  }

  public CallGraphCollector(
      CallGraph graph, boolean isMonitored, long warmUpNanos, long durationNanos) {
    this.graph = graph;
    this.metrics = CallGraphMetrics.of(graph);
    this.isMonitored = isMonitored;
    this.period = new Period(warmUpNanos, durationNanos, Windows.of(durationNanos).length());
    this.edges = graph.edges().stream().map(edge -> new CallEdgeStats(period)).toList();
    this.replicas =
        graph.services().stream().<List<Replicas>>map(name -> new ArrayList<>()).toList();
    this.restarts = new long[graph.services().size()];
    this.lastCalls = new long[edges.size()];
    Arrays.fill(lastCalls, -1);
  }

  @Override
  public List<Metric> metrics() {
    return metrics;
  }

  @Override
  public void on(Fact fact, NodeId node, long now) {
    if (fact instanceof AttemptSent attempt) {
      lastCalls[attempt.edge()] = now;
    } else if (fact instanceof Telemetry measurement) {
      record(measurement, node, now);
    } else if (fact instanceof AlertFired alert) {
      fired(alert, node, now);
    } else if (fact instanceof AlertResolved alert) {
      resolved(alert.alert(), now);
    } else if (fact instanceof Crashed) {
      stopped(node, now);
    } else if (fact instanceof CpuUsage usage) {
      cpu.put(node.name(), usage);
    } else if (fact instanceof BurnRateEvaluated burn && period.contains(now)) {
      if (peakBurnRate == null || burn.shareOfThreshold() > peakBurnRate.shareOfThreshold()) {
        peakBurnRate = burn;
      }
    } else if (fact instanceof BadShareEvaluated bad && period.contains(now)) {
      if (peakBadShare == null || bad.shareOfThreshold() > peakBadShare.shareOfThreshold()) {
        peakBadShare = bad;
      }
    } else if (fact instanceof CommandFact.CommandEnded command) {
      cluster.add(command, now);
    }
  }

  /** Calls after the end of a fault count too, because restarts and back-offs outlast it. */
  @Override
  public Optional<String> whyUnreached(List<NodeId> services, long from) {
    List<String> names = services.stream().map(NodeId::name).toList();
    OptionalLong lastCall =
        IntStream.range(0, lastCalls.length)
            .filter(edge -> names.contains(graph.edges().get(edge).to()))
            .mapToLong(edge -> lastCalls[edge])
            .max();
    if (lastCall.orElse(-1) >= from) {
      return Optional.empty();
    }
    String rest =
        lastCall.isPresent()
            ? " after the fault began"
            : "; list it in 'calls' or 'ingress.routes'";
    return Optional.of("no request called " + String.join(" or ", names) + rest);
  }

  private void record(Telemetry fact, NodeId node, long now) {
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
      case Telemetry.Restarted(
              int service,
              Optional<String> failedProbe,
              boolean isAfterReboot) -> {
        String cause = failedProbe.map(kind -> " after a failed " + kind + " probe").orElse("");
        restarts[service] += period.contains(now) ? 1 : 0;
        cluster.add(
            ClusterEvent.Kind.RESTART,
            phase(now)
                + (isAfterReboot
                    ? "a container restarts as its host is back"
                    : "a container of " + graph.services().get(service) + " restarts" + cause),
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

  /** Tells apart the restarts that the figures do not count. */
  private String phase(long now) {
    if (period.contains(now)) {
      return "";
    }
    return now < period.from() ? "in the warm-up, " : "in the recovery phase, ";
  }

  /** Keeps only the last of the changes at one instant. */
  private static void addChange(List<Replicas> changes, Replicas next) {
    if (!changes.isEmpty() && changes.getLast().time() == next.time()) {
      changes.removeLast();
    }
    changes.add(next);
  }

  /** Ends the firing alerts if their monitor has stopped; its next process starts without any. */
  private void stopped(NodeId node, long now) {
    if (node.equals(monitor)) {
      firing.values().forEach(position -> alerts.set(position, endedBy(alerts.get(position), now)));
      firing.clear();
    }
  }

  private void fired(AlertFired alert, NodeId node, long now) {
    monitor = node;
    if (now < period.until() && firing.putIfAbsent(alert.alert(), alerts.size()) == null) {
      alerts.add(new Alert(alert.alert(), alert.pages(), now, period.until(), alert.lagNanos()));
    }
  }

  private void resolved(String alert, long now) {
    Integer position = firing.remove(alert);
    if (position != null) {
      alerts.set(position, endedBy(alerts.get(position), now));
    }
  }

  private static Alert endedBy(Alert alert, long time) {
    return new Alert(
        alert.name(), alert.pages(), alert.from(), Math.min(alert.to(), time), alert.lagNanos());
  }

  @Override
  public Measurements measure(long end) {
    CallGraphFigures figures = figures(end);
    boolean endedInWarmUp = end < period.from();
    MetricReportSection section =
        MetricReportSection.of(CallGraphMetrics.values(figures))
            .at(MetricReportSection.Position.SERVERS)
            .withFormat(new Format(figures, endedInWarmUp))
            .withDetails(figures);
    Measurements all = Measurements.NONE.withSection(section);
    return withDetails(withDetails(all, peakBurnRate), peakBadShare);
  }

  private static Measurements withDetails(Measurements all, @Nullable Record details) {
    return details == null
        ? all
        : all.withSection(MetricReportSection.of(List.of()).withDetails(details));
  }

  private CallGraphFigures figures(long end) {
    Map<String, CallEdgeStats> incoming = new HashMap<>();
    List<EdgeFigures> ofEdges = new ArrayList<>();
    for (int i = 0; i < edges.size(); i++) {
      CallGraph.Edge edge = graph.edges().get(i);
      ofEdges.add(new EdgeFigures(edge, edges.get(i).stats(end)));
      incoming.computeIfAbsent(edge.to(), name -> new CallEdgeStats(period)).addAll(edges.get(i));
    }
    List<ServiceFigures> ofServices = new ArrayList<>();
    for (int i = 0; i < restarts.length; i++) {
      String name = graph.services().get(i);
      CpuUsage usage = cpu.getOrDefault(name, CpuUsage.NONE);
      IntSummaryStatistics ready = readyInPeriod(replicas.get(i));
      ofServices.add(
          new ServiceFigures(
              name,
              incoming.computeIfAbsent(name, uncalled -> new CallEdgeStats(period)).stats(end),
              replicas.get(i),
              ready.getCount() == 0 ? 0 : ready.getMin(),
              ready.getCount() == 0 ? 0 : ready.getMax(),
              restarts[i],
              usage.meanCores(),
              usage.throttledShare()));
    }
    List<Alert> fired = alerts.stream().map(alert -> endedBy(alert, end)).toList();
    return new CallGraphFigures(
        ofServices,
        ofEdges,
        period.window(),
        traces.traces(),
        isMonitored ? Optional.of(fired) : Optional.empty(),
        cluster.log(end));
  }

  private IntSummaryStatistics readyInPeriod(List<Replicas> changes) {
    return IntStream.range(0, changes.size())
        .filter(i -> i + 1 == changes.size() || changes.get(i + 1).time() > period.from())
        .map(i -> changes.get(i).ready())
        .summaryStatistics();
  }
}
