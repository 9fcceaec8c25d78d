package dev.faultline.scenario.form;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * The data files that were read for a scenario, with the notes and warnings about them. A section
 * may be read several times, and a sweep reads the scenario for each point, so large files are
 * cached.
 */
public final class DataFiles {
  private final Map<List<?>, TimeColumnReader.Result> parsed;
  private final List<String> remarks = new ArrayList<>();

  /** Creates an empty cache. */
  public DataFiles() {
    this(new ConcurrentHashMap<>());
  }

  private DataFiles(Map<List<?>, TimeColumnReader.Result> parsed) {
    this.parsed = parsed;
  }

  /** Returns an instance for another scenario or thread, with this cache and its own remarks. */
  public DataFiles fork() {
    return new DataFiles(parsed);
  }

  /** Returns lines that begin with {@code note: } or {@code warning: }; they may repeat. */
  public List<String> remarks() {
    return List.copyOf(remarks);
  }

  void report(String path, DataFileDiagnostic remark) {
    String kind = remark.warning() ? "warning: " : "note: ";
    remarks.add(kind + path + ": " + remark.text().replaceAll("\\R", " "));
  }

  /** Returns the cache, whose keys contain everything that a result depends on. */
  Map<List<?>, TimeColumnReader.Result> parsed() {
    return parsed;
  }
}
