package dev.faultline.family.services.importer;

import dev.faultline.scenario.tree.Place;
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

  /** Lines of YAML and comments, without indentation. */
  final List<String> lines = new ArrayList<>();

  /** The names by which other pods reach it. */
  final Set<String> hostNames = new LinkedHashSet<>();

  /** The names that its configuration gives it in traces. They are compared, never written. */
  final Set<String> tracedNames = new LinkedHashSet<>();

  /** Warnings with their places, for the terminal. */
  final List<String> warnings = new ArrayList<>();

  /** The services that its configuration names, each with the variable that names it. */
  final Map<ImportedServiceDraft, String> callees = new LinkedHashMap<>();

  boolean isExposed;
  int replicas = 1;
  int maxReplicas = 1;
  long cpuRequest;
  long cpuLimit;
  long memoryRequest;
  boolean needsOwnHost;
  boolean needsOwnZone;
  private boolean isDatabase;

  ImportedServiceDraft(String name, Place place) {
    this.name = name;
    this.place = place;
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

  void warning(Place source, String text) {
    warnings.add(source + ": " + text);
    lines.add(comment("warning: " + text));
  }

  void ignored(String text) {
    lines.add(comment("ignored: " + text));
  }

  /** Returns a comment that stays one line of ASCII, whatever the input calls its objects. */
  static String comment(String text) {
    String line = text.replaceAll("[^ -~]", "?");
    return "# " + (line.length() > 300 ? line.substring(0, 300) + "..." : line);
  }
}
