package dev.faultline.output.sweep;

import dev.faultline.output.record.AtomicFileWriter;
import dev.faultline.output.record.FolderLock;
import dev.faultline.output.record.OutputFiles;
import dev.faultline.output.record.RunFolder;
import dev.faultline.reports.page.Overview;
import dev.faultline.reports.page.ReportPage;
import dev.faultline.reports.plot.ReportException;
import dev.faultline.reports.sweep.SweepCharts;
import dev.faultline.simulation.RunResult;
import dev.faultline.sweep.RunSummary;
import dev.faultline.sweep.Sweep;
import dev.faultline.sweep.SweepStore;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The files of a sweep: the journal that it resumes from, its tables and its charts. */
public final class SweepFolder implements SweepStore {
  private static final int LONGEST_NAME = 60;

  private final Path path;
  private final OutputFiles files;
  private final SweepRunJournal runs;
  private final SweepRunJournal loads;
  private final SweepRunJournal flows;

  /** Uses the sweep's folder below {@code out}, as a part of a command's output. */
  public SweepFolder(Path out, Sweep sweep, OutputFiles files) {
    this(files.avoidingInputs(path(out, sweep), input -> input.endsWith("sweep.csv")), files);
  }

  /** Uses exactly this folder, such as that of a shard. */
  public SweepFolder(Path path, OutputFiles files) {
    this.files = files;
    this.path = path;
    this.runs = new SweepRunJournal(path.resolve("runs.journal"));
    this.loads = new SweepRunJournal(path.resolve("servers.journal"));
    this.flows = new SweepRunJournal(path.resolve("goodput.journal"));
  }

  private static Path path(Path out, Sweep sweep) {
    String name =
        sweep.grid().axes().isEmpty()
            ? "sweep"
            : sweep.grid().axes().stream()
                .map(sweep.grid()::key)
                .sorted()
                .collect(Collectors.joining("-", "sweep-", ""));
    return RunFolder.ofScenario(
        RunFolder.ofScenario(out, sweep.name()),
        name.substring(0, Math.min(name.length(), LONGEST_NAME)));
  }

  /** Returns whether all these runs are stored. */
  public boolean hasAll(List<Sweep.Run> wanted) throws IOException {
    Set<String> keys = keys(wanted.stream());
    return runs.present(keys).equals(keys);
  }

  /** Copies the journal entries of the sweep that this folder lacks from other folders. */
  public void addAll(Sweep sweep, List<SweepFolder> others) throws IOException {
    List<Function<SweepFolder, SweepRunJournal>> journals =
        List.of(folder -> folder.loads, folder -> folder.flows, folder -> folder.runs);
    for (Function<SweepFolder, SweepRunJournal> journal : journals) {
      Set<String> lacking = new HashSet<>(keys(sweep.runs().stream()));
      lacking.removeAll(journal.apply(this).present(lacking));
      for (SweepFolder other : others) {
        journal.apply(this).addAll(journal.apply(other), lacking);
      }
    }
  }

  public Path path() {
    return path;
  }

  /** Locks the folder; throws if another sweep is writing to it, or it cannot be written. */
  public FolderLock lock() throws IOException {
    return FolderLock.take(path, "sweep");
  }

  /** Creates the folder if necessary, and returns the finished runs in its journal by key. */
  @Override
  public Map<String, RunSummary> open(Sweep sweep) throws IOException {
    Files.createDirectories(path);
    AtomicFileWriter.tryOut(path.resolve("sweep.csv"));
    for (SweepRunJournal journal : List.of(runs, loads, flows)) {
      journal.prepare(files);
    }
    return runs.read(keys(sweep.runs().stream()), RunSummary.class);
  }

  /** Returns the runs that are not done, or that lack the time series that a chart now needs. */
  @Override
  public List<Sweep.Run> left(Sweep sweep, Map<String, RunSummary> done) throws IOException {
    Set<String> mapped = loads.present(keys(sweep.runs().stream()));
    Set<String> charted = flows.present(keys(sweep.runs().stream()));
    return sweep.runs().stream()
        .filter(run -> {
          RunSummary summary = done.get(run.key());
          return summary == null
              || (needsMaps(sweep, run, summary) && !mapped.contains(run.key()))
              || (needsFlow(sweep, run, summary) && !charted.contains(run.key()));
        })
        .toList();
  }

