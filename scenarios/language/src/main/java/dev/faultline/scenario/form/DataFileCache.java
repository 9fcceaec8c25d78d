package dev.faultline.scenario.form;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Caches large data files, and collects the notes and warnings about all data files of a scenario.
 * The cache matters because a sweep reads the scenario once for each point.
 */
public final class DataFileCache {
  private final Map<List<?>, TimeColumnReader.Result> parsed;
  private final List<String> remarks = new ArrayList<>();

  /** The keys without effect, by the path of their section. */
  private final Map<String, Set<String>> ignored = new LinkedHashMap<>();

  public DataFileCache() {
    this(new ConcurrentHashMap<>());
  }

  private DataFileCache(Map<List<?>, TimeColumnReader.Result> parsed) {
    this.parsed = parsed;
  }

  /** Returns an instance for another scenario or thread, which shares only the cache. */
  public DataFileCache fork() {
    return new DataFileCache(parsed);
  }

  /** Returns lines that begin with {@code note: } or {@code warning: }; they may repeat. */
  public List<String> remarks() {
    if (ignored.isEmpty()) {
      return List.copyOf(remarks);
    }
    String keys =
        ignored.entrySet().stream()
            .map(section -> section.getKey() + ": " + String.join(", ", section.getValue()))
            .collect(Collectors.joining("; "))
            .replaceAll("\\R|\\p{Cc}", " ");
    return Stream.concat(
            remarks.stream(),
            Stream.of("warning: these keys are not simulated and have no effect: " + keys))
        .toList();
  }

  void ignore(String section, String key) {
    ignored.computeIfAbsent(section, path -> new TreeSet<>()).add(key);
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
