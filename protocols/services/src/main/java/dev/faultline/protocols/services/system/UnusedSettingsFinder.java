package dev.faultline.protocols.services.system;

import static dev.faultline.simulation.InactiveSetting.unless;

import dev.faultline.protocols.services.config.AlertRule;
import dev.faultline.protocols.services.config.AutoscalerSpec;
import dev.faultline.protocols.services.config.ClusterAutoscalerSpec;
import dev.faultline.protocols.services.config.DeploymentStrategy;
import dev.faultline.protocols.services.config.EndpointSpec;
import dev.faultline.protocols.services.config.MonitoringSpec;
import dev.faultline.protocols.services.config.Resources;
import dev.faultline.protocols.services.config.ScalingBehavior;
import dev.faultline.protocols.services.config.ServiceSpec;
import dev.faultline.protocols.services.config.ServicesConfig;
import dev.faultline.protocols.services.plan.ReachableEndpointFinder;
import dev.faultline.protocols.services.plan.ResolvedCallEdge;
import dev.faultline.protocols.services.plan.ResolvedCallGraph;
import dev.faultline.simulation.HealingPolicy;
import dev.faultline.simulation.InactiveSetting;
import dev.faultline.simulation.RunSettings;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.SortedSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Finds the settings that other settings make ineffective. */
record UnusedSettingsFinder(ServicesConfig config, RunSettings run) {

  List<InactiveSetting> all() {
    SortedSet<String> requested = ReachableEndpointFinder.of(config);
    List<Stream<InactiveSetting>> found = new ArrayList<>();
    config
        .services()
        .forEach((name, spec) ->
            found.add(
                Stream.of(ofEndpoints(name, spec, requested), ofProcess(spec), ofDeployment(spec))
                    .flatMap(each -> within("services." + name, each))));
    ResolvedCallGraph plan = ResolvedCallGraph.of(config);
    found.add(UnusedCallSettingsFinder.of(plan, run));
    found.add(ofRoutes(plan));
    config.cluster().autoscaler().ifPresent(spec -> found.add(ofClusterAutoscaler(spec)));
    found.add(unless(run.recovery() != HealingPolicy.NONE, "recovery: true", "recoverWithin"));
    config.monitoring().ifPresent(spec -> found.add(within("monitoring", ofMonitoring(spec))));
    return found.stream().flatMap(each -> each).toList();
  }

  private Stream<InactiveSetting> ofRoutes(ResolvedCallGraph plan) {
    Set<String> called = plan.edges().map(ResolvedCallEdge::name).collect(Collectors.toSet());
    return config.routes().keySet().stream()
        .flatMap(name ->
            unless(
                called.contains(name),
                "a call or an entry of ingress.routes that names " + name,
                "routes." + name));
  }

  private Stream<InactiveSetting> ofClusterAutoscaler(ClusterAutoscalerSpec spec) {
    return Stream.concat(
        unless(
            run.nodes().size() > spec.minNodes(),
            "system.nodes, the largest size of the cluster, above minNodes",
            "cluster.autoscaler"),
        within(
            "cluster.autoscaler",
            unless(
                spec.scaleDownEnabled(),
                "scaleDownEnabled: true",
                "scaleDownUnneededTime",
                "scaleDownDelayAfterAdd",
                "scaleDownUtilizationThreshold")));
  }

  private static Stream<InactiveSetting> within(String section, Stream<InactiveSetting> settings) {
    return settings.map(each -> new InactiveSetting(section + "." + each.name(), each.needs()));
  }

  private static Stream<InactiveSetting> ofEndpoints(
      String service, ServiceSpec spec, Set<String> requested) {
    List<String> unused =
        spec.endpoints().keySet().stream()
            .filter(name -> !requested.contains(service + "/" + name))
            .toList();
    String needs = "a route, a call or a probe that leads to " + service;
    return unused.size() == spec.endpoints().size()
        ? unless(
            false,
            needs,
            "endpoints",
            "edges",
            "threads",
            "queue",
            "parallelism",
            "cache",
            "database.maxConnections")
        : unused.stream().map(name -> new InactiveSetting("endpoints." + name, needs + "/" + name));
  }

