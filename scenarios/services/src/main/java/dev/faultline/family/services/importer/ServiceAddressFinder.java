package dev.faultline.family.services.importer;

import dev.faultline.family.services.importer.HostnameReference.Form;
import dev.faultline.family.services.importer.accounting.InputLedger;
import dev.faultline.family.services.importer.accounting.ItemKind;
import dev.faultline.scenario.tree.Place;
import java.util.HashMap;
import java.util.HashSet;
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
 * Finds the addresses in a workload's configuration, and leaves out those that lead to no other
 * workload. Values can hold passwords, so only the names of variables and keys leave this class.
 */
final class ServiceAddressFinder {

  /** The kubelet replaces the first form; shells and frameworks replace the second. */
  private static final Pattern REFERENCE = Pattern.compile("\\$[({]([\\w.-]{1,253})[)}]");

  private static final Pattern LABEL_FIELD = Pattern.compile("metadata\\.labels\\['(.*)']");
  private static final String CONSUL_UPSTREAMS = "consul.hashicorp.com/connect-service-upstreams";
  private static final String KAFKA_PORT = "9092";
  private static final int MAX_EXPANSION = 300;

  private final ManifestObjects objects;
  private final TrafficRouter router;
  private final ServiceDirectory directory;
  private final InputLedger ledger;
  private final Map<String, List<KubernetesManifest>> configMaps;

  /** Many workloads can share a large ConfigMap, so each is read and searched once. */
  private final Map<KubernetesManifest, Map<String, String>> data = new HashMap<>();

  private final Map<KubernetesManifest, List<HostnameReference>> mentions = new HashMap<>();

  ServiceAddressFinder(ManifestObjects objects, TrafficRouter router, InputLedger ledger) {
    this.objects = objects;
    this.router = router;
    this.directory = router.directory();
    this.ledger = ledger;
    this.configMaps =
        objects.ofKind("ConfigMap").stream()
            .collect(Collectors.groupingBy(KubernetesManifest::name));
  }

