package dev.faultline.protocols.services.metrics;

import static dev.faultline.protocols.services.metrics.CallGraphMetrics.ATTEMPTS;
import static dev.faultline.protocols.services.metrics.CallGraphMetrics.AVAILABILITY;
import static dev.faultline.protocols.services.metrics.CallGraphMetrics.MAX_READY;
import static dev.faultline.protocols.services.metrics.CallGraphMetrics.P50;
import static dev.faultline.protocols.services.metrics.CallGraphMetrics.P99;
import static dev.faultline.protocols.services.metrics.CallGraphMetrics.READY;
import static dev.faultline.protocols.services.metrics.CallGraphMetrics.RESTARTS;

import dev.faultline.check.Ending;
import dev.faultline.figures.Metric;
import dev.faultline.metrics.MetricThreshold;
import dev.faultline.metrics.MetricThresholdAlias;
import dev.faultline.metrics.Threshold;
import dev.faultline.protocols.services.callgraph.CallGraph;
import dev.faultline.protocols.services.callgraph.CallGraphFigures;
import dev.faultline.protocols.services.callgraph.CallGraphFigures.ServiceFigures;
import java.util.List;
import java.util.OptionalLong;
import java.util.stream.Stream;

/** The gates {@code service} and {@code edge}, as spellings of the gate {@code figure}. */
public sealed interface CallGraphThresholdAlias extends MetricThresholdAlias {

  /** The gate {@code { service: { name: api, p99: "< 50ms" } }}. */
  record OfService() implements CallGraphThresholdAlias {
    private static final List<SubjectKey> KEYS =
        List.of(new SubjectKey("name", "The called service.", true));

    @Override
    public String key() {
      return CallGraphMetrics.SERVICE;
    }

    @Override
    public String about() {
      return "A limit on a figure of one service of a call graph.";
    }

    @Override
    public String what() {
      return "a service with one limit such as { name: api, availability: \">= 99.9%\" }";
    }

    @Override
    public List<Limit> limits() {
      Stream<Limit> ofPods =
          Stream.of(
              limit(
                  READY,
                  "The limit on the number of ready pods, which must hold at all times.",
                  KEYS),
              limit(RESTARTS, "The limit on the number of container restarts.", KEYS));
      return Stream.concat(limitsOfCalls(KEYS).stream(), ofPods).toList();
    }

    /** A limit on the ready pods holds at all times if it holds for the nearer extreme. */
    @Override
    public String metricKey(String key, Threshold.Comparison comparison) {
      boolean isUpper =
          comparison == Threshold.Comparison.BELOW || comparison == Threshold.Comparison.AT_MOST;
      return key.equals(READY.key()) && isUpper ? MAX_READY.key() : key;
    }
  }

  /** The gate {@code { edge: { from: api, to: db, availability: ">= 99%" } }}. */
  record OfEdge() implements CallGraphThresholdAlias {
    @Override
    public String key() {
      return CallGraphMetrics.EDGE;
    }

    @Override
    public String about() {
      return "A limit on a figure of the calls from one service to another.";
    }

    @Override
    public String what() {
      return "an edge with one limit such as { from: api, to: db, p99: \"< 50ms\" }";
    }

    @Override
    public List<Limit> limits() {
      return limitsOfCalls(
          List.of(
              new SubjectKey("from", "The calling service, or ingress.", true),
              new SubjectKey("to", "The called service.", true)));
    }

    @Override
    public boolean boundsLosses(MetricThreshold gate) {
      return gate.key().equals(AVAILABILITY.key())
          && gate.subject().getFirst().equals(CallGraph.INGRESS);
    }
  }

  @Override
  default String absence() {
    return "has no call graph";
  }

  /** Counts all calls, failed ones too, or else the changes of the service's replicas. */
  @Override
  default OptionalLong evaluations(MetricThreshold gate, Ending ending) {
    CallGraphFigures figures = CallGraphFigures.of(ending.readings()).orElseThrow();
    List<String> names = gate.subject();
    if (names.size() > 1) {
      return OptionalLong.of(figures.edge(names.getFirst(), names.getLast()).orElseThrow().calls());
    }
    ServiceFigures service = figures.service(names.getFirst()).orElseThrow();
    boolean isOfCalls =
        CallGraphMetrics.OF_CALLS.stream().anyMatch(metric -> metric.key().equals(gate.key()));
    return OptionalLong.of(isOfCalls ? service.calls().calls() : service.replicas().size());
  }

  private static List<Limit> limitsOfCalls(List<SubjectKey> keys) {
    return List.of(
        limit(AVAILABILITY, "The limit on the share of calls that succeeded, after retries.", keys),
        limit(P50, "The limit on the median latency of the successful calls.", keys),
        limit(
            P99, "The limit on the 99th percentile of the latency of the successful calls.", keys),
        limit(ATTEMPTS, "The limit on the mean number of attempts of a call.", keys));
  }

  private static Limit limit(Metric metric, String about, List<SubjectKey> keys) {
    return new Limit(metric.key(), metric.unit(), about, keys);
  }
}
