package dev.faultline.scenario.form;

import dev.faultline.diagnostic.CommonDiagnostics;
import dev.faultline.diagnostic.Diagnostic;
import dev.faultline.diagnostic.DiagnosticType;
import dev.faultline.scenario.tree.Place;
import dev.faultline.values.SharedKeyWarning;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * Caches large data files, and collects the notes and warnings about all data files of a scenario.
 * The cache matters because a sweep reads the scenario once for each point.
 */
public final class DataFileCache {
  private final Map<List<?>, TimeColumnReader.Result> parsed;
  private final Consumer<Path> listener;
  private final List<Diagnostic> diagnostics = new ArrayList<>();

  /** The keys without effect, by the path of their section. */
  private final Map<String, Set<String>> ignored = new LinkedHashMap<>();

  /** Those that cannot change a result; in the warning they would hide those that can. */
  private final Map<String, Set<String>> descriptive = new LinkedHashMap<>();

  private final List<Map.Entry<String, SharedKeyWarning>> warningsIfShared = new ArrayList<>();

  /** The other scenario files from which sections come, by their origin in a position. */
  private final Map<String, Path> sources = new LinkedHashMap<>();

  /** Creates an empty cache; the listener gets each named file before it is looked for. */
  public DataFileCache(Consumer<Path> listener) {
    this(new ConcurrentHashMap<>(), listener);
  }

  private DataFileCache(Map<List<?>, TimeColumnReader.Result> parsed, Consumer<Path> listener) {
    this.parsed = parsed;
    this.listener = listener;
  }

  /** Returns an instance for another scenario or thread, which shares only the cache. */
  public DataFileCache fork() {
    return new DataFileCache(parsed, listener);
  }

  /**
   * Returns the diagnostics, which may repeat.
   *
   * @param isShared whether a warning about a shared identity applies to the scenario
   */
  public List<Diagnostic> diagnostics(Predicate<SharedKeyWarning> isShared) {
    List<Diagnostic> all = new ArrayList<>(diagnostics);
    if (!descriptive.isEmpty()) {
      all.add(
          CommonDiagnostics.INPUT_READ.of(
              "these names, addresses and formats are not used: " + listed(descriptive)));
    }
    warningsIfShared.stream()
        .filter(each -> isShared.test(each.getValue()))
        .forEach(each ->
            all.add(about(each.getKey(), CommonDiagnostics.INPUT_IGNORED, each.getValue().text())));
    if (!ignored.isEmpty()) {
      all.add(
          CommonDiagnostics.SETTING_NOT_SIMULATED.of(
              "these keys are not simulated and have no effect: " + listed(ignored)));
    }
    return all;
  }

  private static String listed(Map<String, Set<String>> keys) {
    return keys.entrySet().stream()
        .map(section -> section.getKey() + ": " + String.join(", ", section.getValue()))
        .collect(Collectors.joining("; "))
        .replaceAll("\\R|\\p{Cc}", " ");
  }

  /** Makes the data files that another scenario file names relative to that file. */
  public void addSource(Path scenario) {
    sources.put(scenario.toString(), scenario);
  }

  Optional<Path> source(Place place) {
    return Optional.ofNullable(sources.get(place.origin()));
  }

  void reportFile(Path file) {
    listener.accept(file);
  }

  void ignore(String section, String key) {
    ignored.computeIfAbsent(section, path -> new TreeSet<>()).add(key);
  }

  void ignoreDescriptive(String section, String key) {
    descriptive.computeIfAbsent(section, path -> new TreeSet<>()).add(key);
  }

  void warnIfShared(String path, SharedKeyWarning warning) {
    warningsIfShared.add(Map.entry(path, warning));
  }

  void report(String path, String note, List<String> warnings) {
    diagnostics.add(about(path, CommonDiagnostics.INPUT_READ, note));
    warnings.forEach(warning -> warn(path, warning));
  }

  void warn(String path, String warning) {
    diagnostics.add(about(path, CommonDiagnostics.INPUT_IGNORED, warning));
  }

  private static Diagnostic about(String path, DiagnosticType type, String text) {
    return type.of(path + ": " + text.replaceAll("\\R", " ")).withSubject(path);
  }

  /** Returns the cache, keyed by the file, its size and time, and the read options. */
  Map<List<?>, TimeColumnReader.Result> parsed() {
    return parsed;
  }
}
