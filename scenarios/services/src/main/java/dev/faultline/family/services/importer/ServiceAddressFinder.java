package dev.faultline.family.services.importer;

import dev.faultline.family.services.importer.traces.InClusterServiceName;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Finds the Services that a workload's configuration names. Values can hold passwords, so only the
 * names of variables and keys leave this class.
 */
final class ServiceAddressFinder {

  private static final Pattern REFERENCE = Pattern.compile("\\$\\(([\\w.-]{1,253})\\)");
  private static final int MAX_EXPANSION = 300;

  private final Map<KubernetesManifest, List<ImportedServiceDraft>> backends;
  private final Map<String, List<KubernetesManifest>> services;
  private final Map<String, List<KubernetesManifest>> configMaps;

  /** Many workloads can share a large ConfigMap, so each is read and searched once. */
  private final Map<KubernetesManifest, Map<String, String>> data = new HashMap<>();

  private final Map<KubernetesManifest, List<HostnameReference>> mentions = new HashMap<>();

  ServiceAddressFinder(
      Map<KubernetesManifest, List<ImportedServiceDraft>> backends,
      List<KubernetesManifest> configMaps) {
    this.backends = backends;
    this.services =
        backends.keySet().stream().collect(Collectors.groupingBy(KubernetesManifest::name));
    this.configMaps = configMaps.stream().collect(Collectors.groupingBy(KubernetesManifest::name));
  }

  /** Adds the callees of a workload, and returns what could not be followed. */
  Set<String> findCallees(KubernetesManifest workload, ImportedServiceDraft caller) {
    Search search = new Search(workload.namespace(), caller);
    workload.containers().forEach(search::container);
    workload.pod().get("volumes").items().forEach(search::volume);
    return search.notes;
  }

  private Map<String, String> data(KubernetesManifest configMap) {
    return data.computeIfAbsent(configMap, absent -> configMap.root().get("data").texts());
  }

  private List<HostnameReference> mentions(KubernetesManifest configMap) {
    return mentions.computeIfAbsent(
        configMap,
        absent ->
            data(configMap).entrySet().stream()
                .flatMap(entry -> HostnameReference.in(entry.getKey(), entry.getValue()).stream())
                .toList());
  }

  private final class Search {
    private final String namespace;
    private final ImportedServiceDraft caller;
    private final Set<String> notes = new LinkedHashSet<>();

    Search(String namespace, ImportedServiceDraft caller) {
      this.namespace = namespace;
      this.caller = caller;
    }

    void container(ManifestField container) {
      Map<String, String> variables = new HashMap<>();
      for (ManifestField variable : container.get("env").items()) {
        variable.use();
        String name = variable.get("name").text();
        ManifestField reference = variable.get("valueFrom", "configMapKeyRef");
        String value =
            configMap(reference)
                .map(configMap -> data(configMap).getOrDefault(reference.get("key").text(), ""))
                .orElse(expanded(ManifestFiles.requireRendered(variable.get("value")), variables));
        variables.put(name, value);
        HostnameReference.in(name, value).forEach(this::follow);
        secret(variable.get("valueFrom", "secretKeyRef"));
      }
      Optional.ofNullable(variables.get("OTEL_SERVICE_NAME")).ifPresent(caller.tracedNames::add);
      for (String key : List.of("command", "args")) {
        // Joined, because an option and its value are often two items.
        String line =
            container.get(key).items().stream()
                .map(ManifestField::freeText)
                .collect(Collectors.joining(" "));
        HostnameReference.in(key, expanded(line, variables)).forEach(this::follow);
      }
      for (ManifestField source : container.get("envFrom").items()) {
        source.use();
        source(source.get("configMapRef"), source.get("secretRef"));
      }
    }

    void volume(ManifestField volume) {
      source(volume.get("configMap"), volume.get("secret"));
      for (ManifestField source : volume.get("projected", "sources").items()) {
        source(source.get("configMap"), source.get("secret"));
      }
      if (Stream.of("configMap", "secret", "emptyDir", "projected", "downwardAPI")
          .anyMatch(type -> volume.get(type).isPresent())) {
        volume.use();
      }
    }

    private void source(ManifestField configMap, ManifestField secret) {
      configMap(configMap).ifPresent(found -> mentions(found).forEach(this::follow));
      secret(secret);
    }

    private void secret(ManifestField reference) {
      if (reference.isPresent()) {
        notes.add("addresses in Secrets, which are not read");
      }
    }

    private Optional<KubernetesManifest> configMap(ManifestField reference) {
      String name = reference.get("name").text();
      Optional<KubernetesManifest> found =
          configMaps.getOrDefault(name, List.of()).stream()
              .filter(each -> each.isIn(namespace))
              .findFirst();
      if (reference.isPresent() && found.isEmpty()) {
        notes.add("addresses in ConfigMap " + name + ", which is not in the manifests");
      }
      return found;
    }

    private List<ImportedServiceDraft> workloads(InClusterServiceName name) {
      return services.getOrDefault(name.service(), List.of()).stream()
          .filter(service -> service.isIn(name.namespace().orElse(namespace)))
          .flatMap(service -> backends.getOrDefault(service, List.of()).stream())
          .toList();
    }

    private void follow(HostnameReference mention) {
      List<ImportedServiceDraft> found =
          mention.readings().stream()
              .map(this::workloads)
              .filter(each -> !each.isEmpty())
              .findFirst()
              .orElse(List.of());
      if (found.isEmpty()) {
        if (mention.isCertain()) {
          notes.add(mention.key() + " names a host that is not a workload of these manifests");
        }
      } else if (!found.contains(caller)) {
        caller.callees.putIfAbsent(found.getFirst(), mention.key());
        if (found.size() > 1) {
          notes.add(
              mention.key()
                  + " names a Service of several workloads; only "
                  + found.getFirst().name
                  + " is called");
        }
      }
    }
  }

  /** Replaces $(NAME), as the kubelet does; only by short values, so that the text stays small. */
  private static String expanded(String text, Map<String, String> variables) {
    return REFERENCE
        .matcher(text)
        .replaceAll(reference -> {
          String value = variables.getOrDefault(reference.group(1), reference.group());
          return Matcher.quoteReplacement(value.length() <= MAX_EXPANSION ? value : "");
        });
  }
}
