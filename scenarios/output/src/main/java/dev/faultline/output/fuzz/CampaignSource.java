package dev.faultline.output.fuzz;

import dev.faultline.output.record.FilePaths;
import dev.faultline.output.record.OutputFiles;
import dev.faultline.scenario.ScenarioException;
import dev.faultline.scenario.file.ScenarioLoader;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Where the scenario of a campaign comes from. A campaign's folder records it, so that another
 * scenario with the same name does not take over the regression corpus.
 *
 * <p>A file is recorded by two relative paths: from the folder, and from the working directory. The
 * first stays valid when a checkout moves together with its results, and the second when it moves
 * without them.
 */
public final class CampaignSource {
  private static final String RECORD = ".source";

  private final String protocol;
  private final Optional<Path> file;

  /** What is recorded for a scenario without a file of the user's. */
  private final String kind;

  private CampaignSource(String protocol, Optional<Path> file, String kind) {
    this.protocol = protocol;
    this.file = file;
    this.kind = kind;
  }

  /** Returns the source of a scenario that a command's options describe. */
  public static CampaignSource ofOptions(String protocol) {
    return new CampaignSource(protocol, Optional.empty(), "options");
  }

  /** Returns the source of a scenario file. The library's path differs between installations. */
  public static CampaignSource ofFile(String protocol, Path file, Optional<Path> library) {
    boolean isInLibrary =
        library
            .filter(folder -> FilePaths.real(file).startsWith(FilePaths.real(folder)))
            .isPresent();
    return new CampaignSource(
        protocol, isInLibrary ? Optional.empty() : Optional.of(file), "library");
  }

  /**
   * Returns whether a campaign's folder is recorded as that of this scenario, or of its copy in
   * another checkout.
   */
  boolean owns(Path folder) throws IOException {
    List<String> recorded = recorded(folder);
    if (file.isEmpty()) {
      return recorded.equals(List.of(kind));
    }
    Optional<Path> owner = existingFile(folder, recorded);
    if (owner.isEmpty() || !Files.isRegularFile(file.get())) {
      return recorded.equals(lines(folder));
    }
    return Files.isSameFile(owner.get(), file.get())
        || (recorded.getLast().equals(lines(folder).getLast())
            && Files.mismatch(owner.get(), file.get()) < 0);
  }

  /**
   * Returns whether this scenario may take over a folder: one of a release that recorded no source,
   * or one whose scenario was moved. Failures of other protocols show that it was another's.
   */
  boolean mayAdopt(Path folder, List<Path> failures) throws IOException {
    List<String> recorded = recorded(folder);
    return recorded.size() != 1
        && existingFile(folder, recorded).isEmpty()
        && (failures.isEmpty() || failures.stream().anyMatch(this::mayHaveCaused));
  }

  private boolean mayHaveCaused(Path failure) {
    try {
      return ScenarioLoader.protocol(failure).map(protocol::equals).orElse(true);
    } catch (ScenarioException unreadable) {
      return true; // The campaign reports it.
    }
  }

  void recordIn(Path folder, OutputFiles output) throws IOException {
    output.update(folder.resolve(RECORD), String.join("\n", lines(folder)) + "\n");
  }

  private List<String> lines(Path folder) {
    return file.map(path -> List.of(relative(folder, path), relative(Path.of(""), path)))
        .orElse(List.of(kind));
  }

  private static List<String> recorded(Path folder) throws IOException {
    Path record = folder.resolve(RECORD);
    return Files.isRegularFile(record) ? Files.readAllLines(record) : List.of();
  }

  private static Optional<Path> existingFile(Path folder, List<String> recorded) {
    try {
      return recorded.size() != 2
          ? Optional.empty()
          : Stream.of(
                  FilePaths.real(folder).resolve(recorded.getFirst()), Path.of(recorded.getLast()))
              .filter(Files::isRegularFile)
              .findFirst();
    } catch (InvalidPathException ofAnotherSystem) {
      return Optional.empty();
    }
  }

  private static String relative(Path base, Path path) {
    Path from = FilePaths.real(base);
    Path to = FilePaths.real(path);
    return (Objects.equals(from.getRoot(), to.getRoot()) ? from.relativize(to) : to)
        .toString()
        .replace(File.separatorChar, '/');
  }
}