  private static boolean needsMaps(Sweep sweep, Sweep.Run run, RunSummary summary) {
    return SweepJournalEntry.hasLoads(summary) && isCharted(sweep, run);
  }

  private static boolean needsFlow(Sweep sweep, Sweep.Run run, RunSummary summary) {
    return SweepJournalEntry.hasFlow(summary) && isCharted(sweep, run);
  }

  /** Returns whether the charts of the sweep show this run over time. */
  public static boolean isCharted(Sweep sweep, Sweep.Run run) {
    return run.seed() == sweep.seeds().first() && SweepChartData.isDetailed(run.point(), sweep);
  }

  private static Set<String> keys(Stream<Sweep.Run> runs) {
    return runs.map(Sweep.Run::key).collect(Collectors.toSet());
  }

  /** Stores a finished run. Any thread may call this. */
  @Override
  public void keep(Sweep sweep, Sweep.Run run, RunSummary summary, RunResult result)
      throws IOException {
    keep(run, SweepJournalEntry.of(summary, result, isCharted(sweep, run)));
  }

  /** Stores a run that may have finished elsewhere. */
  public void keep(Sweep.Run run, SweepJournalEntry entry) throws IOException {
    if (entry.loads().isPresent()) {
      loads.append(run.key(), entry.loads().get());
    }
    if (entry.flow().isPresent()) {
      flows.append(run.key(), entry.flow().get());
    }
    runs.append(run.key(), entry.summary());
  }

  /**
   * Writes tables and charts in place of earlier ones.
   *
   * @param complaints receives the error if charts cannot be drawn; the tables are still written
   * @return the main chart, if there is one
   */
  public Optional<Path> write(SweepReport report, Consumer<String> complaints) throws IOException {
    files.update(path.resolve("sweep.csv"), new SweepCsvTable(report.result()).csv());
    files.update(path.resolve("sweep.json"), SweepJson.of(report));
    List<String> charts = draw(report, complaints);
    files.update(markdown(), SweepMarkdown.of(report, charts));
    return charts.stream().findFirst().map(name -> path.resolve(name + ".png"));
  }

  /** Writes the report page, with the charts that {@link #write} has drawn, and returns it. */
  public Path writePage(SweepReport report, boolean failsOnMiss) throws IOException {
    List<Path> drawn =
        SweepCharts.NAMES.stream()
            .map(name -> path.resolve(name + ".svg"))
            .filter(Files::exists)
            .toList();
    Overview overview =
        SweepOverview.of(report, failsOnMiss).withCharts(Overview.Chart.readAll(drawn));
    String title = "sweep " + report.result().sweep().name();
    files.update(
        path,
        fresh ->
            ReportPage.write(
                fresh.resolve(ReportPage.FILE),
                title,
                "Faultline " + report.version(),
                overview,
                List.of()));
    return path.resolve(ReportPage.FILE);
  }

  /** Returns the Markdown file with all tables and charts, which {@link #write} writes. */
  Path markdown() {
    return path.resolve("sweep.md");
  }

  /** Returns the goodput chart, which {@link #write} draws if the runs have faults. */
  public Optional<Path> goodput() {
    return Optional.of(path.resolve("goodput.png")).filter(Files::exists);
  }

  /** Returns the charts of a system's own curves and figures that {@link #write} has drawn. */
  public List<Path> figures() {
    return Stream.of("curves.png", "figures.png").map(path::resolve).filter(Files::exists).toList();
  }

  private List<String> draw(SweepReport report, Consumer<String> complaints) throws IOException {
    files.remove(
        path,
        SweepCharts.NAMES.stream()
            .flatMap(name -> Stream.of(name + ".png", name + ".svg"))
            .toList());
    try {
      List<String> drawn = new ArrayList<>();
      files.update(
          path,
          fresh ->
              drawn.addAll(
                  SweepCharts.write(
                      new SweepChartData(report).view(loads, flows),
                      SweepMetricTables.of(report.result()).data(),
                      fresh)));
      return drawn;
    } catch (ReportException e) {
      files.reportMissingCharts(e, complaints);
      return List.of();
    }
  }
}