  private static Stream<InactiveSetting> ofProcess(ServiceSpec spec) {
    boolean hasCostlyMiss =
        spec.endpoints().values().stream()
            .anyMatch(endpoint ->
                !endpoint.calls().isEmpty()
                    || !endpoint.waitTime().equals(EndpointSpec.DEFAULT.waitTime()));
    return Stream.of(
            unless(!spec.process().threads().isUnlimited(), "a limit on threads", "queue"),
            unless(
                spec.cache().isEmpty() || hasCostlyMiss,
                "wait or calls in an endpoint of this service, which only a miss runs",
                "cache"),
            unless(
                spec.cache().filter(cache -> cache.hitRate().isNone()).isEmpty(),
                "a hitRate above 0%",
                "cache.ttl",
                "cache.coalescing"),
            unless(
                spec.database().filter(db -> db.maxConnections().isUnlimited()).isEmpty(),
                "a limit on maxConnections",
                "database.idleTimeout"))
        .flatMap(each -> each);
  }

  private Stream<InactiveSetting> ofDeployment(ServiceSpec spec) {
    Resources resources = spec.pod().resources();
    int cores = config.cluster().hostCpu();
    return Stream.of(
            unless(
                resources.requests().memory().isEmpty(),
                "requests.memory to be omitted, because memory use is not simulated and the limit is only the default of the request",
                "resources.limits.memory"),
            resources.limits().cpu().filter(limit -> limit.millicores() > 1000L * cores).stream()
                .map(limit ->
                    new InactiveSetting(
                        "resources.limits.cpu",
                        "a value below the cluster.hostCpu of "
                            + cores
                            + SuspiciousValueWarnings.millicoresHint(limit))),
            unless(
                spec.strategy().type() == DeploymentStrategy.Type.ROLLING_UPDATE,
                "type: RollingUpdate",
                "strategy.rollingUpdate"),
            unless(
                spec.statefulSet().isEmpty(),
                "a Deployment; a StatefulSet replaces one pod at a time, without a deadline",
                "strategy",
                "progressDeadlineSeconds"),
            unless(spec.maxReplicas() > 1, "a standby: replicas of 2 or more", "database.failover"),
            unless(spec.replicas() > 0, "replicas above 0, as in Kubernetes", "autoscaler"),
            within(
                "autoscaler",
                spec.autoscaler().stream().flatMap(UnusedSettingsFinder::ofAutoscaler)))
        .flatMap(each -> each);
  }

  private static Stream<InactiveSetting> ofAutoscaler(AutoscalerSpec scaler) {
    if (scaler.lowestReplicas() == scaler.maxReplicas()) {
      return unless(
          false, "maxReplicas above minReplicas", "cpuUtilization", "busyThreads", "behavior");
    }
    return scaler.behavior().stream()
        .flatMap(behavior ->
            Stream.concat(
                within("behavior.scaleUp", ofDirection(behavior.scaleUp())),
                within("behavior.scaleDown", ofDirection(behavior.scaleDown()))));
  }

  private static Stream<InactiveSetting> ofDirection(ScalingBehavior.Rules rules) {
    return unless(
        rules.selectPolicy() != ScalingBehavior.SelectPolicy.DISABLED,
        "selectPolicy: Max or Min",
        "stabilizationWindowSeconds",
        "policies");
  }

  private static Stream<InactiveSetting> ofMonitoring(MonitoringSpec monitoring) {
    boolean readsScrapes =
        monitoring.slo().isPresent()
            || monitoring.alerts().values().stream()
                .anyMatch(rule -> rule.metric() != AlertRule.Metric.UNAVAILABLE_REPLICAS);
    return Stream.concat(
        unless(
            readsScrapes,
            "an slo, or an alert on another metric than unavailable-replicas",
            "scrape_interval",
            "scrape_timeout"),
        monitoring.alerts().entrySet().stream()
            .flatMap(alert ->
                unless(
                    alert.getValue().metric().isOfRequests(),
                    "metric: error-ratio or slow-ratio",
                    "alerts." + alert.getKey() + ".window",
                    "alerts." + alert.getKey() + ".shortWindow")));
  }
}
