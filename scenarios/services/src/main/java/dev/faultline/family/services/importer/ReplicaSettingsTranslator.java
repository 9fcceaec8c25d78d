package dev.faultline.family.services.importer;

import dev.faultline.family.services.importer.accounting.Disposition;
import dev.faultline.protocols.services.config.PodCount;
import dev.faultline.scenario.tree.Tree;
import dev.faultline.values.Durations;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Translates what governs the number of pods: the strategy, the autoscaler and the budget. */
final class ReplicaSettingsTranslator {

  private static final int DEFAULT_CPU_UTILIZATION = 80;

  private final KubernetesManifest workload;
  private final ImportedServiceDraft service;

  ReplicaSettingsTranslator(KubernetesManifest workload, ImportedServiceDraft service) {
    this.workload = workload;
    this.service = service;
  }

  void strategy() {
    ManifestField spec = workload.spec();
    spec.get("selector").use();
    if (workload.kind().equals("StatefulSet")) {
      statefulSet(spec);
      // Looking into it lets the default partition pass unreported.
      spec.get("updateStrategy", "rollingUpdate", "partition");
      ManifestField type = spec.get("updateStrategy", "type");
      if (type.text().equals("OnDelete")) {
        type.ignore();
      }
    } else if (workload.kind().equals("Rollout")) {
      rolloutStrategy(spec.get("strategy"));
    } else {
      ManifestField bounds = spec.get("strategy", "rollingUpdate");
      service.settings.putUnlessEmpty(
          "strategy",
          new MappingBuilder()
              .putText("type", spec.get("strategy", "type").oneOf("RollingUpdate", "Recreate"))
              .putUnlessEmpty("rollingUpdate", podCounts(bounds, "maxSurge", "maxUnavailable")));
    }
    for (String key : List.of("minReadySeconds", "progressDeadlineSeconds")) {
      // The API server writes the largest int for "no deadline".
      if (spec.get(key).text().equals(Integer.toString(Integer.MAX_VALUE))) {
        service.settings.put(key, Integer.MAX_VALUE);
      } else {
        spec.get(key).integer().ifPresent(seconds -> service.settings.put(key, seconds));
      }
    }
  }

  /** A canary has the bounds of a rolling update; blue-green starts all new pods first. */
  private void rolloutStrategy(ManifestField strategy) {
    warnOfAnalysis(strategy);
    if (strategy.get("blueGreen").isPresent()) {
      service.guess(
          "the blue-green update starts all new pods at once, but each gets traffic when it is ready");
      MappingBuilder bounds = new MappingBuilder().put("maxSurge", "100%").put("maxUnavailable", 0);
      service.settings.put("strategy", Tree.mapping("rollingUpdate", bounds.build()));
      Stream.of("activeService", "previewService")
          .forEach(key -> strategy.get("blueGreen", key).use());
    } else {
      ManifestField canary = strategy.get("canary");
      service.settings.putUnlessEmpty(
          "strategy",
          new MappingBuilder()
              .putUnlessEmpty("rollingUpdate", podCounts(canary, "maxSurge", "maxUnavailable"))
              .putUnlessEmpty(
                  "canary", service.isDatabase() ? new MappingBuilder() : canary(canary)));
      Stream.of("stableService", "canaryService").forEach(key -> canary.get(key).use());
    }
  }

  private void warnOfAnalysis(ManifestField strategy) {
    Stream.concat(
            Stream.of(
                strategy.get("canary", "analysis"),
                strategy.get("blueGreen", "prePromotionAnalysis"),
                strategy.get("blueGreen", "postPromotionAnalysis")),
            strategy.get("canary", "steps").items().stream().map(step -> step.get("analysis")))
        .filter(ManifestField::isPresent)
        .findFirst()
        .ifPresent(analysis ->
            service.warning(
                ImportDiagnostics.NOT_SIMULATED,
                analysis.place(),
                "the analysis of "
                    + workload
                    + " is not simulated, so a defective version is not aborted; set 'for' of the fault rollout to the time at which it would be"));
  }

