package dev.faultline.family.services.importer;

import dev.faultline.protocols.services.config.Cpu;
import dev.faultline.protocols.services.config.Memory;
import dev.faultline.scenario.tree.Tree;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Translates the pod template of a workload. */
final class PodTemplateTranslator {

  private static final Pattern SLEEP =
      Pattern.compile(
          "(?:\\S*sh -c )?(?:\\S*/)?sleep ([0-9]{1,5})s?(?:;|\\s*+(?:;|&&|\\n)(.+))?",
          Pattern.DOTALL);

  /** Annotations that add a proxy, or change its settings, the bandwidth or evictions. */
  private static final Pattern BEHAVIOURAL_ANNOTATION =
      Pattern.compile(
          "^proxy\\.istio\\.io/|^traffic\\.sidecar\\.|^sidecar\\.istio\\.io/proxy(CPU|Memory)|/connect-inject$|^kuma\\.io/sidecar-injection|^dapr\\.io/enabled|gress-bandwidth$|/safe-to-evict$|/pod-deletion-cost$");

  private final KubernetesManifest workload;
  private final ImportedServiceDraft service;

  PodTemplateTranslator(KubernetesManifest workload, ImportedServiceDraft service) {
    this.workload = workload;
    this.service = service;
  }

  void translate() {
    ManifestField pod = workload.pod();
    if (pod.get("containers").items().isEmpty()) {
      throw pod.get("containers").invalid("expected at least one container");
    }
    List<ManifestField> containers = workload.containers();
    pod.get("initContainers").items().stream()
        .filter(container -> !KubernetesManifest.isSidecar(container))
        .forEach(ManifestField::ignore);
    for (ManifestField container : containers) {
      container
          .get("ports")
          .items()
          .forEach(port -> service.portNames.add(port.get("name").freeText()));
      // Two pods with the same host port cannot share a host.
      if (container.get("ports").items().stream()
          .anyMatch(port -> port.get("hostPort").isPresent())) {
        container.get("ports").ignore();
      }
    }
    String mainName =
        workload
            .podAnnotations()
            .getOrDefault("kubectl.kubernetes.io/default-container", workload.name());
    ManifestField main =
        containers.stream()
            .filter(container -> container.get("name").text().equals(mainName))
            .findFirst()
            .orElse(containers.getFirst());
    if (containers.size() > 1) {
      service.guess(
          "the containers are merged into one, with the sum of their resources and the probes of "
              + main.get("name").text());
    }
    ContainerImageClassifier.guessRole(main.get("image").text(), service);
    resources(containers);
    containers.forEach(container -> QuantityUnitWarnings.warn(container, service));
    probes(main);
    preStop(main.get("lifecycle", "preStop"));
    pod.get("terminationGracePeriodSeconds")
        .integer()
        .ifPresent(seconds -> service.settings.put("terminationGracePeriodSeconds", seconds));
    // Not anyMatch, which would leave the policies of later containers unread.
    if (containers.stream().map(PodTemplateTranslator::pullsAlways).toList().contains(true)) {
      service.settings.put("imagePullPolicy", "Always");
    }
    tolerations(pod.get("tolerations").items());
    workload.podAnnotations().keySet().stream()
        .filter(BEHAVIOURAL_ANNOTATION.asPredicate())
        .forEach(key -> service.ignored("the annotation " + key + " of its pods"));
  }

  /** As in Kubernetes, the first toleration that matches the taint applies. */
  private void tolerations(List<ManifestField> tolerations) {
    boolean hasMatched = false;
    for (ManifestField toleration : tolerations) {
      Optional<Integer> seconds = toleration.get("tolerationSeconds").integer();
      boolean isFirstMatch =
          !hasMatched
              && toleration.get("key").text().equals("node.kubernetes.io/unreachable")
              && toleration.get("effect").text().matches("|NoExecute");
      hasMatched |= isFirstMatch;
      if (isFirstMatch && seconds.isPresent()) {
        service.settings.put("tolerationSeconds", seconds.get());
        toleration.use();
      } else {
        toleration.ignore();
      }
    }
  }

