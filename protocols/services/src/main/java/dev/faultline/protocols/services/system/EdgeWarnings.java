package dev.faultline.protocols.services.system;

import dev.faultline.diagnostic.Diagnostic;
import dev.faultline.fault.Effect;
import dev.faultline.protocols.services.ServicesDiagnostics;
import dev.faultline.protocols.services.callgraph.CallGraph;
import dev.faultline.protocols.services.config.CallEdgeSettings;
import dev.faultline.protocols.services.config.Http2Settings;
import dev.faultline.protocols.services.config.IngressSpec;
import dev.faultline.protocols.services.config.OutlierDetection;
import dev.faultline.protocols.services.config.RouteSpec;
import dev.faultline.protocols.services.config.ServiceSpec;
import dev.faultline.protocols.services.plan.ResolvedCall;
import dev.faultline.protocols.services.plan.ResolvedCallEdge;
import dev.faultline.protocols.services.plan.ResolvedCallGraph;
import dev.faultline.protocols.services.plan.ResolvedService;
import dev.faultline.simulation.ConfigProblem;
import dev.faultline.simulation.PlannedFaults;
import dev.faultline.simulation.RunSettings;
import dev.faultline.values.Durations;
import dev.faultline.values.NumberFormats;
import dev.faultline.workload.WorkloadSettings;
import java.time.Duration;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.ToIntFunction;
import java.util.stream.Stream;

/**
 * Warns of edges that behave otherwise than their settings suggest, or than the real system would.
 */
record EdgeWarnings(ResolvedCallGraph plan, RunSettings run) {

  /** The default of a gRPC server's {@code PERMIT_KEEPALIVE_TIME} (gRFC A8). */
  private static final Duration PERMITTED_KEEPALIVE_TIME = Duration.ofMinutes(5);

  /** A gRPC server closes the connection at this many early pings since it last sent data. */
  private static final int FATAL_PING_STRIKES = 3;

  List<ConfigProblem> all() {
    return Stream.of(
            plan.services().stream().flatMap(service -> oversubscribed(service).stream()),
            plan.edges().flatMap(edge -> neverEjects(edge).stream()),
            plan.edges().flatMap(edge -> uncountedTimeouts(edge).stream()),
            plan.edges().flatMap(edge -> splitAboveApplication(edge).stream()),
            plan.edges().flatMap(edge -> bypassesKubeProxy(edge).stream()),
            plan.edges().flatMap(this::bypassesTrafficRouter))
        .flatMap(each -> each)
        .distinct()
        .toList();
  }

  /** Returns the differences from Istio and gRPC. */
  List<Diagnostic> differences(Predicate<String> isDefault) {
    return Stream.concat(
            defaultTimeout(isDefault).stream(),
            plan.edges().flatMap(edge -> pingsTooOften(edge).stream()))
        .distinct()
        .toList();
  }

  /** Returns a warning if a fault can make a call through a mesh reach our default timeout. */
  private Optional<Diagnostic> defaultTimeout(Predicate<String> isDefault) {
    Duration usual = CallEdgeSettings.DEFAULT.timeout();
    boolean canHang = canHang();
    return plan.edges()
        .filter(edge ->
            canHang
                && edge.settings()
                    .mesh()
                    .filter(
                        mesh -> mesh.timeout().filter(time -> time.compareTo(usual) <= 0).isEmpty())
                    .isPresent()
                && edge.settings().timeout().equals(usual))
        .filter(edge ->
            !edge.caller().equals(CallGraph.INGRESS)
                || run.workload().filter(load -> load.timeout().compareTo(usual) > 0).isPresent())
        .map(edge -> edge.path() + ".timeout")
        .filter(isDefault)
        .findFirst()
        .map(path ->
            ServicesDiagnostics.DEFAULT_TIMEOUT
                .of(
                    path
                        + ": the edge gives up after "
                        + Durations.format(usual)
                        + ", whereas Istio has no timeout by default")
                .withSubject(path)
                .withRemedy("set it to the application's"));
  }

  private boolean canHang() {
    return PlannedFaults.of(run)
        .effects()
        .anyMatch(effect ->
            effect instanceof Effect.Pause
                || effect instanceof Effect.Slow
                || effect instanceof Effect.Partition);
  }

