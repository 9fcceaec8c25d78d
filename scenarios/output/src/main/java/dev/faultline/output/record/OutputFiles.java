package dev.faultline.output.record;

import dev.faultline.output.record.AtomicDirectoryWriter.Contents;
import dev.faultline.reports.plot.ReportException;
import dev.faultline.scenario.ScenarioException;
import java.io.IOException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Writes and deletes the output of one command, under the rule for all: only an empty file, or one
 * that Faultline wrote and nobody edited, is replaced or deleted, and never an input.
 *
 * <p>Any other file that is in the way is renamed to {@code NAME.kept.EXT}; if the user has chosen
 * the name of the output, the command is refused instead. Folders of results have {@link
 * FolderChecksums}, and a file that stands alone has a {@link ChecksumComment}.
 */
public final class OutputFiles {
  private static final int MAX_ATTEMPTS = 1000;

  private final Set<Path> inputs = ConcurrentHashMap.newKeySet();
  private final Consumer<String> notes;
  private final AtomicBoolean isIncomplete = new AtomicBoolean();

  /** Creates the output of a command, which tells the user of each renamed file in a sentence. */
  public OutputFiles(Consumer<String> notes) {
    this.notes = notes;
  }

  /** Returns the output of code that is no command, such as a test. */
  public static OutputFiles withNotesOnStandardError() {
    return new OutputFiles(note -> System.err.println("faultline: " + note));
  }

  /**
   * Tells the user that a page or a chart is missing from the results, which the exit code shows.
   */
  public void reportMissing(String sentence) {
    isIncomplete.set(true);
    notes.accept(sentence);
  }

  /**
   * Tells the user why there are no charts. A machine without fonts never has any, and nothing in
   * the command could change that, so its results count as complete.
   *
   * @throws IOException if they were drawn, but could not be written
   */
  public void reportMissingCharts(ReportException failure, Consumer<String> complaints)
      throws IOException {
    if (failure.getCause() instanceof IOException full) {
      throw full;
    }
    complaints.accept("faultline: " + failure.getMessage());
    if (!failure.lacksFonts()) {
      isIncomplete.set(true);
    }
  }

  /** Returns whether a page or a chart is missing from the results. */
  public boolean isIncomplete() {
    return isIncomplete.get();
  }

  /** Protects a file that the command reads, and the symbolic link by which it may be named. */
  public void addInput(Path file) {
    inputs.add(FilePaths.real(file));
    inputs.add(FilePaths.location(file));
  }

  List<Path> inputs() {
    return inputs.stream().sorted().toList();
  }

  /**
   * Returns the path of a file or a folder of results, or else the first of {@code NAME-2}, {@code
   * NAME-3} and so on at which writing would not replace an input.
   */
  public Path avoidingInputs(Path place) {
    return avoidingInputs(place, ResultFileNames::includes);
  }

  /** Like {@link #avoidingInputs(Path)}, given which files inside a folder would be affected. */
  public Path avoidingInputs(Path place, Predicate<Path> isAffected) {
    return Stream.concat(
            Stream.of(place),
            IntStream.iterate(2, i -> i + 1).mapToObj(i -> FilePaths.withSuffix(place, "-" + i)))
        .filter(candidate -> {
          Path real = FilePaths.real(candidate);
          return inputs.stream()
              .noneMatch(input ->
                  input.equals(real) || (input.startsWith(real) && isAffected.test(input)));
        })
        .findFirst()
        .orElseThrow();
  }

  /** Refuses a path at which anything exists, for commands that only create. */
  public static void requireNew(Path path) {
    if (Files.exists(path, LinkOption.NOFOLLOW_LINKS)) {
      throw new ScenarioException(path + " already exists; nothing was written");
    }
  }

  /**
   * Checks a file that the user has named for the output, before the work starts.
   *
   * @throws ScenarioException when it must not be replaced
   */
  public void requireReplaceable(Path file, ChecksumComment kind) throws IOException {
    requireNoInput(file);
    if (!isReplaceable(file, kind)) {
      throw new ScenarioException(
          file
              + " already exists, and is no unedited "
              + kind.description()
              + " of Faultline; nothing was written");
    }
  }

