package dev.faultline.family.services.importer;

import dev.faultline.diagnostic.Diagnostic;
import dev.faultline.diagnostic.DiagnosticType;
import dev.faultline.family.services.importer.accounting.Omission;
import dev.faultline.scenario.tree.Place;
import dev.faultline.scenario.tree.Tree;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** What is known about one service before it is written. */
final class ImportedServiceDraft {

  final String name;
  final Place place;

  /** Its entry in the section {@code services}. */
  final MappingBuilder settings = new MappingBuilder();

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

  void guess(String text) {
    settings.commentLine("guess: " + text);
  }

  /** Makes it a database, once: both its image and the traces may say so. */
  void database(String reason) {
    if (!isDatabase) {
      isDatabase = true;
      settings
          .put("database", Tree.mapping(List.of()))
          .comment(
              "guess: " + reason + ", so one primary, with the default connections and failover");
    }
  }

  void warning(DiagnosticType type, Place source, String text) {
    warnings.add(type.of(source + ": " + text));
    if (ImportDiagnostics.needsComment(warnings.getLast())) {
      settings.commentLine("warning: " + text);
    }
  }

  void ignored(String text) {
    omissions.add(new Omission(name + ": " + text, ""));
  }
}