  /** Adds the addresses of a workload, and returns the sources that could not be searched. */
  Set<String> findAddresses(KubernetesManifest workload, ImportedServiceDraft caller) {
    Search search = new Search(workload, caller);
    workload.containers().forEach(search::container);
    workload.pod().get("volumes").items().forEach(search::volume);
    search.consulUpstreams();
    search.isInInitContainer = true;
    workload.pod().get("initContainers").items().stream()
        .filter(container -> !KubernetesManifest.isSidecar(container))
        .forEach(search::container);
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
                .filter(host -> !host.isWord() || directory.find(host.readings(), "").isPresent())
                .toList());
  }

  private final class Search {
    private final KubernetesManifest workload;
    private final ImportedServiceDraft caller;
    private final Set<String> notes = new LinkedHashSet<>();
    private final Set<KubernetesManifest> searched = new HashSet<>();
    private boolean isInInitContainer;

    Search(KubernetesManifest workload, ImportedServiceDraft caller) {
      this.workload = workload;
      this.caller = caller;
    }

    void container(ManifestField container) {
      Map<String, String> variables = new HashMap<>();
      List<ManifestField> sources = container.get("envFrom").items();
      for (ManifestField source : sources) {
        source.use();
        configMap(source.get("configMapRef"))
            .map(found -> data(found))
            .ifPresent(variables::putAll);
      }
      Set<String> own = new HashSet<>();
      for (ManifestField variable : container.get("env").items()) {
        variable.use();
        String name = variable.get("name").text();
        String value = value(variable, variables);
        variables.put(name, value);
        own.add(name);
        if (!variable.get("valueFrom", "secretKeyRef").isPresent()) {
          HostnameReference.in(name, value)
              .forEach(host -> follow(host, name, variable.place(), Optional.empty()));
        } else if (HostnameReference.isAddressKey(name) || name.matches("(?i).*conn.*string")) {
          add(name, variable.place()).notSimulated("its value is in a Secret, which is not read");
          caller.hasSecretAddress = true;
        }
      }
      Stream.of("OTEL_SERVICE_NAME", "SPRING_APPLICATION_NAME", "JAEGER_SERVICE_NAME")
          .flatMap(name -> Stream.ofNullable(variables.get(name)))
          .forEach(caller.tracedNames::add);
      for (String key : List.of("command", "args")) {
        // Joined, because an option and its value are often two items.
        String line =
            container.get(key).items().stream()
                .map(ManifestField::freeText)
                .collect(Collectors.joining(" "));
        HostnameReference.in(key, expanded(line, variables))
            .forEach(host -> follow(host, key, container.get(key).place(), Optional.empty()));
      }
      sources.forEach(source -> source(source.get("configMapRef"), source.get("secretRef"), own));
    }

    private String value(ManifestField variable, Map<String, String> variables) {
      ManifestField from = variable.get("valueFrom");
      if (!from.isPresent()) {
        return expanded(ManifestFiles.requireRendered(variable.get("value")), variables);
      }
      ManifestField reference = from.get("configMapKeyRef");
      return configMap(reference)
          .map(configMap -> data(configMap).getOrDefault(reference.get("key").text(), ""))
          .orElseGet(() -> podField(from.get("fieldRef", "fieldPath").freeText()));
    }

    /** Returns a field of the downward API, as far as the manifest determines it. */
    private String podField(String path) {
      Matcher label = LABEL_FIELD.matcher(path);
      if (label.matches()) {
        return workload.podLabels().getOrDefault(label.group(1), "");
      }
      return switch (path) {
        case "metadata.namespace" ->
            workload.namespace().isEmpty() ? "default" : workload.namespace();
        case "status.podIP" -> "localhost";
        default -> HostnameReference.UNKNOWN;
      };
    }

    /**
     * Each is {@code SERVICE[.NAMESPACE]:PORT[:DATACENTER]}, or has labels as in {@code
     * api.svc.dc2.dc:PORT}. The port is a local one of the proxy.
     */
    void consulUpstreams() {
      ManifestField annotation =
          workload.template().get("metadata", "annotations", CONSUL_UPSTREAMS);
      String source = "the annotation " + CONSUL_UPSTREAMS;
      for (String item : annotation.freeText().split(",", -1)) {
        String upstream = item.strip();
        if (upstream.matches(".*(:.*:|\\.(dc|peer):).*")) {
          add(source, annotation.place())
              .notSimulated("it names a datacenter, a peer or a prepared query");
        } else if (!upstream.isEmpty()) {
          String host =
              upstream
                  .replaceFirst("(\\.svc)?:.*", "")
                  .replaceFirst("\\.svc\\.([^.]+)\\.ns.*", ".$1");
          HostnameReference.in("host", host)
              .forEach(found -> follow(found, source, annotation.place(), Optional.empty()));
        }
      }
    }

    void volume(ManifestField volume) {
      source(volume.get("configMap"), volume.get("secret"), Set.of());
      for (ManifestField source : volume.get("projected", "sources").items()) {
        source(source.get("configMap"), source.get("secret"), Set.of());
      }
      if (Stream.of("configMap", "secret", "emptyDir", "projected", "downwardAPI")
          .anyMatch(type -> volume.get(type).isPresent())) {
        volume.use();
      }
    }

    private void source(ManifestField configMap, ManifestField secret, Set<String> overridden) {
      configMap(configMap)
          .filter(searched::add)
          .ifPresent(found -> {
            for (HostnameReference host : mentions(found)) {
              String source = host.key() + " of ConfigMap " + found.name();
              if (!overridden.contains(host.key())) {
                follow(host, source, found.root().place(), Optional.of(found));
              } else if (host.form() == Form.HOST) {
                add(source, found.root().place()).leftOut("a variable of that name overrides it");
              }
            }
          });
      if (secret.isPresent()) {
        notes.add("any addresses in Secrets");
      }
    }

    private Optional<KubernetesManifest> configMap(ManifestField reference) {
      String name = reference.get("name").text();
      Optional<KubernetesManifest> found =
          configMaps.getOrDefault(name, List.of()).stream()
              .filter(each -> each.isIn(workload.namespace()))
              .findFirst();
      if (reference.isPresent() && found.isEmpty()) {
        notes.add("any addresses in the missing ConfigMap " + name);
      }
      found.ifPresent(objects::use);
      return found;
    }

    private void follow(
        HostnameReference host,
        String source,
        Place place,
        Optional<KubernetesManifest> configMap) {
      Optional<KubernetesManifest> service =
          directory.find(host.readings(), workload.namespace()).map(directory::resolved);
      boolean isOwn =
          service.filter(found -> directory.selected(found).contains(caller)).isPresent();
      boolean isWord = host.isWord();
      if (isWord && (service.isEmpty() || isOwn)) {
        return;
      }
      InputLedger.Item item = add(source, place);
      Optional<CallTarget> callee =
          service.flatMap(found -> router.target(found, host.port(), caller.hasSidecar));
      if (isOwn || host.form() == Form.LOCAL) {
        item.leftOut("it is an address of the workload itself");
      } else if (isInInitContainer) {
        item.leftOut("an init container serves no requests");
      } else if (host.isTelemetry() && (callee.isEmpty() || isWord)) {
        item.leftOut(TelemetryFilter.REASON);
      } else if (host.form() == Form.UNREADABLE) {
        item.notSimulated("its host is set when the pod runs, or is not a valid name");
      } else if (host.form() == Form.BARE_WORD) {
        item.leftOut("a Service has this name, but nothing marks the value as a host");
      } else if (callee.isEmpty()) {
        item.notSimulated(
            "its host is not a workload of these manifests"
                + (host.port().equals(KAFKA_PORT)
                    ? "; services has no queues, so simulate Kafka with protocol: kafka"
                    : ""));
      } else {
        caller.addresses.add(
            new ConfiguredAddress(callee.get(), source, configMap, host.isTelemetry(), item));
      }
    }

    private InputLedger.Item add(String source, Place place) {
      return ledger.add(ItemKind.ADDRESS, source + " of " + caller.name, place);
    }
  }

  /** Replaces only by short values, so that the text stays small. */
  private static String expanded(String text, Map<String, String> variables) {
    return REFERENCE
        .matcher(text)
        .replaceAll(reference -> {
          String value = variables.getOrDefault(reference.group(1), reference.group());
          return Matcher.quoteReplacement(
              value.length() <= MAX_EXPANSION ? value : HostnameReference.UNKNOWN);
        });
  }
}
