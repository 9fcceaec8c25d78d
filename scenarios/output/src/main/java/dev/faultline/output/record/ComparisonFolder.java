package dev.faultline.output.record;

import dev.faultline.reports.plot.ParallelTasks;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.SequencedMap;

/** Writes a comparison's {@code comparison.json}, its chart, and a replayable folder per run. */
public final class ComparisonFolder {
  public static final String COMPARISON = "comparison.json";

  private ComparisonFolder() {}

  /** Returns the folder of a run, named after its position and its sanitized name. */
  public static Path ofRun(Path folder, int place, String name) {
    return RunFolder.ofScenario(folder, place + "-" + name);
  }

  /**
   * Writes all files, replacing those of an earlier comparison.
   *
   * @param json the contents of {@code comparison.json}
   * @param runs the files of each run, keyed by the folder from {@link #ofRun}
   */
  public static void write(
      Path folder,
      String json,
      SequencedMap<Path, RunFolder.Contents> runs,
      RunFolder.Illustrator illustrator)
      throws IOException {
    write(folder, json, runs, illustrator, OutputFiles.withNotesOnStandardError());
  }

  /** Writes all files as a part of a command's output. */
  public static void write(
      Path folder,
      String json,
      SequencedMap<Path, RunFolder.Contents> runs,
      RunFolder.Illustrator illustrator,
      OutputFiles output)
      throws IOException {
    output.writeFolder(
        folder,
        fresh -> {
          Files.writeString(fresh.resolve(COMPARISON), json, StandardCharsets.UTF_8);
          try (ParallelTasks tasks = new ParallelTasks()) {
            List<FileTask> files = new ArrayList<>();
            for (var run : runs.entrySet()) {
              Path inside = fresh.resolve(folder.relativize(run.getKey()));
              Files.createDirectories(inside);
              files.add(FileTask.start(tasks, () -> RunFolder.fill(inside, run.getValue())));
            }
            illustrator.draw(fresh);
            for (FileTask each : files) {
              each.await();
            }
          }
        });
  }
}
