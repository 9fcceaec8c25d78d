package dev.faultline.cli.record;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.SequencedMap;
import tools.jackson.core.exc.JacksonIOException;

/**
 * The files of runs that were compared: {@code comparison.json}, the chart, and a folder for each
 * run that {@code replay} takes.
 */
public final class ComparisonFolder {
  public static final String COMPARISON = "comparison.json";

  private ComparisonFolder() {}

  /** The name of the folder of a run: its place and what it is called, as far as files can be. */
  public static Path ofRun(Path folder, int place, String name) {
    return RunFolder.ofScenario(folder, place + "-" + name);
  }

  /**
   * Writes everything, in place of what an earlier comparison left.
   *
   * @param json the contents of {@code comparison.json}
   * @param runs what is written about each run, by the folder of {@link #ofRun}
   * @throws IOException when the disk is full or cannot be written
   */
  public static void write(
      Path folder,
      String json,
      SequencedMap<Path, RunFolder.Contents> runs,
      RunFolder.Illustrator illustrator)
      throws IOException {
    try {
      WholeFolder.write(
          folder,
          fresh -> {
            Files.writeString(fresh.resolve(COMPARISON), json, StandardCharsets.UTF_8);
            for (var run : runs.entrySet()) {
              Path inside = fresh.resolve(folder.relativize(run.getKey()));
              Files.createDirectories(inside);
              RunFolder.fill(inside, run.getValue());
            }
            illustrator.draw(fresh);
          });
    } catch (JacksonIOException e) {
      throw e.getCause();
    }
  }
}
