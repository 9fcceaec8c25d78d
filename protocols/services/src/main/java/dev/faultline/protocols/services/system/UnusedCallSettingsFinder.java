package dev.faultline.protocols.services.system;

import static dev.faultline.simulation.InactiveSetting.unless;

import dev.faultline.protocols.balancer.calls.RetryPolicy;
import dev.faultline.protocols.balancer.calls.UnusedRetrySettingsFinder;
import dev.faultline.protocols.services.config.CallEdgeSettings;
import dev.faultline.protocols.services.config.MeshSettings;
import dev.faultline.protocols.services.plan.ResolvedCall;
import dev.faultline.protocols.services.plan.ResolvedCallEdge;
import dev.faultline.protocols.services.plan.ResolvedCallGraph;
import dev.faultline.protocols.services.plan.ResolvedService;
import dev.faultline.simulation.InactiveSetting;
import dev.faultline.simulation.RunSettings;
import dev.faultline.values.Durations;
import dev.faultline.workload.WorkloadSettings;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Finds the settings of one caller's edges that have no effect.
 *
 * @param calls all calls that it can make, including fallbacks
 * @param deadline the timeout that bounds all of them, if known
 */
record UnusedCallSettingsFinder(
    ResolvedCallGraph plan,
    List<ResolvedCallEdge> edges,
    List<ResolvedCall> calls,
    Optional<Duration> deadline) {

  static Stream<InactiveSetting> of(ResolvedCallGraph plan, RunSettings run) {
    Optional<Duration> ofWorkload = run.workload().map(WorkloadSettings::timeout);
    return Stream.concat(
            plan.services().stream().map(service -> of(plan, service)),
            Stream.of(
                new UnusedCallSettingsFinder(plan, plan.ingressEdges(), plan.routes(), ofWorkload)))
        .flatMap(finder ->
            finder.calls.stream()
                .map(ResolvedCall::firstEdge)
                .distinct()
                .sorted()
                .flatMap(finder::ofEdge));
  }

  private static UnusedCallSettingsFinder of(ResolvedCallGraph plan, ResolvedService service) {
    return new UnusedCallSettingsFinder(plan, service.edges(), callsOf(service), Optional.empty());
  }

  /** Returns all calls that a service can make, including fallbacks. */
  static List<ResolvedCall> callsOf(ResolvedService service) {
    return service.endpoints().stream()
        .flatMap(endpoint -> endpoint.steps().stream())
        .flatMap(step -> step.calls().stream())
        .flatMap(call -> Stream.concat(Stream.of(call), call.fallback().stream()))
        .toList();
  }

  private Stream<InactiveSetting> ofEdge(int index) {
    ResolvedCallEdge edge = edges.get(index);
    CallEdgeSettings settings = edge.settings();
    boolean isToDatabase =
        edge.backends().stream()
            .allMatch(backend -> plan.service(backend.service()).spec().database().isPresent());
    boolean hasSeveralEndpoints = !isToDatabase || edge.backends().size() > 1;
    List<Duration> timeouts =
        calls.stream()
            .filter(call -> call.firstEdge() == index)
            .map(call -> Duration.ofNanos(call.timeoutNanos()))
            .toList();
    Duration longest = Collections.max(timeouts);
    Duration timeLeft = shorter(deadline, longest);
    String prefix = edge.path() + ".";
    return Stream.of(
            new UnusedRetrySettingsFinder(
                    "", edge.calls(), hasSeveralEndpoints, Optional.of(timeLeft))
                .all(),
            unless(
                timeouts.contains(settings.timeout()),
                "a call without a timeout of its own",
                "timeout"),
            unless(
                // A value beyond the deadline still has an effect if the default would end the call
                // sooner.
                timeLeft.equals(longest)
                    || timeLeft.compareTo(CallEdgeSettings.DEFAULT.timeout()) > 0,
                "a value below the workload.timeout of " + Durations.format(timeLeft),
                "timeout"),
            unless(
                hasSeveralEndpoints,
                "several pods to pick from, but only a database's primary gets requests",
                "policy"),
            unless(settings.propagateDeadline(), "propagateDeadline: true", "deadlineMargin"),
            unless(
                isToDatabase,
                "a database as the callee, because nothing else limits its connections",
                "minConnections"),
            hasSeveralEndpoints ? ofRetryTarget(edge) : Stream.<InactiveSetting>empty(),
            ofConnections(edge),
            settings.mesh().stream().flatMap(mesh -> ofMesh(mesh, settings, timeLeft)))
        .flatMap(each -> each)
        .map(setting -> new InactiveSetting(prefix + setting.name(), setting.needs()));
  }

  private Stream<InactiveSetting> ofRetryTarget(ResolvedCallEdge edge) {
    boolean isOneAddress = edge.isViaKubeProxy();
    boolean avoidsPods =
        edge.calls()
            .retries()
            .filter(retries -> retries.attempts() > 1 && retries.host() != RetryPolicy.Target.ANY)
            .isPresent();
    return unless(
        !isOneAddress || !avoidsPods,
        "a caller that knows the pods, as with policy: round-robin; through kube-proxy it sees one address",
        "retries.host");
  }

  private Stream<InactiveSetting> ofConnections(ResolvedCallEdge edge) {
    CallEdgeSettings settings = edge.settings();
    if (settings.mesh().isPresent()) {
      return Stream.empty();
    }
    if (edge.isOfIngressProxy() && edge.balancesEachAttempt()) {
      return unless(
          false,
          "ingress.via: kube-proxy, because an ingress that watches the endpoints picks a pod for each attempt",
          "keepAlive",
          "http2.maxConnectionAge",
          "http2.keepaliveTime",
          "http2.keepaliveTimeout",
          "http2.minResolutionInterval");
    }
    if (edge.hasTrafficRouter()) {
      return unless(
          false,
          "a callee without trafficRouting, whose router picks a pod for each attempt",
          "keepAlive",
          "http2");
    }
    return settings.http2().stream()
        .flatMap(http2 ->
            Stream.of(
                    unless(
                        false,
                        "an edge without http2, whose connections stay open anyway",
                        "keepAlive"),
                    unless(
                        http2.keepaliveTime().isPresent(),
                        "a keepaliveTime",
                        "http2.keepaliveTimeout"),
                    unless(
                        !settings.policy().equals(CallEdgeSettings.DEFAULT.policy()),
                        "a policy other than random, which uses one virtual address",
                        "http2.minResolutionInterval"))
                .flatMap(each -> each));
  }

  private static Stream<InactiveSetting> ofMesh(
      MeshSettings mesh, CallEdgeSettings settings, Duration ofCall) {
    MeshSettings.Retries retries = mesh.retries();
    Duration ofAttempt = shorter(settings.attemptTimeout(), ofCall);
    Duration timeLeft = shorter(mesh.timeout(), ofAttempt);
    return Stream.of(
            unless(
                mesh.timeout().filter(time -> time.compareTo(ofAttempt) > 0).isEmpty(),
                "a value of at most "
                    + Durations.format(ofAttempt)
                    + ", after which the caller gives up",
                "mesh.timeout"),
            unless(
                false,
                "an edge without mesh, whose proxy picks a pod for each attempt by mesh.policy",
                "policy",
                "keepAlive",
                "retries.host",
                "http2.maxConnectionAge",
                "http2.keepaliveTime",
                "http2.keepaliveTimeout",
                "http2.minResolutionInterval"),
            unless(
                settings.outlierDetection().isPresent(),
                "outlierDetection, as in Istio",
                "mesh.localityLb"),
            unless(
                retries.attempts() > 0,
                "attempts above 0, as in Istio",
                "mesh.retries.perTryTimeout",
                "mesh.retries.retryOn",
                "mesh.retries.backoff"),
            unless(
                retries.perTryTimeout().filter(time -> time.compareTo(timeLeft) >= 0).isEmpty(),
                "a value below the deadline of " + Durations.format(timeLeft),
                "mesh.retries.perTryTimeout"),
            unless(
                !retries.retryOn().failures(settings.http2().isPresent()).isEmpty(),
                "a condition that a simulated failure meets, such as 5xx, 503 or reset; those of gRPC need http2: true",
                "mesh.retries.retryOn"))
        .flatMap(each -> each);
  }

  private static Duration shorter(Optional<Duration> limit, Duration other) {
    return limit.filter(time -> time.compareTo(other) < 0).orElse(other);
  }
}