  private void warnOfStep(ManifestField step, int number) {
    Stream.of("experiment", "setCanaryScale", "setHeaderRoute", "setMirrorRoute", "plugin")
        .filter(kind -> step.get(kind).isPresent())
        .forEach(kind ->
            service.warning(
                ImportDiagnostics.NOT_SIMULATED,
                step.place(),
                "step "
                    + number
                    + " of "
                    + workload
                    + ", "
                    + kind
                    + ", is left out, so only setWeight decides the canary's pods and requests; add a pause for any time that it takes"));
  }

  private MappingBuilder canary(ManifestField canary) {
    List<Tree> steps = new ArrayList<>();
    List<ManifestField> given = canary.get("steps").items();
    for (ManifestField step : given) {
      if (step.get("setWeight").isPresent()) {
        steps.add(
            new MappingBuilder().putNumber("setWeight", step.get("setWeight").integer()).build());
      } else if (step.get("pause").isPresent()) {
        Optional<String> duration =
            step.get("pause", "duration").as(ManifestDurations::parse).map(Durations::format);
        steps.add(
            Tree.mapping("pause", new MappingBuilder().putText("duration", duration).build()));
      } else {
        step.ignore();
        warnOfStep(step, given.indexOf(step) + 1);
      }
    }
    MappingBuilder settings = new MappingBuilder();
    if (steps.isEmpty()) {
      return settings;
    }
    if (canary.get("trafficRouting").isPresent()) {
      canary.get("trafficRouting").use();
      settings.put("trafficRouting", true);
    }
    return settings.put("steps", Tree.list(steps));
  }

  private void statefulSet(ManifestField spec) {
    boolean hasVolume = !spec.get("volumeClaimTemplates").items().isEmpty();
    spec.get("volumeClaimTemplates").use();
    MappingBuilder settings =
        new MappingBuilder()
            .putText(
                "podManagementPolicy",
                spec.get("podManagementPolicy").oneOf("OrderedReady", "Parallel"))
            .put("volume", hasVolume ? "zonal" : "none");
    service.settings.put("statefulSet", settings.build());
    if (hasVolume) {
      service.settings.comment(
          "guess: a volume stays in its zone, as the block storage of clouds does");
    }
  }

  private static MappingBuilder podCounts(ManifestField parent, String... keys) {
    MappingBuilder counts = new MappingBuilder();
    for (String key : keys) {
      parent
          .get(key)
          .as(PodCount::parse)
          .map(
              count -> count.isPercent() ? Tree.text(count.toString()) : Tree.number(count.value()))
          .ifPresent(count -> counts.put(key, count));
    }
    return counts;
  }

  boolean isScaledBy(KubernetesManifest autoscaler) {
    ManifestField target = autoscaler.spec().get("scaleTargetRef");
    target.use();
    return autoscaler.isIn(workload.namespace())
        && target.get("kind").text().equals(workload.kind())
        && target.get("name").text().equals(workload.name());
  }

