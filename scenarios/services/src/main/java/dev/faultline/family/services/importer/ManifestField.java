package dev.faultline.family.services.importer;

import static dev.faultline.family.services.importer.ImportDiagnostics.SUSPICIOUS_INPUT;

import dev.faultline.diagnostic.Diagnostic;
import dev.faultline.scenario.tree.InputException;
import dev.faultline.scenario.tree.Place;
import dev.faultline.scenario.tree.Tree;
import dev.faultline.values.SpellingSuggestion;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * A field of a Kubernetes object, which may be absent. It records what was read, so that a field
 * that the importer does not know is reported without being on any list.
 */
final class ManifestField {

  /** Fields without an effect on timing, placement or failures. */
  private static final Set<String> IRRELEVANT =
      Set.of(
          "metadata",
          "name",
          "securityContext",
          "serviceAccount",
          "serviceAccountName",
          "automountServiceAccountToken",
          "imagePullSecrets",
          "enableServiceLinks",
          "revisionHistoryLimit",
          "terminationMessagePath",
          "terminationMessagePolicy",
          "ports",
          "workingDir",
          "volumeMounts",
          "stdin",
          "tty",
          "serviceName",
          "clusterIPs",
          "ipFamilies",
          "ipFamilyPolicy",
          "allocateLoadBalancerNodePorts",
          "persistentVolumeClaimRetentionPolicy");

  /** Switches that are off by default; others, such as autoPromotionEnabled, are on. */
  private static final Set<String> OFF_BY_DEFAULT =
      Set.of(
          "paused",
          "hostNetwork",
          "hostPID",
          "hostIPC",
          "shareProcessNamespace",
          "setHostnameAsFQDN",
          "stdinOnce",
          "readOnly",
          "optional",
          "publishNotReadyAddresses",
          "dynamicStableScale",
          "retryRemoteLocalities",
          "splitExternalLocalOriginErrors");

  /** Other defaults that the API server fills in and that the simulation follows. */
  private static final Map<String, String> DEFAULTS =
      Map.of(
          "dnsPolicy",
          "ClusterFirst",
          "restartPolicy",
          "Always",
          "schedulerName",
          "default-scheduler",
          "sessionAffinity",
          "None",
          "internalTrafficPolicy",
          "Cluster",
          "externalTrafficPolicy",
          "Cluster",
          "unhealthyPodEvictionPolicy",
          "IfHealthyBudget",
          "partition",
          "0");

  /** The only valid field that is within a typo of one beside it that is read. */
  private static final String VALID_PLURAL = "clusterIPs";

  private final @Nullable Tree value;
  private final Place place;
  private final String path;
  private final Map<String, ManifestField> children = new LinkedHashMap<>();

  /** The keys that a translation has asked for, whether or not they are present. */
  private final Set<String> requested = new LinkedHashSet<>();

  private boolean isUsed;
  private boolean isIgnored;

  private ManifestField(@Nullable Tree value, Place parent, String path) {
    this.value =
        value instanceof Tree.Scalar scalar && scalar.kind() == Tree.Kind.NOTHING ? null : value;
    this.place = value == null ? parent : value.place();
    this.path = path;
  }

  static ManifestField of(Tree object) {
    return new ManifestField(object, object.place(), "");
  }

  /** Compares the values, whatever their places and the order of their keys. */
  boolean hasSameContentAs(ManifestField other) {
    return content(value).equals(content(other.value));
  }

  private static Object content(@Nullable Tree tree) {
    return switch (tree) {
      case null -> "";
      case Tree.Scalar scalar -> scalar.kind() == Tree.Kind.NOTHING ? "" : scalar.text();
      case Tree.Sequence list -> list.items().stream().map(ManifestField::content).toList();
      case Tree.Mapping mapping ->
          mapping.entries().stream()
              .collect(Collectors.toMap(Tree.Entry::key, entry -> content(entry.value())));
    };
  }

  boolean isPresent() {
    return value != null;
  }

  Place place() {
    return place;
  }

  /** Returns the field at a path of keys. */
  ManifestField get(String... keys) {
    ManifestField field = this;
    for (String key : keys) {
      field.requested.add(key);
      field = field.child(key);
    }
    return field;
  }

  private ManifestField child(String key) {
    ManifestField known = children.get(key);
    if (known != null) {
      return known;
    }
    Tree child =
        entries().stream()
            .filter(entry -> entry.key().equals(key))
            .map(Tree.Entry::value)
            .findFirst()
            .orElse(null);
    ManifestField field = new ManifestField(child, place, pathOf(key));
    children.put(key, field);
    return field;
  }

  private String pathOf(String key) {
    return path.isEmpty() ? key : path + "." + key;
  }

  private List<Tree.Entry> entries() {
    if (value instanceof Tree.Mapping mapping) {
      return mapping.entries();
    }
    if (value != null) {
      throw invalid("expected a mapping");
    }
    return List.of();
  }

  List<ManifestField> items() {
    if (!(value instanceof Tree.Sequence sequence)) {
      if (value != null) {
        throw invalid("expected a list");
      }
      return List.of();
    }
    List<ManifestField> items = new ArrayList<>();
    for (Tree item : sequence.items()) {
      items.add(
          children.computeIfAbsent(
              "[" + items.size() + "]", index -> new ManifestField(item, place, path + index)));
    }
    return items;
  }

