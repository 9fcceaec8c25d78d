package dev.faultline.output.check;

import dev.faultline.output.record.FilePaths;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Finds the histories in the folders of {@code jepsen.store}: {@code store/NAME/TIME} for each
 * test, and the links {@code latest} and {@code current}. The folders of runs have that shape too.
 */
final class JepsenStore {
  private static final int MAX_DEPTH = 4;

  /** A test's folder has the same history in several formats; the first loses the least. */
  private static final List<String> HISTORIES =
      Stream.of("history.edn", "history.jsonl", "history.json", "history.txt")
          .flatMap(name -> Stream.of(name, name + ".gz"))
          .toList();

  private static final String BINARY = "test.jepsen";
  private static final List<String> OTHER_FILES = List.of(BINARY, "test.fressian", "jepsen.log");

  private final List<HistorySource> found = new ArrayList<>();
  private final Set<Path> visited = new HashSet<>();

  /** They come last, so that a test is listed under its own name. */
  private final Deque<Folder> links = new ArrayDeque<>();

  private record Folder(Path path, int depth) {}

  private JepsenStore() {}

  /** Returns each test in or below a folder once, or else a source that says what is missing. */
  static List<HistorySource> histories(Path folder) {
    JepsenStore store = new JepsenStore();
    store.visit(new Folder(folder, 0));
    while (!store.links.isEmpty()) {
      store.visit(store.links.remove());
    }
    return store.found.isEmpty()
        ? List.of(
            unreadable(
                folder,
                "expected a Jepsen store or a test's folder, but found no history.edn,"
                    + " history.txt or history.jsonl; name other files one by one"))
        : store.found;
  }

  /** Returns whether a folder belongs to a single test. */
  static boolean isTest(Path folder) {
    return firstFile(folder, HISTORIES).or(() -> firstFile(folder, OTHER_FILES)).isPresent();
  }

  private void visit(Folder folder) {
    if (!visited.add(FilePaths.real(folder.path))) {
      return;
    }
    // The subfolders of a test repeat parts of its history, for each key of jepsen.independent.
    if (isTest(folder.path)) {
      found.add(test(folder.path));
    } else if (folder.depth < MAX_DEPTH) {
      for (Path child : subfolders(folder.path)) {
        if (Files.isSymbolicLink(child)) {
          links.add(new Folder(child, folder.depth + 1));
        } else {
          visit(new Folder(child, folder.depth + 1));
        }
      }
    }
  }

  private List<Path> subfolders(Path folder) {
    try (Stream<Path> children = Files.list(folder)) {
      return children.filter(Files::isDirectory).sorted().toList();
    } catch (IOException | UncheckedIOException e) {
      found.add(unreadable(folder, "cannot list the folder"));
      return List.of();
    }
  }

  private static HistorySource test(Path folder) {
    return firstFile(folder, HISTORIES)
        .map(file -> new HistorySource(file, name(folder), Optional.empty()))
        .orElseGet(() ->
            unreadable(
                folder,
                Files.exists(folder.resolve(BINARY))
                    ? "expected history.edn beside the binary test.jepsen; if the test has ended,"
                        + " write it in the project's lein repl with (jepsen.store/write-history!"
                        + " (jepsen.store/test \""
                        + folder
                        + "\"))"
                    : "expected history.edn, which Jepsen writes when the test's workload ends"));
  }

  private static Optional<Path> firstFile(Path folder, List<String> names) {
    return names.stream().map(folder::resolve).filter(Files::isRegularFile).findFirst();
  }

  private static HistorySource unreadable(Path folder, String problem) {
    return new HistorySource(folder, name(folder), Optional.of(problem));
  }

  /** Returns {@code NAME/TIME}, also for a link. */
  private static String name(Path test) {
    Path real = FilePaths.real(test);
    int count = real.getNameCount();
    return count == 0 ? "" : real.subpath(Math.max(0, count - 2), count).toString();
  }
}