  /** Adds an autoscaler, or returns why it is left out. */
  Optional<Disposition> autoscaler(KubernetesManifest autoscaler) {
    ManifestField spec = autoscaler.spec();
    int min = spec.get("minReplicas").integer().orElse(1);
    int max =
        spec.get("maxReplicas")
            .integer()
            .filter(given -> given >= min)
            .orElseThrow(() ->
                spec.get("maxReplicas").invalid("expected at least the value of 'minReplicas'"));
    if (service.replicas == 0) {
      return Optional.of(new Disposition.LeftOut("it is inactive at 0 replicas"));
    }
    service.replicas = Math.clamp(service.replicas, min, max);
    Optional<Integer> target = cpuTarget(spec);
    if (target.isEmpty()) {
      String reason = "it has no target for CPU utilization";
      service.warning(
          ImportDiagnostics.NOT_SIMULATED,
          autoscaler.root().place(),
          autoscaler + " is left out, so " + service.name + " does not scale: " + reason);
      return Optional.of(new Disposition.NotSimulated(reason));
    }
    if (service.cpuRequest == 0
        || !workload.containers().stream().allMatch(ReplicaSettingsTranslator::requestsCpu)) {
      String reason = "Kubernetes cannot compute a utilization unless every container requests CPU";
      service.warning(
          ImportDiagnostics.SUSPICIOUS_INPUT,
          autoscaler.root().place(),
          autoscaler + " is left out: " + reason);
      return Optional.of(new Disposition.LeftOut(reason));
    }
    service.maxReplicas = max;
    MappingBuilder settings =
        new MappingBuilder()
            .put("minReplicas", Math.max(1, min))
            .put("maxReplicas", max)
            .put("cpuUtilization", target.get());
    if (min == 0) {
      spec.get("minReplicas").ignore();
    }
    ManifestField behavior = spec.get("behavior");
    if (behavior.isPresent()) {
      settings.putUnlessEmpty(
          "behavior",
          new MappingBuilder()
              .putUnlessEmpty(
                  "scaleUp",
                  rules(
                      behavior.get("scaleUp"),
                      0,
                      List.of(policy("Pods", 4), policy("Percent", 100))))
              .putUnlessEmpty(
                  "scaleDown",
                  rules(behavior.get("scaleDown"), 300, List.of(policy("Percent", 100)))));
    }
    service.settings.put("autoscaler", settings.build());
    if (autoscaler.annotations().keySet().stream()
        .anyMatch(key -> key.matches("autoscaling.alpha.kubernetes.io/(metrics|behavior)"))) {
      service.ignored(autoscaler + ": the metrics and behavior in its annotations");
    }
    return Optional.empty();
  }

  private static boolean requestsCpu(ManifestField container) {
    return Stream.of("requests", "limits")
        .anyMatch(bound -> container.get("resources", bound, "cpu").isPresent());
  }

  private static Optional<Integer> cpuTarget(ManifestField spec) {
    List<ManifestField> metrics = spec.get("metrics").items();
    if (metrics.isEmpty()) {
      return Optional.of(
          spec.get("targetCPUUtilizationPercentage").integer().orElse(DEFAULT_CPU_UTILIZATION));
    }
    Optional<Integer> target = Optional.empty();
    for (ManifestField metric : metrics) {
      ManifestField resource = metric.get("resource");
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
  private static MappingBuilder rules(
      ManifestField rules, int defaultWindow, List<Tree.Mapping> defaultPolicies) {
    if (rules.get("selectPolicy").text().equals("Disabled")) {
      return new MappingBuilder().put("selectPolicy", "Disabled");
    }
    List<Tree.Mapping> policies =
        rules.get("policies").items().stream()
            .map(policy ->
                new MappingBuilder()
                    .putText("type", policy.get("type").oneOf("Pods", "Percent"))
                    .putNumber("value", policy.get("value").integer())
                    .putNumber("periodSeconds", policy.get("periodSeconds").integer())
                    .build())
            .toList();
    return new MappingBuilder()
        .put(
            "stabilizationWindowSeconds",
            rules.get("stabilizationWindowSeconds").integer().orElse(defaultWindow))
        .putText("selectPolicy", rules.get("selectPolicy").oneOf("Max", "Min", "Disabled"))
        .put("policies", Tree.list(policies.isEmpty() ? defaultPolicies : policies));
  }

  private static Tree.Mapping policy(String type, int value) {
    return new MappingBuilder()
        .put("type", type)
        .put("value", value)
        .put("periodSeconds", 15)
        .build();
  }

  /** Adds a disruption budget, and returns whether it sets a bound. */
  boolean budget(KubernetesManifest budget) {
    MappingBuilder bound = podCounts(budget.spec(), "minAvailable", "maxUnavailable");
    service.settings.putUnlessEmpty("disruptionBudget", bound);
    return !bound.isEmpty();
  }
}