  /** Returns a mapping of scalars, such as labels. */
  Map<String, String> texts() {
    isUsed = true;
    Map<String, String> texts = new LinkedHashMap<>();
    for (Tree.Entry entry : entries()) {
      texts.put(
          entry.key(), new ManifestField(entry.value(), place, pathOf(entry.key())).freeText());
    }
    return texts;
  }

  /** Returns a scalar that may hold the placeholders of an application; empty if absent. */
  String freeText() {
    isUsed = true;
    if (value instanceof Tree.Scalar scalar) {
      return scalar.text();
    }
    if (value != null) {
      throw invalid("expected a single value");
    }
    return "";
  }

  /** Returns a name, a number or a keyword; empty if absent. */
  String text() {
    String text = freeText();
    if (text.contains("{{") || text.contains("${")) {
      throw ManifestFiles.templated(place);
    }
    return text;
  }

  /** Parses the value if it is present; the parser throws {@link IllegalArgumentException}. */
  <T> Optional<T> as(Function<String, T> parser) {
    try {
      return isPresent() ? Optional.of(parser.apply(text())) : Optional.empty();
    } catch (IllegalArgumentException wrong) {
      throw invalid(String.valueOf(wrong.getMessage()));
    }
  }

  Optional<Integer> integer() {
    if (isPresent() && !text().matches("[0-9]{1,9}")) {
      throw invalid("expected a whole number, got '" + text() + "'");
    }
    return as(Integer::valueOf);
  }

  /** Returns a duration of Go or Prometheus, such as {@code 1m30s}; empty if absent or zero. */
  Optional<Duration> positiveDuration() {
    return as(ManifestDurations::parse).filter(duration -> !duration.isZero());
  }

  Optional<String> oneOf(String... words) {
    if (isPresent() && !List.of(words).contains(text())) {
      throw invalid("expected " + String.join(" or ", words) + ", got '" + text() + "'");
    }
    return as(word -> word);
  }

  /** Marks the field and all below it as accounted for. */
  void use() {
    isUsed = true;
  }

  /** Lists the keys of this mapping one by one if they are ignored, instead of the whole. */
  void itemize() {
    entries().forEach(entry -> child(entry.key()));
  }

  /** Marks the field as ignored, although it was read. */
  void ignore() {
    isIgnored = true;
  }

  /** Returns the paths of the fields that were not used. */
  List<String> ignored() {
    List<String> paths = new ArrayList<>();
    collectIgnored(paths);
    return paths;
  }

  private void collectIgnored(List<String> paths) {
    if (value == null || (isUsed && !isIgnored)) {
      return;
    }
    if (isIgnored || (children.isEmpty() && !isEmpty(value))) {
      paths.add(path);
    } else if (value instanceof Tree.Sequence) {
      items().forEach(item -> item.collectIgnored(paths));
    } else if (value instanceof Tree.Mapping mapping) {
      for (Tree.Entry entry : mapping.entries()) {
        boolean isDefault =
            entry.value() instanceof Tree.Scalar scalar
                && scalar
                    .text()
                    .equals(
                        OFF_BY_DEFAULT.contains(entry.key()) ? "false" : DEFAULTS.get(entry.key()));
        ManifestField child = child(entry.key());
        if (!isDefault && (child.isIgnored || !IRRELEVANT.contains(entry.key()))) {
          child.collectIgnored(paths);
        }
      }
    }
  }

  /** Returns a warning for each key that resembles one which was asked for there, but is absent. */
  List<Diagnostic> misspellings() {
    List<Diagnostic> warnings = new ArrayList<>();
    if (value instanceof Tree.Mapping mapping) {
      // The names of annotations are free, and have a slash.
      List<String> absent =
          requested.stream()
              .filter(key -> !key.contains("/") && mapping.find(key).isEmpty())
              .toList();
      for (Tree.Entry entry : mapping.entries()) {
        if (!requested.contains(entry.key()) && !entry.key().equals(VALID_PLURAL)) {
          SpellingSuggestion.typoOf(entry.key(), absent)
              .ifPresent(near ->
                  warnings.add(
                      SUSPICIOUS_INPUT.of(
                          entry.place()
                              + ": the unknown field '"
                              + entry.key()
                              + "' is ignored; did you mean '"
                              + near
                              + "'?")));
        }
      }
    }
    children.values().forEach(child -> warnings.addAll(child.misspellings()));
    return warnings;
  }

  private static boolean isEmpty(Tree tree) {
    return switch (tree) {
      case Tree.Scalar scalar -> scalar.text().isEmpty();
      case Tree.Sequence sequence -> sequence.items().isEmpty();
      case Tree.Mapping mapping ->
          mapping.entries().stream()
              .allMatch(
                  entry -> ManifestField.of(entry.value()).value == null || isEmpty(entry.value()));
    };
  }

  InputException invalid(String problem) {
    return new InputException(place, path.isEmpty() ? problem : path + ": " + problem);
  }
}
