package dev.faultline.output.record;

import dev.faultline.campaign.shrink.MissedGate;
import dev.faultline.execution.CompletedRun;
import dev.faultline.execution.RecordingRerunResult;
import dev.faultline.execution.ReplayDivergence;
import dev.faultline.execution.RunRecording;
import dev.faultline.recording.NodeLog;
import dev.faultline.reports.page.PageRun;
import dev.faultline.reports.page.ReportPage;
import dev.faultline.reports.plot.ParallelTasks;
import dev.faultline.scenario.Protocols;
import dev.faultline.scenario.Scenario;
import dev.faultline.scenario.file.ScenarioWriter;
import dev.faultline.service.Service;
import dev.faultline.simulation.loading.PluginLoader;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * Writes the files of a run into a temporary folder and then moves it into place, so that readers
 * never see a partial result.
 */
public final class RunFolder {
  public static final String RESULT = "result.json";
  public static final String SCENARIO = "scenario.yaml";

  /** The scenario that a recording came from, with the roles and rules of its faults. */
  public static final String GENERATED = "generated.yaml";

  public static final String CHECKPOINTS = "checkpoints.txt";
  public static final String TRACE = "trace.jsonl";
  public static final String LATEST = "latest";

  public static final String HISTORY = "history.jsonl";

  private static final Pattern NAME = Pattern.compile("seed--?\\d+(-\\d+)?\\s*");

  /** The folder of all runs of the scenario. */
  private final Path runs;

  private final Path folder;
  private final OutputFiles files;

  /** Draws the charts of a run into a folder. */
  public interface Illustrator {
    void draw(Path folder) throws IOException;
  }

  /**
   * The contents of a run's folder.
   *
   * @param json the contents of {@code result.json}
   * @param yaml the contents of {@code scenario.yaml}
   * @param origin the scenario as it was stated, if the run missed a gate; {@code shrink} reads it
   * @param service the service that the clients used; empty without clients
   * @param trace the steps before the first violation, or before the end if that was requested
   * @param page the data of {@code report.html}; empty when there is no memory for it
   * @param divergence where the rerun for the page and the trace differed; both are then omitted
   * @param logs the nodes' logs, which are recorded together with the page
   */
  public record Contents(
      CompletedRun run,
      String json,
      String yaml,
      Optional<String> origin,
      Optional<Service> service,
      Optional<Trace> trace,
      Optional<PageRun> page,
      Optional<ReplayDivergence> divergence,
      List<NodeLog> logs) {

    private static List<NodeLog> logsOf(Optional<PageRun> page) {
      return page.map(shown -> shown.account().recording().logs()).orElse(List.of());
    }

    /** Returns the contents without the report page and the trace, which require a rerun. */
    public static Contents unrecorded(
        CompletedRun run, Protocols protocols, String version, String replay) {
      Scenario recording = run.scenario().recording(run.result(), version);
      ScenarioWriter writer = new ScenarioWriter(protocols);
      String yaml = writer.print(recording, Optional.empty());
      Optional<String> origin =
          Optional.of(run.scenario())
              .filter(stated -> stated.recorded().isEmpty() && MissedGate.in(stated, run.result()))
              .map(stated -> writer.print(stated, Optional.empty()));
      Optional<Service> service = protocols.service(run.scenario());
      String json = ResultJson.of(run, version, replay);
      return new Contents(
          run,
          json,
          yaml,
          origin,
          service,
          Optional.empty(),
          Optional.empty(),
          Optional.empty(),
          List.of());
    }

    /**
     * Returns a copy with the report page and the trace from a rerun.
     *
     * @param wanted the trace that was passed to the rerun; empty if no trace is wanted
     */
    public Contents with(
        RecordingRerunResult again, Optional<Trace> wanted, String version, String replay) {
      Optional<RunRecording> recorded = again.recording();
      Optional<PageRun> shown =
          recorded.map(each -> ReportPageDataAssembler.of(each, version, replay));
      Optional<Trace> steps =
          again.traced()
              ? wanted
              : recorded.flatMap(each -> wanted.map(kind -> kind.withStepsOf(each.recording())));
      return new Contents(
          run, json, yaml, origin, service, steps, shown, again.divergence(), logsOf(shown));
    }

    /** Returns a copy without the page, which releases its recording. */
    public Contents withoutPage() {
      return new Contents(
          run, json, yaml, origin, service, trace, Optional.empty(), divergence, logs);
    }

    /** Describes the {@link #divergence}, if there is one. */
    public Optional<String> nondeterminism() {
      return divergence.map(where ->
          "the same seed ran differently when it was repeated for "
              + ReportPage.FILE
              + " and "
              + TRACE
              + ", so they are left out. The runs differ between event "
              + where.same().events()
              + " and event "
              + where.different().events()
              + "; look for state that outlives a run, such as a static field");
    }
  }

  /** Locates the folder of the named scenario's run below the root output folder. */
  public RunFolder(Path out, String scenario, long seed) {
    this(out, scenario, seed, OutputFiles.withNotesOnStandardError());
  }

  /** Like {@link #RunFolder(Path, String, long)}, as a part of a command's output. */
  public RunFolder(Path out, String scenario, long seed, OutputFiles files) {
    this(ofScenario(out, scenario).resolve("seed-" + seed), files);
  }

  private RunFolder(Path folder, OutputFiles files) {
    this.runs = folder.resolveSibling("");
    this.folder = folder;
    this.files = files;
  }

