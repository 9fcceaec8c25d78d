package dev.faultline.protocols.services.metrics;

import dev.faultline.figures.Metric;
import dev.faultline.figures.MetricAlias;
import dev.faultline.figures.MetricSubject;
import dev.faultline.figures.MetricUnit;
import dev.faultline.figures.MetricValue;
import dev.faultline.metrics.ThresholdResultBuilder;
import dev.faultline.protocols.services.callgraph.CallGraph;
import dev.faultline.protocols.services.callgraph.CallGraphFigures;
import dev.faultline.protocols.services.callgraph.CallGraphFigures.EdgeFigures;
import dev.faultline.protocols.services.callgraph.CallGraphFigures.ServiceFigures;
import dev.faultline.protocols.services.callgraph.CallStats;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** The metrics of each service and each edge, which a {@link CallGraphThresholdAlias} can limit. */
final class CallGraphMetrics {
  static final String SERVICE = "service";
  static final String EDGE = "edge";

  static final Metric AVAILABILITY = new Metric("availability", "availability", MetricUnit.SHARE);
  static final Metric P50 = new Metric("p50", "median latency", MetricUnit.NANOSECONDS);
  static final Metric P99 = new Metric("p99", "p99 latency", MetricUnit.NANOSECONDS);
  static final Metric ATTEMPTS =
      new Metric("attemptsPerCall", "attempts per call", MetricUnit.RATIO);

  /** The minimum, which a lower limit on the ready pods reads. */
  static final Metric READY = new Metric("readyPods", "fewest ready pods", MetricUnit.COUNT);

  static final Metric MAX_READY = new Metric("maxReadyPods", "most ready pods", MetricUnit.COUNT);
  static final Metric RESTARTS = new Metric("restarts", "restarts", MetricUnit.COUNT);

  static final List<Metric> OF_CALLS = List.of(AVAILABILITY, P50, P99, ATTEMPTS);
  private static final List<Metric> OF_PODS = List.of(READY, MAX_READY, RESTARTS);

  private final MetricSubject subject;
  private final MetricAlias alias;

  /** The subject as messages name it. */
  private final String name;

  private CallGraphMetrics(String service) {
    this(MetricSubject.of(SERVICE, service), service);
  }

  private CallGraphMetrics(CallGraph.Edge edge) {
    this(MetricSubject.of(EDGE, edge.from(), edge.to()), edge.toString());
  }

  private CallGraphMetrics(MetricSubject subject, String name) {
    this.subject = subject;
    this.alias = MetricAlias.of(subject.kind());
    this.name = name;
  }

  static List<Metric> of(CallGraph graph) {
    List<Metric> all = new ArrayList<>();
    for (String service : graph.services()) {
      CallGraphMetrics metrics = new CallGraphMetrics(service);
      Stream.concat(OF_CALLS.stream(), OF_PODS.stream()).map(metrics::own).forEach(all::add);
    }
    for (CallGraph.Edge edge : graph.edges()) {
      OF_CALLS.stream().map(new CallGraphMetrics(edge)::own).forEach(all::add);
    }
    return all;
  }

  static List<MetricValue> values(CallGraphFigures figures) {
    List<MetricValue> all = new ArrayList<>();
    for (ServiceFigures service : figures.services()) {
      CallGraphMetrics metrics = new CallGraphMetrics(service.name());
      all.addAll(metrics.ofCalls(service.calls()));
      all.addAll(metrics.ofPods(service));
    }
    for (EdgeFigures edge : figures.edges()) {
      all.addAll(new CallGraphMetrics(edge.edge()).ofCalls(edge.calls()));
    }
    return all;
  }

  private Metric own(Metric metric) {
    return metric.about(subject).aliased(alias);
  }

  private List<MetricValue> ofCalls(CallStats calls) {
    return List.of(
        availability(calls),
        latency(P50, 50, calls.p50(), calls),
        latency(P99, 99, calls.p99(), calls),
        attemptsPerCall(calls));
  }

  private MetricValue availability(CallStats calls) {
    MetricValue share = own(AVAILABILITY).ratio(calls.succeeded(), calls.calls(), noCall("ended"));
    return share.isMeasured()
        ? share
            .withSample(calls.calls(), "calls")
            .withStatement(
                statement(
                    AVAILABILITY, ThresholdResultBuilder.share(calls.succeeded(), calls.calls())))
        : share;
  }

  private MetricValue latency(Metric metric, int percent, long nanos, CallStats calls) {
    return calls.succeeded() == 0
        ? own(metric).unmeasured(noCall("succeeded"))
        : own(metric)
            .percentile(percent, nanos, calls.succeeded())
            .withSample(calls.succeeded(), "successful calls")
            .withStatement(statement(metric, ThresholdResultBuilder.time(nanos)));
  }

  /** A limit on this mean needs as large a sample as one on a median. */
  private MetricValue attemptsPerCall(CallStats calls) {
    return calls.calls() == 0
        ? own(ATTEMPTS).unmeasured(noCall("ended"))
        : own(ATTEMPTS)
            .percentile(50, (double) calls.attempts() / (double) calls.calls(), calls.calls())
            .withSample(calls.calls(), "calls")
            .withStatement(
                statement(
                    ATTEMPTS, ThresholdResultBuilder.decimal(calls.attempts(), calls.calls())));
  }

  private List<MetricValue> ofPods(ServiceFigures service) {
    String fewest = service.minReady() + " at its lowest";
    String most =
        service.maxReady() == service.minReady() ? fewest : service.maxReady() + " at its highest";
    return List.of(
        own(READY).exactly(service.minReady()).withStatement(statement(READY, fewest)),
        own(MAX_READY).exactly(service.maxReady()).withStatement(statement(READY, most)),
        own(RESTARTS)
            .exactly(service.restarts())
            .withStatement(statement(RESTARTS, Long.toString(service.restarts()))));
  }

  private String statement(Metric metric, String amount) {
    return metric.key() + " of " + name + " is " + amount;
  }

  private String noCall(String verb) {
    return "no call of " + name + " " + verb;
  }
}
