package dev.faultline.protocols.services.metrics;

import dev.faultline.diagnostic.Diagnostic;
import dev.faultline.diagnostic.DiagnosticCollector;
import dev.faultline.fault.PodNames;
import dev.faultline.protocols.services.RunNoteFact;
import dev.faultline.protocols.services.ServicesDiagnostics;
import dev.faultline.protocols.services.ServicesFact.PodTerminating;
import dev.faultline.protocols.services.ServicesFact.Scaled;
import dev.faultline.protocols.services.TrafficFact.RequestServed;
import dev.faultline.protocols.services.config.AutoscalerSpec;
import dev.faultline.protocols.services.metrics.AvailabilityTracker.Outage;
import dev.faultline.protocols.services.plan.ResolvedCallEdge;
import dev.faultline.protocols.services.plan.ResolvedCallGraph;
import dev.faultline.trace.Fact;
import dev.faultline.values.NodeId;
import java.time.Duration;
import java.util.BitSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;

/** Names the differences from the real systems that make the fault phase of a run too mild. */
public final class RunNoteCollector implements DiagnosticCollector {

  /** Istio's default {@code terminationDrainDuration}. */
  private static final long SIDECAR_DRAIN_NANOS = Duration.ofSeconds(5).toNanos();

  /** After this long, gRPC's backoff, which starts at 1 s and grows by 1.6, exceeds 5 s. */
  private static final long LONG_OUTAGE_NANOS = Duration.ofSeconds(10).toNanos();

  private final ResolvedCallGraph plan;
  private final long durationNanos;
  private final AvailabilityTracker availability;

  /** The first of each id. */
  private final Map<String, Diagnostic> found = new LinkedHashMap<>();

  /** The services on either end of an edge with a mesh; never iterated. */
  private final Set<String> withSidecar = new HashSet<>();

  /** The services to which a gRPC client connects without a proxy. */
  private final BitSet grpcServers = new BitSet();

  /** When the sidecar of each terminating pod would end; never iterated. */
  private final Map<NodeId, Long> sidecarEnds = new HashMap<>();

  public RunNoteCollector(
      ResolvedCallGraph plan, long durationNanos, AvailabilityTracker availability) {
    this.plan = plan;
    this.durationNanos = durationNanos;
    this.availability = availability;
    plan.edges().forEach(this::classify);
  }

  private void classify(ResolvedCallEdge edge) {
    boolean hasMesh = edge.settings().mesh().isPresent();
    for (ResolvedCallEdge.Backend backend : edge.backends()) {
      if (hasMesh) {
        withSidecar.add(edge.caller());
        withSidecar.add(name(backend.service()));
      } else if (edge.settings().http2().isPresent()
          && !edge.hasTrafficRouter()
          && !edge.isOfIngressProxy()) {
        grpcServers.set(backend.service());
      }
    }
  }

  /** Only systems with a mesh pay for the fact of each request. */
  @Override
  public List<Class<? extends Fact>> observes() {
    return withSidecar.isEmpty()
        ? List.of(RunNoteFact.class, Scaled.class)
        : List.of(RunNoteFact.class, Scaled.class, PodTerminating.class, RequestServed.class);
  }

  @Override
  public void on(Fact fact, NodeId node, long time) {
    if (time >= durationNanos) {
      return;
    }
    switch (fact) {
      case RequestServed request when time > sidecarEnds.getOrDefault(node, Long.MAX_VALUE) ->
          add(
              ServicesDiagnostics.SIDECAR_TERMINATION.of(
                  node
                      + " served requests over 5 s into its termination; Istio's sidecar ends then, so they would fail unless it is a native sidecar or has a longer terminationDrainDuration"));
      case PodTerminating(NodeId pod)
          when PodNames.serviceOf(pod.name()).filter(withSidecar::contains).isPresent() ->
          sidecarEnds.put(pod, time + SIDECAR_DRAIN_NANOS);
      case Scaled scaled when scaled.to() > scaled.from() && readsCustomMetric(scaled.service()) ->
          add(
              ServicesDiagnostics.CUSTOM_METRIC.of(
                  "the autoscaler of "
                      + scaled.service()
                      + " saw busyThreads within 15 s; in Kubernetes a custom metric waits for a scrape, so it scales up later"));
      case RunNoteFact.ProbeBypassedQueue probe ->
          add(
              ServicesDiagnostics.PROBE_THREADS
                  .of(
                      "the "
                          + probe.probe().name().toLowerCase(Locale.ROOT)
                          + " probe of "
                          + name(probe.service())
                          + " passed while requests waited longer than its timeout for a thread; a real one that shares their threads would fail")
                  .withRemedy("if yours does, give it an endpoint"));
      case RunNoteFact.VolumeMoved(int service) ->
          add(
              ServicesDiagnostics.VOLUME_ATTACHMENT
                  .of(
                      "a volume of "
                          + name(service)
                          + " moved to another host at once; in Kubernetes the pod starts later")
                  .withRemedy(
                      "add the time to detach and attach it (over 6 minutes from a dead host) to startupTime"));
      case RunNoteFact.ReplicasKept(int service, int replicas) ->
          add(
              ServicesDiagnostics.ROLLOUT_REPLICAS.of(
                  "the rollout of "
                      + name(service)
                      + " kept the autoscaler's "
                      + replicas
                      + " replicas; kubectl apply of a manifest that sets replicas resets them, and can lose more"));
      default -> {} // A request, a termination or a scaling that the real systems handle alike.
    }
  }

  private boolean readsCustomMetric(NodeId service) {
    return plan.service(service.name())
        .spec()
        .autoscaler()
        .flatMap(AutoscalerSpec::busyThreads)
        .isPresent();
  }

  private void add(Diagnostic diagnostic) {
    found.putIfAbsent(diagnostic.id(), diagnostic);
  }

  private String name(int service) {
    return plan.service(service).name();
  }

  @Override
  public List<Diagnostic> diagnose(long end) {
    for (Outage outage : availability.outages(end)) {
      if (grpcServers.get(outage.service())
          && outage.isOver()
          && outage.nanos() > LONG_OUTAGE_NANOS) {
        add(
            ServicesDiagnostics.GRPC_RECONNECTION.of(
                "callers reconnect at once when "
                    + name(outage.service())
                    + " has a ready pod again; gRPC backs off for up to 2 minutes, so the real outage is longer"));
      }
    }
    // Scaling up later matters only if capacity was short.
    return found.values().stream()
        .filter(
            each -> availability.hasLosses() || !ServicesDiagnostics.CUSTOM_METRIC.matches(each))
        .toList();
  }
}
