package dev.faultline.scenario.form;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Caches large data files, and collects the notes and warnings about all data files of a scenario.
 * The cache matters because a sweep reads the scenario once for each point.
 */
public final class DataFiles {
  private final Map<List<?>, TimeColumnReader.Result> parsed;
  private final List<String> remarks = new ArrayList<>();

  public DataFiles() {
    this(new ConcurrentHashMap<>());
  }

  private DataFiles(Map<List<?>, TimeColumnReader.Result> parsed) {
    this.parsed = parsed;
  }

  /** Returns an instance for another scenario or thread, which shares only the cache. */
  public DataFiles fork() {
    return new DataFiles(parsed);
  }

  /** Returns lines that begin with {@code note: } or {@code warning: }; they may repeat. */
  public List<String> remarks() {
    return List.copyOf(remarks);
  }

  void report(String path, String note, List<String> warnings) {
    add("note: " + path, note);
    warnings.forEach(warning -> add("warning: " + path, warning));
  }

  private void add(String prefix, String text) {
    remarks.add(prefix + ": " + text.replaceAll("\\R", " "));
  }

  /** Returns the cache, keyed by the file, its size and time, and the read options. */
  Map<List<?>, TimeColumnReader.Result> parsed() {
    return parsed;
  }
}
