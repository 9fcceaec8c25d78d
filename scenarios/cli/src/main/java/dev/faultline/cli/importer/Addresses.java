package dev.faultline.cli.importer;

import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Finds the Services that a workload's configuration names. Values can hold passwords, so only the
 * names of variables and keys leave this class.
 */
final class Addresses {

  private static final Pattern ADDRESS_KEY =
      Pattern.compile(
          "(?i)(host|hostname|addr|address|addresses|url|uri|endpoint|server|service|broker|upstream|backend)s?$");
  private static final Pattern WORD = Pattern.compile("[^\\s,;=\"'()\\[\\]{}<>]++");
  private static final Pattern HOST =
      Pattern.compile(
          "([a-z][a-z0-9.-]{0,252}+|[0-9]{1,3}(?:\\.[0-9]{1,3}){3})(:[0-9]{1,5}+)?(?:[/?].*)?");

  private final Manifest workload;
  private final ServiceDraft caller;
  private final Map<Manifest, List<ServiceDraft>> backends;
  private final List<Manifest> configMaps;
  private final Set<String> notes = new LinkedHashSet<>();

  Addresses(
      Manifest workload,
      ServiceDraft caller,
      Map<Manifest, List<ServiceDraft>> backends,
      List<Manifest> configMaps) {
    this.workload = workload;
    this.caller = caller;
    this.backends = backends;
    this.configMaps = configMaps;
  }

  /** Adds the callees, and returns what could not be followed. */
  Set<String> findCallees() {
    for (Field container : workload.pod().get("containers").items()) {
      container.get("env").items().forEach(this::variable);
      container.get("args").items().forEach(argument -> scan("args", argument.freeText()));
      for (Field source : container.get("envFrom").items()) {
        source.use();
        configMap(source.get("configMapRef")).forEach(this::scan);
        secret(source.get("secretRef"));
      }
    }
    for (Field volume : workload.pod().get("volumes").items()) {
      configMap(volume.get("configMap")).forEach(this::scan);
      secret(volume.get("secret"));
      if (Stream.of("configMap", "secret", "emptyDir", "projected", "downwardAPI")
          .anyMatch(type -> volume.get(type).isPresent())) {
        volume.use();
      }
    }
    return notes;
  }

  private void variable(Field variable) {
    variable.use();
    String name = variable.get("name").text();
    Field reference = variable.get("valueFrom", "configMapKeyRef");
    scan(name, ManifestFiles.requireRendered(variable.get("value")));
    scan(name, configMap(reference).getOrDefault(reference.get("key").text(), ""));
    secret(variable.get("valueFrom", "secretKeyRef"));
  }

  private void secret(Field reference) {
    if (reference.isPresent()) {
      notes.add("addresses in Secrets, which are not read");
    }
  }

  private Map<String, String> configMap(Field reference) {
    if (!reference.isPresent()) {
      return Map.of();
    }
    String name = reference.get("name").text();
    for (Manifest configMap : configMaps) {
      if (configMap.name().equals(name) && configMap.isIn(workload.namespace())) {
        return configMap.root().get("data").texts();
      }
    }
    notes.add("addresses in ConfigMap " + name + ", which is not in the manifests");
    return Map.of();
  }

  private void scan(String key, String value) {
    boolean isAddressKey = ADDRESS_KEY.matcher(key).find();
    Matcher words = WORD.matcher(value);
    String previous = "";
    while (words.find()) {
      String word = words.group();
      int scheme = word.indexOf("://");
      String address =
          word.substring(Math.max(scheme < 0 ? 0 : scheme + 3, word.lastIndexOf('@') + 1));
      Matcher host = HOST.matcher(address.replaceFirst("^/", scheme < 0 ? "/" : ""));
      if (host.matches()) {
        // A bare word is a host only under a fitting key: POSTGRES_USER=postgres is not a call.
        boolean isAddress = scheme >= 0 || host.group(2) != null || host.group(1).contains(".svc");
        if (isAddress || isAddressKey || ADDRESS_KEY.matcher(previous.replace(":", "")).find()) {
          follow(key, host.group(1), isAddress || isAddressKey);
        }
      }
      previous = word;
    }
  }

  private void follow(String key, String host, boolean isReported) {
    String name = host.replaceFirst("\\.svc(\\..*)?$", "");
    List<ServiceDraft> found =
        backends.entrySet().stream()
            .filter(entry -> isNameOf(entry.getKey(), name))
            .flatMap(entry -> entry.getValue().stream())
            .toList();
    if (found.isEmpty()) {
      if (isReported && !Set.of("localhost", "127.0.0.1", "0.0.0.0").contains(host)) {
        notes.add(key + " names a host that is not a workload of these manifests");
      }
    } else if (!found.contains(caller)) {
      caller.callees.putIfAbsent(found.getFirst(), key);
      if (found.size() > 1) {
        notes.add(
            key
                + " names a Service of several workloads; only "
                + found.getFirst().name
                + " is called");
      }
    }
  }

  /** Accepts service, service.namespace, and either after the name of a StatefulSet's pod. */
  private boolean isNameOf(Manifest service, String host) {
    String name = host.replaceFirst("^[a-z0-9-]+-[0-9]+\\.", "");
    return Stream.of(host, name)
        .anyMatch(candidate -> {
          int dot = candidate.indexOf('.');
          String namespace = dot < 0 ? workload.namespace() : candidate.substring(dot + 1);
          return (dot < 0 ? candidate : candidate.substring(0, dot)).equals(service.name())
              && !namespace.matches(".*\\..*|com|org|net|io")
              && service.isIn(namespace);
        });
  }
}
