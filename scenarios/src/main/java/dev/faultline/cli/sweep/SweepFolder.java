package dev.faultline.cli.sweep;

import dev.faultline.cli.record.RunFolder;
import dev.faultline.cli.record.WholeFile;
import dev.faultline.sweep.Axis;
import dev.faultline.sweep.RunSummary;
import dev.faultline.sweep.Sweep;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The files of a sweep: the journal that it goes on from, its tables and its charts. */
public final class SweepFolder {
  private static final int LONGEST_NAME = 60;

  private final Sweep sweep;
  private final Path path;
  private final RunJournal runs;

  /** Named after what is varied, so that more values and seeds find what is there. */
  public SweepFolder(Path out, Sweep sweep) {
    String name =
        sweep.grid().axes().stream()
            .map(Axis::key)
            .sorted()
            .collect(Collectors.joining("-", "sweep-", ""));
    this.sweep = sweep;
    this.path =
        RunFolder.ofScenario(
            RunFolder.ofScenario(out, sweep.name()),
            name.substring(0, Math.min(name.length(), LONGEST_NAME)));
    this.runs = new RunJournal(path.resolve("runs.journal"));
  }

  public Path path() {
    return path;
  }

  /**
   * Makes the folder, or takes up what is in it.
   *
   * @return the runs of this sweep that are done, by their keys
   */
  public Map<String, RunSummary> open() throws IOException {
    Files.createDirectories(path);
    WholeFile.tryOut(path.resolve("sweep.csv"));
    return runs.read(keys(sweep.runs().stream()), RunSummary.class);
  }

  private static Set<String> keys(Stream<Sweep.Run> runs) {
    return runs.map(Sweep.Run::key).collect(Collectors.toSet());
  }

  /** Keeps a run that has just ended, on any thread. */
  public void keep(Sweep.Run run, RunSummary summary) throws IOException {
    runs.add(run.key(), summary);
  }

  /** Writes the tables, each as a whole. */
  public void write(SweepReport report) throws IOException {
    WholeFile.write(path.resolve("sweep.csv"), new RunTable(report.result()).csv());
    WholeFile.write(path.resolve("sweep.json"), SweepJson.of(report));
    WholeFile.write(path.resolve("sweep.md"), SweepMarkdown.of(report, List.of()));
  }
}
