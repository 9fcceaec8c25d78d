package dev.faultline.protocols.services.metrics;

import dev.faultline.diagnostic.Diagnostic;
import dev.faultline.diagnostic.DiagnosticCollector;
import dev.faultline.protocols.balancer.calls.RetryPolicy;
import dev.faultline.protocols.services.ServicesDiagnostics;
import dev.faultline.protocols.services.ServicesFact.AlertFired;
import dev.faultline.protocols.services.callgraph.CallGraph;
import dev.faultline.protocols.services.callgraph.Telemetry.CallEnded;
import dev.faultline.protocols.services.config.AlertRule;
import dev.faultline.protocols.services.plan.ResolvedCallEdge;
import dev.faultline.protocols.services.plan.ResolvedCallGraph;
import dev.faultline.trace.Fact;
import dev.faultline.values.Durations;
import dev.faultline.values.NodeId;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;

/** Names the differences from real proxies and histograms that successful calls depend on. */
public final class CallNoteCollector implements DiagnosticCollector {

  /** Of fewer retried calls, hardly any would meet the same pod in every attempt. */
  private static final int MIN_RETRIED = 20;

  /** Prometheus's default buckets grow by a factor of up to 2.5. */
  private static final int BUCKET_FACTOR = 3;

  /** An alert on latency with one window, as {@code histogram_quantile} is imported. */
  private static final class LatencyAlert {
    private final String name;
    private final AlertRule rule;
    private final long boundNanos;
    private final BitSet edges = new BitSet();
    private long calls;
    private long near;
    private long slow;
    private boolean hasFired;

    LatencyAlert(String name, AlertRule rule, List<CallGraph.Edge> all) {
      this.name = name;
      this.rule = rule;
      this.boundNanos = rule.slowerThan().orElseThrow().toNanos();
      boolean isOfIngress = rule.service().equals(CallGraph.INGRESS);
      for (int index = 0; index < all.size(); index++) {
        CallGraph.Edge edge = all.get(index);
        edges.set(index, rule.service().equals(isOfIngress ? edge.from() : edge.to()));
      }
    }

    void add(CallEnded call) {
      if (edges.get(call.edge())) {
        calls++;
        near += call.succeeded() && call.latencyNanos() > boundNanos / BUCKET_FACTOR ? 1 : 0;
        slow += call.succeeded() && call.latencyNanos() > boundNanos ? 1 : 0;
      }
    }

    boolean wasSilentNearItsBound() {
      double allowed = rule.above().value() * (double) calls;
      return !hasFired && (double) near > allowed && (double) slow <= allowed;
    }
  }

  private final long durationNanos;
  private final BitSet avoidingEdges = new BitSet();
  private final List<LatencyAlert> alerts = new ArrayList<>();
  private long retried;

  public CallNoteCollector(ResolvedCallGraph plan, long durationNanos) {
    this.durationNanos = durationNanos;
    plan.ingressEdges().stream()
        .filter(CallNoteCollector::avoidsTriedPods)
        .flatMap(edge -> edge.backends().stream())
        .filter(backend -> plan.service(backend.service()).spec().replicas() > 1)
        .forEach(backend -> avoidingEdges.set(backend.edge()));
    plan.config()
        .monitoring()
        .ifPresent(monitoring ->
            monitoring
                .alerts()
                .forEach((name, rule) -> {
                  if (rule.slowerThan().isPresent() && rule.shortWindow().isEmpty()) {
                    alerts.add(new LatencyAlert(name, rule, plan.graph().edges()));
                  }
                }));
  }

  private static boolean avoidsTriedPods(ResolvedCallEdge edge) {
    return edge.isOfIngressProxy()
        && edge.settings().mesh().isEmpty()
        && edge.settings()
            .retries()
            .filter(each -> each.host() != RetryPolicy.Target.ANY)
            .isPresent();
  }

  /** Only systems with such retries or alerts pay for the fact of each call. */
  @Override
  public List<Class<? extends Fact>> observes() {
    return avoidingEdges.isEmpty() && alerts.isEmpty()
        ? List.of()
        : List.of(CallEnded.class, AlertFired.class);
  }

  @Override
  public void on(Fact fact, NodeId node, long time) {
    if (fact instanceof AlertFired fired) {
      alerts.forEach(alert -> alert.hasFired |= alert.name.equals(fired.alert()));
    } else if (fact instanceof CallEnded call && time < durationNanos) {
      retried += call.succeeded() && call.attempts() > 1 && avoidingEdges.get(call.edge()) ? 1 : 0;
      for (LatencyAlert alert : alerts) {
        alert.add(call);
      }
    }
  }

  @Override
  public List<Diagnostic> diagnose(long end) {
    List<Diagnostic> found = new ArrayList<>();
    if (retried >= MIN_RETRIED) {
      found.add(
          ServicesDiagnostics.INGRESS_RETRIES
              .of(
                  "retries of the ingress avoided the pods that had failed; ingress-nginx can pick the same pod again and lose more")
              .withSubject("retries.host")
              .withRemedy("to match it, set retries.host: any"));
    }
    alerts.stream()
        .filter(LatencyAlert::wasSilentNearItsBound)
        .findFirst()
        .map(alert ->
            ServicesDiagnostics.HISTOGRAM_BUCKETS.of(
                "the alert "
                    + alert.name
                    + " did not fire, but latencies exceeded a third of its threshold of "
                    + Durations.format(alert.boundNanos)
                    + "; histogram_quantile interpolates, so a real one can fire unless a bucket ends at the threshold"))
        .ifPresent(found::add);
    return found;
  }
}
