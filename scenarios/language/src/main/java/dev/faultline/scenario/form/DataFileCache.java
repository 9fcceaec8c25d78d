package dev.faultline.scenario.form;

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
  private final List<String> remarks = new ArrayList<>();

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
   * Returns lines that begin with {@code note: } or {@code warning: }; they may repeat.
   *
   * @param isShared whether a warning about a shared identity applies to the scenario
   */
  public List<String> remarks(Predicate<SharedKeyWarning> isShared) {
    List<String> all = new ArrayList<>(remarks);
    if (!descriptive.isEmpty()) {
      all.add("note: these names, addresses and formats are not used: " + listed(descriptive));
    }
    warningsIfShared.stream()
        .filter(each -> isShared.test(each.getValue()))
        .forEach(each -> all.add("warning: " + each.getKey() + ": " + each.getValue().text()));
    if (!ignored.isEmpty()) {
      all.add("warning: these keys are not simulated and have no effect: " + listed(ignored));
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
    add("note: " + path, note);
    warnings.forEach(warning -> warn(path, warning));
  }

  void warn(String path, String warning) {
    add("warning: " + path, warning);
  }

  private void add(String prefix, String text) {
    remarks.add(prefix + ": " + text.replaceAll("\\R", " "));
  }

  /** Returns the cache, keyed by the file, its size and time, and the read options. */
  Map<List<?>, TimeColumnReader.Result> parsed() {
    return parsed;
  }
}