  /** Returns whether {@link #write} would replace the file, if there is one, without keeping it. */
  public boolean isReplaceable(Path file, ChecksumComment kind) throws IOException {
    return !isInput(file) && (!hasContent(file) || kind.isUnedited(file));
  }

  /** Writes a file that stands alone. A symbolic link to a replaceable file is preserved. */
  public void write(Path file, String text, ChecksumComment kind) throws IOException {
    requireNoInput(file);
    if (!isReplaceable(file, kind)) {
      keep(file, file);
    }
    AtomicFileWriter.write(file, kind.appendedTo(text).getBytes(kind.charset()));
  }

  /**
   * Removes an earlier result from a file that the user has named, so that it does not pass for
   * that of a command that fails. A symbolic link is preserved.
   *
   * @throws ScenarioException when the file must not be replaced
   */
  public void clear(Path file, ChecksumComment kind) throws IOException {
    requireReplaceable(file, kind);
    if (Files.isRegularFile(file) && isReplaceable(file, kind)) {
      Files.delete(file.toRealPath());
    }
  }

  /** Writes one file of a folder of results. */
  public void update(Path file, String text) throws IOException {
    FolderChecksums checksums = FolderChecksums.of(FilePaths.parent(file));
    if (!FilePaths.hasText(file, text)) {
      requireNoInput(file);
      makeRoom(file, checksums);
      AtomicFileWriter.write(file, text);
    }
    checksums.add(file);
    checksums.save();
  }

  /** Adds files to a folder of results, through code that can only write into an empty one. */
  public void update(Path folder, Contents contents) throws IOException {
    FolderChecksums checksums = FolderChecksums.of(folder);
    try (StagingFolder staging = StagingFolder.beside(folder.resolve("new"), this::dissolve)) {
      contents.fill(staging.path());
      for (Path fresh : FilePaths.entries(staging.path())) {
        Path file = folder.resolve(fresh.getFileName());
        makeRoom(file, checksums);
        Files.move(fresh, file, StandardCopyOption.ATOMIC_MOVE);
        checksums.add(file);
      }
    } finally {
      checksums.save();
    }
  }

  /** Frees these names in a folder of results, so that no earlier result passes for a new one. */
  public void remove(Path folder, List<String> names) throws IOException {
    FolderChecksums checksums = FolderChecksums.of(folder);
    for (String name : names) {
      Path file = folder.resolve(name);
      makeRoom(file, checksums);
      if (Files.isRegularFile(file)) {
        Files.deleteIfExists(file);
      }
      checksums.remove(file);
    }
    checksums.save();
  }

  /** Frees the name of a journal, which is only appended to, unless the file has such a line. */
  public void prepareToAppend(Path file, Predicate<String> isOwnLine) throws IOException {
    requireNoInput(file);
    if (hasContent(file) && FilePaths.hasOnly(file, isOwnLine.negate())) {
      keep(file, file);
    }
  }

  /** Deletes a log that was written line by line, or renames it if it has other lines. */
  void removeAppended(Path file, Predicate<String> isOwnLine) throws IOException {
    if (FilePaths.hasOnly(file, isOwnLine)) {
      Files.deleteIfExists(file);
    } else {
      keep(file, file);
    }
  }

  /** Rewrites a file of a folder of results, unless it is known to have been edited. */
  public void amend(Path file, String text) throws IOException {
    FolderChecksums checksums = FolderChecksums.of(FilePaths.parent(file));
    if (checksums.isUnedited(file)) {
      update(file, text);
    } else if (!checksums.lists(file) && !Files.isSymbolicLink(file) && !isInput(file)) {
      // It remains unlisted, and so is never deleted.
      AtomicFileWriter.write(file, text);
    }
  }

  /** Replaces a folder of results atomically. What the user has added to it stays there. */
  public void writeFolder(Path folder, Contents contents) throws IOException {
    if (Files.isRegularFile(folder)) {
      requireNoInput(folder);
      keep(folder, folder);
    }
    AtomicDirectoryWriter.write(
        folder,
        fresh -> {
          contents.fill(fresh);
          FolderChecksums.writeForAll(fresh);
        },
        this::dissolve);
  }

