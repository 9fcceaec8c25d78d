package dev.faultline.protocols.services.metrics;

import dev.faultline.diagnostic.Diagnostic;
import dev.faultline.diagnostic.DiagnosticCollector;
import dev.faultline.fault.PodNames;
import dev.faultline.protocols.services.ApiObject.Routing;
import dev.faultline.protocols.services.RunNoteFact.ResolutionDelayed;
import dev.faultline.protocols.services.ServicesDiagnostics;
import dev.faultline.protocols.services.ServicesFact.EndpointChanged;
import dev.faultline.protocols.services.ServicesFact.PodTerminating;
import dev.faultline.protocols.services.TrafficFact.AttemptSent;
import dev.faultline.protocols.services.callgraph.CallGraph;
import dev.faultline.protocols.services.callgraph.Telemetry.ReplicasChanged;
import dev.faultline.protocols.services.plan.ResolvedCallEdge;
import dev.faultline.protocols.services.plan.ResolvedCallGraph;
import dev.faultline.trace.Fact;
import dev.faultline.values.NodeId;
import java.time.Duration;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Notes where the pods that get calls differ, or would differ, from the ready ones. */
public final class EndpointNoteCollector implements DiagnosticCollector {

  /** A propagation that can take this long stands for a cloud load balancer. */
  private static final long SLOW_PROPAGATION_NANOS = Duration.ofSeconds(5).toNanos();

  /** Calls that outlast the propagation of a removal by less than this matter little. */
  private static final long NOTABLE_NANOS = Duration.ofSeconds(10).toNanos();

  private final ResolvedCallGraph plan;
  private final long durationNanos;
  private final long propagationNanos;
  private final AvailabilityTracker availability;

  /** The services behind what seems to be a load balancer, without a registration delay. */
  private final BitSet behindBalancer = new BitSet();

  /** The edges whose connections stay on their pods, by their index; never iterated. */
  private final Map<Integer, ResolvedCallEdge> keepingConnections = new HashMap<>();

  /** When the pods that are neither ready nor terminating left the endpoints; never iterated. */
  private final Map<NodeId, Long> removed = new HashMap<>();

  /** Never iterated. */
  private final Set<NodeId> terminating = new HashSet<>();

  /** The services of which a ready pod has begun to terminate since their pods were counted. */
  private final BitSet replacing = new BitSet();

  /** The calls that went to pods which were not ready, by the text that explains them. */
  private final Map<String, Long> staleCalls = new LinkedHashMap<>();

  private @Nullable Diagnostic registration;

  public EndpointNoteCollector(
      ResolvedCallGraph plan, long durationNanos, AvailabilityTracker availability) {
    this.availability = availability;
    this.plan = plan;
    this.durationNanos = durationNanos;
    this.propagationNanos = plan.config().cluster().endpointPropagation().longest().toNanos();
    boolean isSlow =
        propagationNanos >= SLOW_PROPAGATION_NANOS
            && plan.config().ingress().registrationDelay().isZero();
    plan.edges()
        .forEach(edge -> {
          for (ResolvedCallEdge.Backend backend : edge.backends()) {
            if (edge.isOfIngressProxy()) {
              behindBalancer.set(backend.service(), isSlow);
            } else if (edge.settings().mesh().isEmpty()
                && !edge.hasTrafficRouter()
                && (edge.settings().keepAlive() || edge.settings().http2().isPresent())) {
              keepingConnections.put(backend.edge(), edge);
            }
          }
        });
  }

  /** Only systems that keep connections pay for the facts of each attempt. */
  @Override
  public List<Class<? extends Fact>> observes() {
    List<Class<? extends Fact>> facts =
        new ArrayList<>(
            List.of(
                EndpointChanged.class,
                PodTerminating.class,
                ReplicasChanged.class,
                ResolutionDelayed.class));
    if (!keepingConnections.isEmpty()) {
      facts.add(AttemptSent.class);
    }
    return facts;
  }

  @Override
  public void on(Fact fact, NodeId node, long time) {
    if (time >= durationNanos) {
      return;
    }
    if (fact instanceof AttemptSent attempt) {
      if (!removed.isEmpty()) {
        sent(attempt, time);
      }
    } else if (fact instanceof ResolutionDelayed(NodeId caller)) {
      countStaleCall(
          PodNames.serviceOf(caller.name()).orElse(CallGraph.INGRESS)
              + " knew none of the ready pods until it could resolve their name again, as with gRPC's DNS resolver and http2.minResolutionInterval");
    } else if (fact instanceof PodTerminating(NodeId pod)) {
      terminating.add(pod);
      removed.remove(pod);
    } else if (fact instanceof EndpointChanged change) {
      changed(change.pod(), change.routing() == Routing.READY, time);
    } else if (fact instanceof ReplicasChanged change && replacing.get(change.service())) {
      replacing.clear(change.service());
      noteIfAllAreNew(change, time);
    }
  }

  private void changed(NodeId pod, boolean isReady, long time) {
    if (isReady) {
      removed.remove(pod);
    } else if (terminating.remove(pod)) {
      serviceOf(pod).filter(behindBalancer::get).ifPresent(replacing::set);
    } else {
      removed.put(pod, time);
    }
  }

  private Optional<Integer> serviceOf(NodeId pod) {
    return PodNames.serviceOf(pod.name()).map(name -> plan.service(name).index());
  }

  private void noteIfAllAreNew(ReplicasChanged change, long time) {
    long recent =
        availability
            .readyAfter(time - propagationNanos)
            .filter(pod -> serviceOf(pod).equals(Optional.of(change.service())))
            .count();
    if (registration == null && change.ready() > 0 && recent >= change.ready()) {
      registration =
          ServicesDiagnostics.TARGET_REGISTRATION
              .of(
                  "the ingress added the new pods of "
                      + plan.service(change.service()).name()
                      + " as fast as it removed the old ones; a cloud load balancer without readiness gates adds them later, and has no target meanwhile")
              .withRemedy("to match it, set ingress.registrationDelay");
    }
  }

  private void sent(AttemptSent attempt, long time) {
    ResolvedCallEdge edge = keepingConnections.get(attempt.edge());
    if (edge == null
        || time - removed.getOrDefault(attempt.to(), time) <= propagationNanos + NOTABLE_NANOS) {
      return;
    }
    boolean neverPings =
        edge.settings().http2().filter(http2 -> http2.keepaliveTime().isEmpty()).isPresent();
    countStaleCall(
        edge.caller()
            + " kept calling pods of "
            + edge.name()
            + " on open connections after they had left the endpoints, as real clients do"
            + (neverPings
                ? "; without http2.keepaliveTime, one to a silent pod lasts 15 minutes"
                : ""));
  }

  private void countStaleCall(String explanation) {
    staleCalls.merge(explanation, 1L, Long::sum);
  }

  @Override
  public List<Diagnostic> diagnose(long end) {
    Optional<Diagnostic> stale =
        staleCalls.entrySet().stream()
            .max(Map.Entry.comparingByValue())
            .filter(cause -> availability.explainsLosses(cause.getValue()))
            .map(cause -> ServicesDiagnostics.STALE_ENDPOINTS.of(cause.getKey()));
    return Stream.concat(Stream.ofNullable(registration), stale.stream()).toList();
  }
}
