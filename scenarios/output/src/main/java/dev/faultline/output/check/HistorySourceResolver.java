package dev.faultline.output.check;

import dev.faultline.output.record.FilePaths;
import dev.faultline.output.record.RunFolder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** Turns the arguments of {@code check} into distinct histories with distinct names. */
public final class HistorySourceResolver {
  private HistorySourceResolver() {}

  public static List<HistorySource> of(List<Path> arguments) {
    Map<Path, HistorySource> distinct = new LinkedHashMap<>();
    for (Path argument : arguments) {
      expand(argument)
          .forEach(source -> distinct.putIfAbsent(FilePaths.real(source.path()), source));
    }
    return numberDuplicates(qualifyDuplicates(List.copyOf(distinct.values())));
  }

  /** Returns whether the arguments name one history, however many a store happens to hold. */
  public static boolean nameOneHistory(List<Path> arguments) {
    Path first = arguments.getFirst();
    return arguments.size() == 1 && (!Files.isDirectory(first) || JepsenStore.isTest(first));
  }

  private static List<HistorySource> expand(Path argument) {
    return Files.isDirectory(argument)
        ? JepsenStore.histories(argument)
        : List.of(
            new HistorySource(argument, String.valueOf(argument.getFileName()), Optional.empty()));
  }

  /** Names each of the histories that share a name by its path from their common folder. */
  private static List<HistorySource> qualifyDuplicates(List<HistorySource> sources) {
    Map<String, List<HistorySource>> byName =
        sources.stream().collect(Collectors.groupingBy(HistorySource::name));
    return sources.stream()
        .map(source -> {
          List<HistorySource> group = byName.getOrDefault(source.name(), List.of());
          Path path = absolute(source);
          int from = path.getNameCount() - 1;
          while (from > 0 && !allShareFolder(group, path, from)) {
            from--;
          }
          return group.size() == 1
              ? source
              : source.named(path.subpath(from, path.getNameCount()).toString());
        })
        .toList();
  }

  private static boolean allShareFolder(List<HistorySource> group, Path path, int depth) {
    Path folder = path.getRoot().resolve(path.subpath(0, depth));
    return group.stream().allMatch(other -> absolute(other).startsWith(folder));
  }

  private static Path absolute(HistorySource source) {
    return source.path().toAbsolutePath().normalize();
  }

  /** Different names can give the same folder, above all where the file system ignores case. */
  private static List<HistorySource> numberDuplicates(List<HistorySource> sources) {
    Set<String> taken = new HashSet<>();
    List<HistorySource> named = new ArrayList<>();
    for (HistorySource source : sources) {
      String name = source.name();
      for (int number = 2; !taken.add(folderKey(name)); number++) {
        name = source.name() + "-" + number;
      }
      named.add(source.named(name));
    }
    return named;
  }

  private static String folderKey(String name) {
    return RunFolder.ofScenario(Path.of(""), name).toString().toLowerCase(Locale.ROOT);
  }
}