  /**
   * Returns this folder, or one beside it if the run would replace one of the command's inputs.
   *
   * @param yaml the new {@code scenario.yaml}; a recording that is run again stays the same
   */
  public RunFolder avoidingInputs(String yaml) {
    return new RunFolder(
        files.avoidingInputs(
            folder,
            input ->
                ResultFileNames.includes(input)
                    && !(input.endsWith(SCENARIO) && FilePaths.hasText(input, yaml))),
        files);
  }

  OutputFiles files() {
    return files;
  }

  public Path path() {
    return folder;
  }

  /** Returns the folder below {@code out} that holds all runs of a scenario; sanitizes the name. */
  public static Path ofScenario(Path out, String scenario) {
    String name = scenario.replaceAll("[^\\p{L}\\p{M}\\p{N}._-]+", "-");
    return out.resolve(name.isEmpty() || name.startsWith(".") ? "_" + name : name);
  }

  /** Writes all files, replacing those of an earlier run of the same seed. */
  public void write(Contents contents, Illustrator illustrator) throws IOException {
    files.writeFolder(
        folder,
        fresh -> {
          try (ParallelTasks tasks = new ParallelTasks()) {
            FileTask others = FileTask.start(tasks, () -> fill(fresh, contents));
            if (contents.page().isPresent()) {
              writePage(fresh, contents.page().get());
            }
            illustrator.draw(fresh);
            if (contents.origin().isEmpty()) {
              copyOrigin(fresh, contents.yaml());
            }
            others.await();
          }
        });
    pointLatest();
  }

  /**
   * A recording does not know the scenario that it came from, but the folder that holds it does.
   */
  private void copyOrigin(Path fresh, String recording) throws IOException {
    List<Path> copies = new ArrayList<>(files.inputs());
    copies.add(folder.resolve(SCENARIO));
    for (Path input : copies) {
      Path origin = input.resolveSibling(GENERATED);
      if (FilePaths.hasText(input, recording)
          && Files.exists(origin)
          && FolderChecksums.of(FilePaths.parent(input)).isUnedited(origin)) {
        Files.copy(origin, fresh.resolve(GENERATED));
        return;
      }
    }
  }

  /** Like {@link #write} for a run that hung: writes only its scenario and its page, if any. */
  public void writeUnended(String yaml, Optional<PageRun> page) throws IOException {
    files.writeFolder(
        folder,
        fresh -> {
          Files.writeString(fresh.resolve(SCENARIO), yaml, StandardCharsets.UTF_8);
          if (page.isPresent()) {
            NodeLogFileWriter.write(fresh, page.get().account().recording().logs());
            ReportPageDataAssembler.write(fresh, page.get());
          }
        });
    pointLatest();
  }

  /** Writes the page, or omits it if memory runs out; the other files are still useful. */
  private static void writePage(Path fresh, PageRun page) throws IOException {
    try {
      ReportPageDataAssembler.write(fresh, page);
    } catch (OutOfMemoryError full) {
      Files.deleteIfExists(fresh.resolve(ReportPage.FILE));
    }
  }

  /** Writes all files but charts and page. It reads no lazy figures, so any thread may call it. */
  static void fill(Path fresh, Contents contents) throws IOException {
    CompletedRun run = contents.run();
    Files.writeString(fresh.resolve(RESULT), contents.json(), StandardCharsets.UTF_8);
    Files.writeString(fresh.resolve(SCENARIO), contents.yaml(), StandardCharsets.UTF_8);
    if (contents.origin().isPresent()) {
      Files.writeString(fresh.resolve(GENERATED), contents.origin().get());
    }
    NodeLogFileWriter.write(fresh, contents.logs());
    CheckpointFile.write(fresh.resolve(CHECKPOINTS), run);
    if (contents.service().isPresent() && run.result().hasHistory()) {
      HistoryFileWriter.write(fresh.resolve(HISTORY), run.result(), contents.service().get());
    }
    for (RunOutputPlugin plugin : PluginLoader.providers(RunOutputPlugin.class)) {
      plugin.writeFiles(fresh, contents);
    }
    if (contents.trace().isPresent()) {
      contents.trace().get().write(fresh.resolve(TRACE));
    }
  }

  /** Points {@code latest} at this run: a symbolic link, or else a file with the run's name. */
  private void pointLatest() throws IOException {
    Path latest = runs.resolve(LATEST);
    if (isUsers(latest)) {
      files.keep(latest, latest);
    }
    Path pointer = Files.createTempFile(runs, "." + LATEST + "-", "");
    try {
      Files.delete(pointer);
      Files.createSymbolicLink(pointer, folder.getFileName());
    } catch (UnsupportedOperationException | FileSystemException e) {
      Files.writeString(pointer, folder.getFileName() + "\n", StandardCharsets.UTF_8);
    }
    Files.move(
        pointer, latest, StandardCopyOption.ATOMIC_MOVE, StandardCopyOption.REPLACE_EXISTING);
  }

  private static boolean isUsers(Path latest) throws IOException {
    if (Files.isSymbolicLink(latest)) {
      return !NAME.matcher(Files.readSymbolicLink(latest).toString()).matches();
    }
    return Files.isDirectory(latest, LinkOption.NOFOLLOW_LINKS)
        || (Files.isRegularFile(latest) && !FilePaths.hasOnly(latest, NAME.asMatchPredicate()));
  }
}
