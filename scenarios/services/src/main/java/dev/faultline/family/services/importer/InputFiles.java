package dev.faultline.family.services.importer;

import dev.faultline.scenario.tree.InputException;
import dev.faultline.scenario.tree.Place;
import dev.faultline.values.AbbreviatedLists;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/** Finds the files with certain endings in folders, and remembers the entries that it skips. */
final class InputFiles {

  private static final int MAX_SKIPPED_NAMES = 5;

  private final List<String> endings;
  private final List<Path> skipped = new ArrayList<>();

  InputFiles(String... endings) {
    this.endings = List.of(endings);
  }

  /** Returns a file itself, whatever its ending, or the files of a folder and its subfolders. */
  List<Path> of(Path source) throws IOException {
    if (!Files.exists(source)) {
      throw new InputException(Place.whole(source.toString()), "there is no such file or folder");
    }
    if (!Files.isDirectory(source)) {
      return List.of(source);
    }
    List<Path> files = new ArrayList<>();
    try (Stream<Path> entries = Files.list(source)) {
      for (Path entry : entries.sorted().toList()) {
        String name = String.valueOf(entry.getFileName()).toLowerCase(Locale.ROOT);
        if (!name.startsWith(".")
            && (Files.isDirectory(entry, LinkOption.NOFOLLOW_LINKS)
                || (Files.isRegularFile(entry) && endings.stream().anyMatch(name::endsWith)))) {
          files.addAll(of(entry));
        } else {
          skipped.add(entry);
        }
      }
    }
    return files;
  }

  /** Describes the entries that were skipped, if there are any. */
  Optional<String> skipped() {
    if (skipped.isEmpty()) {
      return Optional.empty();
    }
    return Optional.of(
        "entries of folders that are hidden, links to folders, or not "
            + String.join(", ", endings.subList(0, endings.size() - 1))
            + " or "
            + endings.getLast()
            + " files: "
            + AbbreviatedLists.inLine(skipped, MAX_SKIPPED_NAMES, Path::toString));
  }
}
