package dev.faultline.cli.fuzz;

import dev.faultline.cli.record.FolderLock;
import dev.faultline.cli.record.RunFolder;
import dev.faultline.cli.record.WholeFolder;
import dev.faultline.reports.page.ReportPage;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** The folder of a campaign, which belongs to one campaign at a time. */
public final class CampaignFolder implements AutoCloseable {
  /** The smallest scenario that shows a failure. */
  public static final String MINIMAL = "minimal.yaml";

  /** The recorded run that shows a failure. */
  public static final String FOUND = "found.yaml";

  /** What a failure is about, for people. */
  public static final String TEXT = "failure.txt";

  /** What was being run when no result came of it. */
  public static final String SCENARIO = "scenario.yaml";

  /** The folder of what earlier campaigns found. */
  public static final String GRAVEYARD = "graveyard";

  private static final String NAME = "fuzz";

  private final Path folder;
  private final FolderLock lock;

  private CampaignFolder(Path folder, FolderLock lock) {
    this.folder = folder;
    this.lock = lock;
  }

  /**
   * Makes the folder, if it is not there, and takes it.
   *
   * @param out the folder of all results
   * @param scenario the name of the scenario
   * @throws IOException when another campaign has it, or it cannot be written
   */
  public static CampaignFolder open(Path out, String scenario) throws IOException {
    Path folder = RunFolder.ofScenario(out, scenario).resolve(NAME);
    return new CampaignFolder(folder, FolderLock.take(folder, "campaign"));
  }

  /** Where it is. */
  public Path path() {
    return folder;
  }

  /** Where the files of a finding are. */
  public Path of(String finding) {
    return folder.resolve(finding);
  }

  /**
   * Writes the files of a finding, in place of those that were there.
   *
   * @param files their contents by their names
   */
  public void write(String finding, Map<String, String> files) throws IOException {
    WholeFolder.write(
        of(finding),
        fresh -> {
          for (Map.Entry<String, String> file : files.entrySet()) {
            Files.writeString(
                fresh.resolve(file.getKey()), file.getValue(), StandardCharsets.UTF_8);
          }
        });
  }

  /** The failures of earlier campaigns. */
  public Graveyard graveyard() {
    return new Graveyard(folder.resolve(GRAVEYARD));
  }

  /** Moves what an earlier campaign found into the graveyard. */
  public void buryEarlierFindings() throws IOException {
    Files.deleteIfExists(folder.resolve(ReportPage.FILE));
    for (Path finding : findings()) {
      graveyard().bury(finding);
    }
  }

  private List<Path> findings() throws IOException {
    try (Stream<Path> entries = Files.list(folder)) {
      return entries.filter(CampaignFolder::isFinding).sorted().toList();
    }
  }

  /** A hidden folder is one whose writing was broken off. */
  private static boolean isFinding(Path entry) {
    return !entry.getFileName().toString().startsWith(".")
        && Files.isRegularFile(entry.resolve(TEXT));
  }

  @Override
  public void close() throws IOException {
    lock.close();
  }
}
