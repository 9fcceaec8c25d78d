package dev.faultline.output.support;

import dev.faultline.output.fuzz.CampaignFolder;
import dev.faultline.output.record.FolderChecksums;
import dev.faultline.output.record.RunFolder;
import dev.faultline.scenario.ScenarioException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** The YAML files of a folder and its subfolders, in the order of their paths. */
public final class ScenarioFolder {
  private static final String DEFAULT_OUT = "faultline-out";

  /** The files that describe the same run or failure as the folder's main scenario file. */
  private static final Set<String> VARIANTS =
      Set.of(
          RunFolder.SCENARIO,
          RunFolder.GENERATED,
          CampaignFolder.MINIMAL,
          CampaignFolder.FOUND,
          CampaignFolder.PASSING);

  private final Path out;
  private final Set<Path> visited = new HashSet<>();
  private final List<Path> files = new ArrayList<>();
  private final List<Path> results = new ArrayList<>();

  private ScenarioFolder(Path out) {
    this.out = out;
  }

  /**
   * Reads the folder that an argument names.
   *
   * @param out the command's own folder of results
   * @return empty if the argument names no folder, or that of a recorded run or a failure
   * @throws ScenarioException if the folder or a subfolder cannot be read
   */
  public static Optional<ScenarioFolder> of(String argument, Path out) {
    Path root;
    try {
      root = Path.of(argument);
    } catch (InvalidPathException e) {
      return Optional.empty();
    }
    // An empty argument, as from an unset variable, must not stand for the working directory.
    if (argument.isEmpty() || !Files.isDirectory(root)) {
      return Optional.empty();
    }
    ScenarioFolder folder = new ScenarioFolder(out);
    try {
      folder.read(root);
    } catch (IOException e) {
      throw new ScenarioException(argument + ": " + FileErrors.explain(e));
    }
    boolean isOneRun =
        ScenarioFinder.first(root::resolve).map(List::of).equals(Optional.of(folder.files))
            || (folder.files.isEmpty() && hasRuns(root));
    return isOneRun ? Optional.empty() : Optional.of(folder);
  }

  /** Returns the files that may be scenarios; a recorded run or a failure has only one. */
  public List<Path> files() {
    return List.copyOf(files);
  }

  /** Returns the subfolders that were left out because they hold the results of commands. */
  public List<Path> results() {
    return List.copyOf(results);
  }

  private void read(Path folder) throws IOException {
    // Symbolic links may form a cycle.
    if (!visited.add(folder.toRealPath())) {
      return;
    }
    Optional<Path> main = ScenarioFinder.first(folder::resolve);
    // A copy may lack the checksums, and may have been made into a folder of other scenarios.
    boolean hasVariants =
        main.isPresent()
            && Stream.of(RunFolder.RESULT, CampaignFolder.TEXT)
                .anyMatch(name -> Files.exists(folder.resolve(name)));
    Predicate<Path> isWritten =
        isWrittenByFaultline(folder) ? FolderChecksums.of(folder)::lists : any -> false;
    for (Path entry : entries(folder)) {
      if (Files.isDirectory(entry)) {
        if (holdsResults(entry) || (hasRuns(folder) && isWrittenByFaultline(entry))) {
          results.add(entry);
        } else {
          read(entry);
        }
      } else if (isYaml(entry)) {
        boolean isResult =
            isWritten.test(entry)
                || (hasVariants && VARIANTS.contains(entry.getFileName().toString()));
        if (!isResult || main.equals(Optional.of(entry))) {
          files.add(entry);
        }
      }
    }
  }

  private static boolean isYaml(Path file) {
    return file.getFileName().toString().matches("(?is).*\\.ya?ml");
  }

  private static List<Path> entries(Path folder) throws IOException {
    try (Stream<Path> all = Files.list(folder)) {
      return all.filter(entry -> !entry.getFileName().toString().startsWith("."))
          .sorted(Comparator.comparing(Path::toString))
          .toList();
    }
  }

  private boolean holdsResults(Path folder) throws IOException {
    return folder.endsWith(DEFAULT_OUT)
        || (Files.exists(out) && Files.isSameFile(folder, out))
        || isOfManyRuns(folder);
  }

  /** Recognizes a campaign, a sweep or a comparison, unless a user has put scenarios there. */
  private static boolean isOfManyRuns(Path folder) throws IOException {
    if (!isWrittenByFaultline(folder)
        || hasRuns(folder)
        || ScenarioFinder.first(folder::resolve).isPresent()) {
      return false;
    }
    return entries(folder).stream()
        .filter(ScenarioFolder::isYaml)
        .allMatch(FolderChecksums.of(folder)::lists);
  }

  private static boolean isWrittenByFaultline(Path folder) {
    return Files.exists(folder.resolve(FolderChecksums.FILE));
  }

  /** Returns whether this is the folder of all runs of one scenario. */
  private static boolean hasRuns(Path folder) {
    Path latest = folder.resolve(RunFolder.LATEST);
    return Files.isRegularFile(latest)
        || Files.exists(latest.resolve(RunFolder.RESULT))
        || Files.isSymbolicLink(latest);
  }
}
