package dev.faultline.output.fuzz;

import dev.faultline.campaign.fuzz.FailureFiles;
import dev.faultline.campaign.swarm.CodeCoverage;
import dev.faultline.output.record.FolderLock;
import dev.faultline.output.record.NodeLogFileWriter;
import dev.faultline.output.record.OutputFiles;
import dev.faultline.output.record.RunFolder;
import dev.faultline.recording.NodeLog;
import dev.faultline.reports.page.ReportPage;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** The output folder of a campaign, locked while the campaign runs. */
public final class CampaignFolder implements AutoCloseable {
  /** The file with the shrunk scenario of a failure. */
  public static final String MINIMAL = "minimal.yaml";

  /** The file with the recorded run of a failure, before shrinking. */
  public static final String FOUND = FailureFiles.FOUND;

  /** The file with the scenario of the nearest run that passes. */
  public static final String PASSING = "passing.yaml";

  /** The file with the human-readable description of a failure. */
  public static final String TEXT = FailureFiles.TEXT;

  /** The file with the scenario of a hung or nondeterministic run. */
  public static final String SCENARIO = FailureFiles.SCENARIO;

  /** The file that lists the code of programs which no seed has run. */
  static final String COVERAGE = "coverage.txt";

  /** The folder of the regression corpus. */
  public static final String GRAVEYARD = "graveyard";

  private static final String NAME = "fuzz";

  private final Path folder;
  private final FolderLock lock;
  private final OutputFiles output;

  private CampaignFolder(Path folder, FolderLock lock, OutputFiles output) {
    this.output = output;
    this.folder = folder;
    this.lock = lock;
  }

  /**
   * Creates the scenario's campaign folder below {@code out} if necessary, and locks it.
   *
   * @throws IOException when another campaign holds the lock, or it cannot be written
   */
  public static CampaignFolder open(Path out, String scenario) throws IOException {
    return open(out, scenario, OutputFiles.withNotesOnStandardError());
  }

  /** Opens a folder beside the usual one if the campaign would move an input to the corpus. */
  static CampaignFolder open(Path out, String scenario, OutputFiles output) throws IOException {
    Path folder =
        output.avoidingInputs(
            RunFolder.ofScenario(out, scenario).resolve(NAME), CampaignFolder::isInFinding);
    return new CampaignFolder(folder, FolderLock.take(folder, "campaign"), output);
  }

  /** Also opens a folder beside the usual one if that belongs to another scenario of this name. */
  static CampaignFolder open(Path out, String scenario, CampaignSource source, OutputFiles output)
      throws IOException {
    Path folder = find(RunFolder.ofScenario(out, scenario), source, output);
    FolderLock lock = FolderLock.take(folder, "campaign");
    try {
      source.recordIn(folder, output);
    } catch (IOException e) {
      lock.close();
      throw e;
    }
    return new CampaignFolder(folder, lock, output);
  }

  /** Returns whether the usual folder of this name belongs to another scenario. */
  public boolean isBesideAnother() {
    return !path().endsWith(NAME);
  }

  private static Path find(Path parent, CampaignSource source, OutputFiles output)
      throws IOException {
    List<Path> existing = new ArrayList<>();
    if (Files.isDirectory(parent)) {
      try (Stream<Path> entries = Files.list(parent)) {
        entries
            .filter(entry -> String.valueOf(entry.getFileName()).matches(NAME + "(-[0-9]+)?"))
            .filter(
                entry -> output.avoidingInputs(entry, CampaignFolder::isInFinding).equals(entry))
            .sorted()
            .forEach(existing::add);
      }
    }
    for (Path folder : existing) {
      if (source.owns(folder)) {
        return folder;
      }
    }
    for (Path folder : existing) {
      List<Path> failures = new ArrayList<>(new RegressionCorpus(folder).scenarios());
      failures.addAll(new RegressionCorpus(folder.resolve(GRAVEYARD)).scenarios());
      if (source.mayAdopt(folder, failures)) {
        return folder;
      }
    }
    Path unused = parent.resolve(NAME);
    for (int number = 2; Files.exists(unused); number++) {
      unused = parent.resolve(NAME + "-" + number);
    }
    return unused;
  }

  private static boolean isInFinding(Path file) {
    Path parent = file.resolveSibling("");
    return isFinding(parent) && !parent.resolveSibling("").endsWith(GRAVEYARD);
  }

  public Path path() {
    return folder;
  }

  /** Returns the subfolder of a finding. */
  public Path of(String finding) {
    return folder.resolve(finding);
  }

  /** Writes the files of a finding, given as contents by file name, replacing any earlier ones. */
  public void write(String finding, Map<String, String> files) throws IOException {
    output.writeFolder(
        of(finding),
        fresh -> {
          for (Map.Entry<String, String> file : files.entrySet()) {
            Files.write(
                fresh.resolve(file.getKey()), file.getValue().getBytes(StandardCharsets.UTF_8));
          }
        });
  }

  /** Adds the nodes' logs to the folder of a finding, if that was written. */
  public void writeLogs(String finding, List<NodeLog> logs) throws IOException {
    if (isFinding(of(finding))) {
      NodeLogFileWriter.addTo(of(finding), logs, output);
    }
  }

  public void write(CodeCoverage code) throws IOException {
    output.update(folder.resolve(COVERAGE), CodeCoverageFormatter.file(code));
  }

  /** Returns the regression corpus, which holds the failures of earlier campaigns. */
  public RegressionCorpus regressionCorpus() {
    return new RegressionCorpus(folder.resolve(GRAVEYARD));
  }

  /** Returns the place in the regression corpus of a failure's folder or file, if it is there. */
  public static Optional<Path> inRegressionCorpus(Path former) {
    return Stream.of(former, former.getParent())
        .filter(failure -> failure != null && failure.getFileName() != null)
        .flatMap(failure ->
            RegressionCorpus.newest(
                failure.resolveSibling(GRAVEYARD).resolve(failure.getFileName()))
                .map(moved -> moved.resolve(failure.relativize(former)))
                .stream())
        .filter(Files::exists)
        .findFirst();
  }

  /**
   * Moves the findings of the previous campaign into the regression corpus, deletes its report, and
   * returns their new folders.
   */
  public List<Path> moveFindingsToCorpus() throws IOException {
    output.remove(folder, List.of(ReportPage.FILE, COVERAGE));
    List<Path> moved = new ArrayList<>();
    for (Path finding : findings()) {
      moved.add(regressionCorpus().add(finding, output));
    }
    return moved;
  }

  private List<Path> findings() throws IOException {
    try (Stream<Path> entries = Files.list(folder)) {
      return entries.filter(CampaignFolder::isFinding).sorted().toList();
    }
  }

  /** Returns whether a path is a finding's folder. Hidden ones are left by interrupted writes. */
  private static boolean isFinding(Path entry) {
    return !String.valueOf(entry.getFileName()).startsWith(".")
        && !Files.isSymbolicLink(entry)
        && Files.isRegularFile(entry.resolve(TEXT));
  }

  @Override
  public void close() throws IOException {
    lock.close();
  }
}
