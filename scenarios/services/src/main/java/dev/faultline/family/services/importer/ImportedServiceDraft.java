package dev.faultline.family.services.importer;

import dev.faultline.diagnostic.Diagnostic;
import dev.faultline.diagnostic.DiagnosticType;
import dev.faultline.family.services.importer.accounting.Omission;
import dev.faultline.scenario.tree.Place;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;

/** What is known about one service before it is written. */
final class ImportedServiceDraft {

  private static final int MAX_COMMENT_LENGTH = 800;
  private static final Pattern UNPRINTABLE =
      Pattern.compile("[^ \\p{L}\\p{M}\\p{N}\\p{P}\\p{S}]|[\\x{10000}-\\x{10FFFF}]");

  final String name;
  final Place place;

  /** Lines of YAML and comments, without indentation. */
  final List<String> lines = new ArrayList<>();

  /** The names by which other pods reach it. */
  final Set<String> hostNames = new LinkedHashSet<>();

  /** The names that its configuration gives it in traces. They are compared, never written. */
  final Set<String> tracedNames = new LinkedHashSet<>();

  /** Warnings with their places, for the terminal. */
  final List<Diagnostic> warnings = new ArrayList<>();

  final List<Omission> omissions = new ArrayList<>();

  /** The names of the ports of its containers. */
  final Set<String> portNames = new LinkedHashSet<>();

  /** The paths that its probes request. They are compared, never written. */
  final Set<String> probePaths = new LinkedHashSet<>();

  /** The labels of its pods. */
  final Map<String, String> labels = new LinkedHashMap<>();

  /**
   * The addresses in its configuration that lead to other services, and have no disposition yet.
   */
  final List<ConfiguredAddress> addresses = new ArrayList<>();

  /** What it calls in the scenario, by the name of the target or of the traced service. */
  final Map<String, CallTarget> calls = new LinkedHashMap<>();

  /** The workloads whose pods it shares no host with, and those it shares no zone with. */
  final Set<ImportedServiceDraft> apartByHost = new LinkedHashSet<>();

  final Set<ImportedServiceDraft> apartByZone = new LinkedHashSet<>();

  WorkloadRole role = WorkloadRole.APPLICATION;
  boolean isSearchEngine;

  /** Whether only the ending of its image suggests that it is for telemetry. */
  boolean mayBeExporter;

  /** Whether the manifests make it reachable from outside the cluster. */
  boolean isExposed;

  /** Whether requests enter at it in the scenario. */
  boolean isEntry;

  boolean isReached;

  /** Whether a Secret holds an address that it may call. */
  boolean hasSecretAddress;

  int replicas = 1;
  int maxReplicas = 1;
  long cpuRequest;
  long cpuLimit;
  long memoryRequest;
  boolean hasSidecar;
  private boolean isDatabase;

  ImportedServiceDraft(String name, Place place) {
    this.name = name;
    this.place = place;
  }

  boolean servesUsers() {
    return role == WorkloadRole.APPLICATION && replicas > 0;
  }

  List<ImportedServiceDraft> callees() {
    return calls.values().stream().flatMap(target -> target.backends().stream()).toList();
  }

  boolean isDatabase() {
    return isDatabase;
  }

  void set(String key, Object value) {
    lines.add(key + ": " + value);
  }

  void setUnlessEmpty(String key, YamlFlowMapping value) {
    if (!value.isEmpty()) {
      lines.add(key + ": " + value);
    }
  }

  void guess(String text) {
    lines.add(comment("guess: " + text));
  }

  /** Makes it a database, once: both its image and the traces may say so. */
  void database(String reason) {
    if (!isDatabase) {
      isDatabase = true;
      set(
          "database",
          "{} "
              + comment(
                  "guess: "
                      + reason
                      + ", so one primary, with the default connections and failover"));
    }
  }

  void warning(DiagnosticType type, Place source, String text) {
    warnings.add(type.of(source + ": " + text));
    if (ImportDiagnostics.needsComment(warnings.getLast())) {
      lines.add(comment("warning: " + text));
    }
  }

  void ignored(String text) {
    omissions.add(new Omission(name + ": " + text, ""));
  }

  /** Returns a comment that stays one printable line, whatever the input calls its objects. */
  static String comment(String text) {
    return "# " + printable(text);
  }

  /** Returns a YAML string that stays one printable line. */
  static String quoted(String text) {
    return "'" + printable(text).replace("'", "''") + "'";
  }

  private static String printable(String text) {
    String line = UNPRINTABLE.matcher(text).replaceAll("?");
    return line.length() > MAX_COMMENT_LENGTH
        ? line.substring(0, MAX_COMMENT_LENGTH) + "..."
        : line;
  }
}