  private void resources(List<ManifestField> containers) {
    Function<String, Long> cpu = text -> Cpu.parse(text).millicores();
    Function<String, Long> memory = text -> Memory.parse(text).bytes();
    service.cpuRequest = request(containers, "cpu", cpu);
    service.cpuLimit = limit(containers, "cpu", cpu);
    service.memoryRequest = request(containers, "memory", memory);
    // Memory use is not simulated, so a limit counts only as the default of the request.
    containers.forEach(container -> container.get("resources", "limits", "memory").ignore());
    MappingBuilder requests = new MappingBuilder();
    MappingBuilder limits = new MappingBuilder();
    if (service.cpuRequest > 0 || service.cpuLimit > 0) {
      requests.put("cpu", cores(service.cpuRequest));
    }
    if (service.memoryRequest > 0) {
      requests.put("memory", bytes(service.memoryRequest));
    }
    if (service.cpuLimit > 0) {
      limits.put("cpu", cores(service.cpuLimit));
    }
    service.settings.putUnlessEmpty(
        "resources",
        new MappingBuilder().putUnlessEmpty("requests", requests).putUnlessEmpty("limits", limits));
  }

  /** An amount without a unit is a number; as text it would get quotes. */
  private static Tree cores(long millicores) {
    return millicores % 1000 == 0
        ? Tree.number(millicores / 1000)
        : Tree.text(new Cpu(millicores).toString());
  }

  private static Tree bytes(long bytes) {
    return bytes % 1024 == 0 ? Tree.text(new Memory(bytes).toString()) : Tree.number(bytes);
  }

  private static long request(
      List<ManifestField> containers, String resource, Function<String, Long> parser) {
    return containers.stream()
        .map(container -> container.get("resources"))
        .mapToLong(given ->
            given
                .get("requests", resource)
                .as(parser)
                .or(() -> given.get("limits", resource).as(parser))
                .orElse(0L))
        .sum();
  }

  /** Returns the limit of the pod, which has none (0) if one of its containers has none. */
  private static long limit(
      List<ManifestField> containers, String resource, Function<String, Long> parser) {
    List<ManifestField> fields =
        containers.stream()
            .map(container -> container.get("resources", "limits", resource))
            .toList();
    List<Long> limits = fields.stream().map(field -> field.as(parser).orElse(0L)).toList();
    if (limits.contains(0L)) {
      fields.forEach(ManifestField::ignore);
      return 0;
    }
    return limits.stream().mapToLong(Long::longValue).sum();
  }

  private void probes(ManifestField container) {
    List<String> kinds =
        Stream.of("startupProbe", "readinessProbe", "livenessProbe")
            .filter(kind -> container.get(kind).isPresent())
            .toList();
    if (!kinds.isEmpty()) {
      service.guess("a probe needs no thread and makes no call; otherwise give it an endpoint");
    }
    for (String kind : kinds) {
      ManifestField probe = container.get(kind);
      MappingBuilder settings = new MappingBuilder();
      for (String key :
          List.of(
              "initialDelaySeconds",
              "periodSeconds",
              "timeoutSeconds",
              "failureThreshold",
              "successThreshold")) {
        // Kubernetes replaces 0 with the default.
        settings.putNumber(key, probe.get(key).integer().filter(value -> value > 0));
      }
      service.probePaths.add(probe.get("httpGet", "path").freeText());
      List.of("httpGet", "tcpSocket", "grpc", "exec").forEach(handler -> probe.get(handler).use());
      boolean missesHang = probe.get("tcpSocket").isPresent() && !kind.equals("startupProbe");
      if (missesHang) {
        // With the key, every run of the scenario warns that it is not simulated.
        settings.put("tcpSocket", Tree.mapping(List.of()));
      }
      service.settings.put(kind, settings.build());
      if (missesHang) {
        service.settings.commentLine(
            "ignored: "
                + kind
                + ".tcpSocket: a process that hangs passes this probe, but fails it here");
      }
    }
  }

  private void preStop(ManifestField hook) {
    Matcher command =
        SLEEP.matcher(
            hook.get("exec", "command").items().stream()
                .map(ManifestField::freeText)
                .collect(Collectors.joining(" "))
                .strip());
    Optional<Integer> seconds =
        command.matches()
            ? Optional.of(Integer.valueOf(command.group(1)))
            : hook.get("sleep", "seconds").integer();
    if (seconds.isPresent()) {
      service.settings.put("preStop", seconds.get() + "s");
      if (command.matches() && command.group(2) != null) {
        service.guess("the commands after the sleep of preStop take no time");
      }
      hook.use();
    } else {
      hook.ignore();
    }
  }

  /** Kubernetes defaults to Always for an image with the tag latest, or with no tag or digest. */
  private static boolean pullsAlways(ManifestField container) {
    String image = container.get("image").text();
    String name = image.substring(image.lastIndexOf('/') + 1);
    return container
        .get("imagePullPolicy")
        .oneOf("Always", "IfNotPresent", "Never")
        .map("Always"::equals)
        .orElse(!name.contains(":") || name.endsWith(":latest") || name.contains(":latest@"));
  }
}