  /** Adds up the pools that have a size, with the most pods that their services can have. */
  private Optional<ConfigProblem> oversubscribed(ResolvedService database) {
    int limit =
        database
            .spec()
            .database()
            .map(spec -> spec.maxConnections().most())
            .orElse(Integer.MAX_VALUE);
    if (limit == Integer.MAX_VALUE) {
      return Optional.empty();
    }
    List<ResolvedCallEdge> pools =
        plan.edges()
            .filter(edge ->
                poolSize(edge) > 0
                    && edge.backends().stream()
                        .anyMatch(each -> each.service() == database.index()))
            .toList();
    long wanted = pools.stream().mapToLong(edge -> (long) poolSize(edge) * maxCallers(edge)).sum();
    if (wanted <= limit) {
      return Optional.empty();
    }
    ResolvedCallEdge largest =
        Collections.max(
            pools, Comparator.comparingLong(edge -> (long) poolSize(edge) * maxCallers(edge)));
    String advice =
        pools.stream().allMatch(edge -> edge.settings().minConnections() > 0)
            ? ""
            : ". They open on demand here; for a pool of fixed size, as HikariCP's by default, set minConnections";
    return Optional.of(
        warning(
            SuspiciousValueWarnings.path(database) + ".database.maxConnections",
            "its callers' pools can hold "
                + wanted
                + " connections ("
                + maxCallers(largest)
                + " × "
                + poolSize(largest)
                + " of "
                + largest.caller()
                + "), more than "
                + limit
                + advice));
  }

  private static int poolSize(ResolvedCallEdge edge) {
    CallEdgeSettings settings = edge.settings();
    return settings.connections().isUnlimited()
        ? settings.minConnections()
        : settings.connections().most();
  }

  private int maxCallers(ResolvedCallEdge edge) {
    if (edge.caller().equals(CallGraph.INGRESS)) {
      return run.workload().map(WorkloadSettings::clients).orElse(0);
    }
    ResolvedService caller = plan.service(edge.caller());
    ServiceSpec spec = caller.spec();
    int replicas = spec.maxReplicas();
    boolean surges =
        spec.statefulSet().isEmpty()
            && PlannedFaults.of(run)
                .effects()
                .anyMatch(effect ->
                    effect instanceof Effect.Rollout rollout
                        && rollout.service().equals(caller.id()));
    if (!surges) {
      return replicas;
    }
    return replicas
        + (spec.strategy().routesTraffic() ? replicas : spec.strategy().maxSurge(replicas));
  }

  private Optional<ConfigProblem> neverEjects(ResolvedCallEdge edge) {
    int fewest = endpoints(edge, ServiceSpec::minReplicas);
    boolean canGrow = endpoints(edge, ServiceSpec::maxReplicas) > fewest;
    return edge.settings()
        .outlierDetection()
        .map(OutlierDetection::maxEjectionPercent)
        .filter(percent -> fewest > 0 && percent * fewest < 100)
        .map(percent ->
            warning(
                edge.path() + ".outlierDetection.maxEjectionPercent",
                percent
                    + " % of "
                    + NumberFormats.count(fewest, "pod")
                    + " is less than one, so none is "
                    + (canGrow ? "ejected while there are so few" : "ever ejected")
                    + ", as in current versions of Envoy; raise it to "
                    + Math.ceilDiv(100, fewest)));
  }

  private int endpoints(ResolvedCallEdge edge, ToIntFunction<ServiceSpec> replicas) {
    return edge.backends().stream()
        .map(each -> plan.service(each.service()).spec())
        .mapToInt(spec -> spec.database().isPresent() ? 1 : replicas.applyAsInt(spec))
        .sum();
  }

  private Optional<ConfigProblem> uncountedTimeouts(ResolvedCallEdge edge) {
    CallEdgeSettings settings = edge.settings();
    boolean hasAttemptTimeout = settings.attemptTimeout().isPresent();
    return settings
        .mesh()
        .filter(mesh ->
            settings.outlierDetection().isPresent()
                && mesh.timeout().isEmpty()
                && mesh.retries().perTryTimeout().isEmpty()
                && (hasAttemptTimeout || canHang()))
        .map(mesh ->
            warning(
                edge.path() + (hasAttemptTimeout ? ".attemptTimeout" : ".timeout"),
                "it is the application's, so the proxy does not count it against a pod, and ejects none that hangs; the proxy's own are mesh.timeout, as in a VirtualService, and mesh.retries.perTryTimeout"));
  }

