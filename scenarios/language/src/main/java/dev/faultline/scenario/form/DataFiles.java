package dev.faultline.scenario.form;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * The data files that were read for a scenario, with what the user is to be told about them. A
 * section may be read several times, and a sweep reads the scenario for each point, so large files
 * are kept once they are parsed.
 */
public final class DataFiles {
  private final Map<List<?>, TimesFile.Result> parsed;
  private final List<String> remarks = new ArrayList<>();

  /** None has been read yet. */
  public DataFiles() {
    this(new ConcurrentHashMap<>());
  }

  private DataFiles(Map<List<?>, TimesFile.Result> parsed) {
    this.parsed = parsed;
  }

  /** For another scenario, on any thread: it shares the parsed files and has its own remarks. */
  public DataFiles fork() {
    return new DataFiles(parsed);
  }

  /** Lines that begin with {@code note: } or {@code warning: }; they may recur. */
  public List<String> remarks() {
    return List.copyOf(remarks);
  }

  void report(String path, Remark remark) {
    String kind = remark.warning() ? "warning: " : "note: ";
    remarks.add(kind + path + ": " + remark.text().replaceAll("\\R", " "));
  }

  /** Results by everything that they depend on. */
  Map<List<?>, TimesFile.Result> parsed() {
    return parsed;
  }
}
