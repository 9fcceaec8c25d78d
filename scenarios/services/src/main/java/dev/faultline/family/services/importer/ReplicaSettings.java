package dev.faultline.family.services.importer;

import dev.faultline.protocols.services.config.PodCount;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Translates what governs the number of pods: the strategy, the autoscaler and the budget. */
final class ReplicaSettings {

  private static final int DEFAULT_CPU_UTILIZATION = 80;

  private final Manifest workload;
  private final ServiceDraft service;

  ReplicaSettings(Manifest workload, ServiceDraft service) {
    this.workload = workload;
    this.service = service;
  }

  void strategy() {
    Field spec = workload.spec();
    spec.get("selector").use();
    if (workload.kind().equals("StatefulSet")) {
      service.guess("the StatefulSet runs as a Deployment that replaces one pod at a time");
      service.set("strategy", "{ rollingUpdate: { maxSurge: 0, maxUnavailable: 1 } }");
      // Looking into it lets the default partition pass unreported.
      spec.get("updateStrategy", "rollingUpdate", "partition");
      Field type = spec.get("updateStrategy", "type");
      if (type.text().equals("OnDelete")) {
        type.ignore();
      }
    } else {
      Field bounds = spec.get("strategy", "rollingUpdate");
      service.setUnlessEmpty(
          "strategy",
          new FlowMapping()
              .putIfPresent("type", spec.get("strategy", "type").oneOf("RollingUpdate", "Recreate"))
              .put("rollingUpdate", podCounts(bounds, "maxSurge", "maxUnavailable")));
    }
    for (String key : List.of("minReadySeconds", "progressDeadlineSeconds")) {
      // The API server writes the largest int for "no deadline".
      if (spec.get(key).text().equals(Integer.toString(Integer.MAX_VALUE))) {
        service.set(key, Integer.MAX_VALUE);
      } else {
        spec.get(key).integer().ifPresent(seconds -> service.set(key, seconds));
      }
    }
  }

  private static FlowMapping podCounts(Field parent, String... keys) {
    FlowMapping counts = new FlowMapping();
    for (String key : keys) {
      counts.putIfPresent(key, parent.get(key).as(PodCount::parse));
    }
    return counts;
  }

  boolean isScaledBy(Manifest autoscaler) {
    Field target = autoscaler.spec().get("scaleTargetRef");
    target.use();
    return autoscaler.isIn(workload.namespace())
        && target.get("kind").text().equals(workload.kind())
        && target.get("name").text().equals(workload.name());
  }

  /** Adds an autoscaler, or says why it is ignored. */
  void autoscaler(Manifest autoscaler) {
    Field spec = autoscaler.spec();
    int min = spec.get("minReplicas").integer().orElse(1);
    int max =
        spec.get("maxReplicas")
            .integer()
            .filter(given -> given >= min)
            .orElseThrow(() -> spec.get("maxReplicas").invalid("expected at least minReplicas"));
    if (service.replicas == 0) {
      service.ignored(autoscaler + ", which is inactive at 0 replicas");
      spec.use();
      return;
    }
    service.replicas = Math.clamp(service.replicas, min, max);
    Optional<Integer> target = cpuTarget(spec);
    if (target.isEmpty()) {
      service.ignored(autoscaler + ", which has no target for CPU utilization");
      spec.use();
      return;
    }
    if (service.cpuRequest == 0
        || !workload.containers().stream().allMatch(ReplicaSettings::requestsCpu)) {
      service.warning(
          autoscaler.root().place(),
          autoscaler
              + " is left out: Kubernetes cannot compute a utilization unless every container requests CPU");
      spec.use();
      return;
    }
    service.maxReplicas = max;
    FlowMapping settings =
        new FlowMapping()
            .put("minReplicas", Math.max(1, min))
            .put("maxReplicas", max)
            .put("cpuUtilization", target.get());
    if (min == 0) {
      spec.get("minReplicas").ignore();
    }
    Field behavior = spec.get("behavior");
    if (behavior.isPresent()) {
      settings.put(
          "behavior",
          new FlowMapping()
              .put(
                  "scaleUp",
                  rules(
                      behavior.get("scaleUp"), 0, "{ type: Pods, value: 4, periodSeconds: 15 }, "))
              .put("scaleDown", rules(behavior.get("scaleDown"), 300, "")));
    }
    service.set("autoscaler", settings);
    if (autoscaler.annotations().keySet().stream()
        .anyMatch(key -> key.matches("autoscaling.alpha.kubernetes.io/(metrics|behavior)"))) {
      service.ignored(autoscaler + ": the metrics and behavior in its annotations");
    }
  }

  private static boolean requestsCpu(Field container) {
    return Stream.of("requests", "limits")
        .anyMatch(bound -> container.get("resources", bound, "cpu").isPresent());
  }

  private static Optional<Integer> cpuTarget(Field spec) {
    List<Field> metrics = spec.get("metrics").items();
    if (metrics.isEmpty()) {
      return Optional.of(
          spec.get("targetCPUUtilizationPercentage").integer().orElse(DEFAULT_CPU_UTILIZATION));
    }
    Optional<Integer> target = Optional.empty();
    for (Field metric : metrics) {
      Field resource = metric.get("resource");
      Optional<Integer> percent =
          resource
              .get("target", "averageUtilization")
              .integer()
              .or(() -> resource.get("targetAverageUtilization").integer());
      if (target.isEmpty() && percent.isPresent() && resource.get("name").text().equals("cpu")) {
        target = percent;
        metric.use();
      } else {
        metric.ignore();
      }
    }
    return target;
  }

  /** Writes the defaults too, because they differ between the two directions. */
  private static FlowMapping rules(Field rules, int defaultWindow, String defaultPodsPolicy) {
    if (rules.get("selectPolicy").text().equals("Disabled")) {
      return new FlowMapping().put("selectPolicy", "Disabled");
    }
    List<FlowMapping> policies =
        rules.get("policies").items().stream()
            .map(policy ->
                new FlowMapping()
                    .putIfPresent("type", policy.get("type").oneOf("Pods", "Percent"))
                    .putIfPresent("value", policy.get("value").integer())
                    .putIfPresent("periodSeconds", policy.get("periodSeconds").integer()))
            .toList();
    return new FlowMapping()
        .put(
            "stabilizationWindowSeconds",
            rules.get("stabilizationWindowSeconds").integer().orElse(defaultWindow))
        .putIfPresent("selectPolicy", rules.get("selectPolicy").oneOf("Max", "Min", "Disabled"))
        .put(
            "policies",
            policies.isEmpty()
                ? "[" + defaultPodsPolicy + "{ type: Percent, value: 100, periodSeconds: 15 }]"
                : policies.toString());
  }

  /** Adds a disruption budget, and returns whether it sets a bound. */
  boolean budget(Manifest budget) {
    FlowMapping bound = podCounts(budget.spec(), "minAvailable", "maxUnavailable");
    service.setUnlessEmpty("disruptionBudget", bound);
    return !bound.isEmpty();
  }
}