  /** Without a mesh, the settings of a service's edge apply after a weight has decided. */
  private Optional<ConfigProblem> splitAboveApplication(ResolvedCallEdge edge) {
    CallEdgeSettings settings = edge.settings();
    RouteSpec route = plan.config().routes().getOrDefault(edge.name(), RouteSpec.DEFAULT);
    boolean isSplit = edge.hasTrafficRouter() || route.weights().size() > 1;
    boolean isAffected =
        settings.retries().isPresent()
            || settings.hedging().isPresent()
            || settings.breaker().isPresent()
            || !settings.connections().isUnlimited();
    return Optional.of(edge)
        .filter(any ->
            isSplit
                && isAffected
                && settings.mesh().isEmpty()
                && !edge.caller().equals(CallGraph.INGRESS))
        .map(any ->
            warning(
                edge.path(),
                "each weighted service or version has its own pool and breaker, and keeps its retries, as inside a proxy; if these settings are the application's, add mesh: true"));
  }

  private Optional<ConfigProblem> bypassesKubeProxy(ResolvedCallEdge edge) {
    return Optional.of(edge)
        .filter(any ->
            edge.isOfIngressProxy() && plan.config().ingress().via() == IngressSpec.Via.KUBE_PROXY)
        .map(any ->
            warning(
                edge.path(),
                "with mesh or outlierDetection, the ingress watches the endpoints itself, so ingress.via: kube-proxy does not apply to this edge"));
  }

  /**
   * Every response resets the server's count, so only a call that outlasts the pings is at risk.
   */
  private Optional<Diagnostic> pingsTooOften(ResolvedCallEdge edge) {
    return edge.settings()
        .http2()
        .flatMap(Http2Settings::keepaliveTime)
        .filter(time ->
            time.compareTo(PERMITTED_KEEPALIVE_TIME) < 0
                && !edge.balancesEachAttempt()
                && canWaitLongerThan(edge, time.multipliedBy(FATAL_PING_STRIKES)))
        .map(time ->
            ServicesDiagnostics.GRPC_PINGS
                .of(
                    edge.path()
                        + ".http2.keepaliveTime: a gRPC server permits a ping every "
                        + Durations.format(PERMITTED_KEEPALIVE_TIME)
                        + " by default, so a call can fail with too_many_pings once the server has sent no data for "
                        + Durations.format(time.multipliedBy(FATAL_PING_STRIKES))
                        + ", which is not simulated")
                .withSubject(edge.path())
                .withRemedy(
                    "the real server needs a permitKeepAliveTime of at most "
                        + Durations.format(time)));
  }

  private boolean canWaitLongerThan(ResolvedCallEdge edge, Duration time) {
    boolean isOfIngress = edge.caller().equals(CallGraph.INGRESS);
    List<ResolvedCallEdge> edges =
        isOfIngress ? plan.ingressEdges() : plan.service(edge.caller()).edges();
    List<ResolvedCall> calls =
        isOfIngress ? plan.routes() : UnusedCallSettingsFinder.callsOf(plan.service(edge.caller()));
    Optional<Duration> deadline =
        run.workload().map(WorkloadSettings::timeout).filter(any -> isOfIngress);
    return Stream.concat(deadline.stream(), edge.settings().attemptTimeout().stream())
            .allMatch(limit -> limit.compareTo(time) > 0)
        && calls.stream()
            .filter(call -> edges.get(call.firstEdge()).name().equals(edge.name()))
            .anyMatch(call -> call.timeoutNanos() > time.toNanos());
  }

  private Stream<ConfigProblem> bypassesTrafficRouter(ResolvedCallEdge edge) {
    return edge.backends().stream()
        .map(backend -> plan.service(backend.service()))
        .filter(service -> service.spec().strategy().routesTraffic() && !edge.hasTrafficRouter())
        .map(service ->
            warning(
                SuspiciousValueWarnings.path(service) + ".strategy.canary.trafficRouting",
                "the calls to the route "
                    + edge.name()
                    + " ignore the canary's weight, because its backends share them by their pods"));
  }

  private static ConfigProblem warning(String setting, String problem) {
    return new ConfigProblem(setting, problem, false);
  }
}