  /** Like {@link #writeFolder}, for a folder that becomes a part of the results around it. */
  void writeSubfolder(Path folder, Contents contents) throws IOException {
    FolderChecksums around = FolderChecksums.of(FilePaths.parent(folder));
    writeFolder(folder, contents);
    around.add(folder);
    around.save();
  }

  /** Deletes a folder of results if all of it may be deleted, and returns whether it did. */
  public boolean deleteIfUnedited(Path folder) throws IOException {
    if (!isAllUnedited(folder)) {
      return false;
    }
    AtomicDirectoryWriter.delete(folder);
    return true;
  }

  private boolean isAllUnedited(Path folder) throws IOException {
    FolderChecksums checksums = FolderChecksums.of(folder);
    for (Path entry : FilePaths.entries(folder)) {
      boolean isSubfolder =
          checksums.lists(entry) && Files.isDirectory(entry, LinkOption.NOFOLLOW_LINKS);
      if (isInput(entry) || !(isSubfolder ? isAllUnedited(entry) : checksums.isUnedited(entry))) {
        return false;
      }
    }
    return true;
  }

  /** Empties and deletes the former version of a folder: what must stay returns to the folder. */
  private void dissolve(Path former, Path folder) throws IOException {
    if (!Files.isDirectory(former, LinkOption.NOFOLLOW_LINKS)) {
      return;
    }
    FolderChecksums checksums = FolderChecksums.of(former);
    // The user's own files return first, because checksums take time.
    for (Path entry : FilePaths.entries(former)) {
      if (!checksums.lists(entry) && !ResultFileNames.includes(entry)) {
        putBack(entry, folder.resolve(entry.getFileName()), false);
      }
    }
    for (Path entry : FilePaths.entries(former)) {
      Path place = folder.resolve(entry.getFileName());
      if (checksums.lists(entry) && Files.isDirectory(entry, LinkOption.NOFOLLOW_LINKS)) {
        dissolve(entry, place);
      } else if ((checksums.isUnedited(entry) && !isInput(place))
          || FilePaths.isCopy(entry, place)) {
        Files.delete(entry);
      } else {
        putBack(entry, place, checksums.lists(entry));
      }
    }
    Files.deleteIfExists(former.resolve(FolderChecksums.FILE));
    Files.delete(former);
  }

  /** An edited result is renamed even if its name is free, since it belongs to an earlier run. */
  private void putBack(Path entry, Path place, boolean isEditedResult) throws IOException {
    for (int attempt = 1; ; attempt++) {
      try {
        Files.createDirectories(FilePaths.parent(place));
        if (isEditedResult || Files.exists(place, LinkOption.NOFOLLOW_LINKS)) {
          keep(entry, place);
        } else {
          Files.move(entry, place);
        }
        return;
      } catch (NoSuchFileException | FileAlreadyExistsException replacedByAnotherCommand) {
        if (attempt == MAX_ATTEMPTS) {
          throw replacedByAnotherCommand;
        }
      }
    }
  }

  private void makeRoom(Path file, FolderChecksums checksums) throws IOException {
    requireNoInput(file);
    if (hasContent(file) && !checksums.isUnedited(file)) {
      keep(file, file);
    }
  }

  /** Moves a file or a link to a free name beside the place where the user knows it. */
  void keep(Path file, Path place) throws IOException {
    for (int number = 1; ; number++) {
      Path kept = FilePaths.withSuffix(place, number == 1 ? ".kept" : ".kept-" + number);
      try {
        Files.move(file, kept);
        notes.accept(place + " may have your changes, and is kept as " + kept.getFileName());
        return;
      } catch (FileAlreadyExistsException taken) {
        // Try the next number.
      }
    }
  }

  /** Refuses to write a file that the command reads. */
  public void requireNoInput(Path file) {
    if (isInput(file)) {
      throw new ScenarioException(
          file + " is an input of this command, and would be replaced; choose another output");
    }
  }

  public boolean isInput(Path file) {
    return Files.isRegularFile(file) && inputs.contains(FilePaths.real(file));
  }

  /** Pipes and devices have no content to lose, and a folder is never written over. */
  private static boolean hasContent(Path file) {
    return Files.isRegularFile(file) && file.toFile().length() > 0;
  }
}
