package dev.faultline.output.support;

import dev.faultline.output.fuzz.CampaignFolder;
import dev.faultline.output.record.RunFolder;
import dev.faultline.reports.page.ReportPage;
import dev.faultline.scenario.ScenarioException;
import dev.faultline.scenario.tree.SpellingSuggester;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Resolves a scenario argument to a file. */
public final class ScenarioFinder {
  private static final String EXTENSION = ".yaml";

  /** The library's path in a checkout, which the examples in the documentation use. */
  private static final String IN_CHECKOUT = "scenarios/library/";

  /** A name that stays inside the library, and that no file system treats as another name. */
  private static final Pattern USUAL_NAME = Pattern.compile("[a-z0-9-]+/[a-z0-9-]+");

  private static final Set<String> FILES_OF_A_RUN =
      Set.of(RunFolder.RESULT, RunFolder.CHECKPOINTS, RunFolder.TRACE);

  /** The scenario files of a run's or a failure's folder, in order of preference. */
  private static final List<String> SCENARIOS =
      List.of(RunFolder.SCENARIO, CampaignFolder.MINIMAL, CampaignFolder.FOUND);

  private final Optional<Path> library;
  private final String program;

  /** Creates a finder, given the folder of the scenario library if it is installed. */
  public ScenarioFinder(Optional<Path> library) {
    this(library, "faultline");
  }

  /** Creates a finder whose messages suggest commands that begin with {@code program}. */
  ScenarioFinder(Optional<Path> library, String program) {
    this.library = library;
    this.program = program;
  }

  /**
   * Finds a scenario.
   *
   * @param argument a file; a recorded run or a failure, by its folder or a file in it; or, when
   *     there is nothing at that path, the name of a library scenario
   * @return the scenario file
   * @throws ScenarioException when there is none
   */
  public Path find(String argument) {
    Path path = path(argument);
    if (Files.isDirectory(path)) {
      return inFolder(argument, path);
    }
    if (!Files.exists(path)) {
      return inLibrary(argument);
    }
    Path name = path.getFileName();
    if (FILES_OF_A_RUN.contains(name.toString())) {
      return path.resolveSibling(RunFolder.SCENARIO);
    }
    if (name.toString().equals(ReportPage.FILE)) {
      return first(path::resolveSibling).orElseThrow(() -> reportWithoutScenario(argument));
    }
    if (name.toString().equals(CampaignFolder.TEXT)) {
      return first(path::resolveSibling).orElse(path);
    }
    return name.toString().equals(RunFolder.LATEST) ? resolveLatest(path) : path;
  }

  private static ScenarioException reportWithoutScenario(String page) {
    return new ScenarioException(
        page + ": is a report with no scenario file beside it; open it to see the replay command");
  }

  private static Path path(String argument) {
    try {
      return Path.of(argument);
    } catch (InvalidPathException e) {
      throw new ScenarioException("'" + argument + "' is not the name of a file");
    }
  }

  /** Returns the scenario file that stands for the folder of a run or a failure. */
  static Optional<Path> first(Function<String, Path> place) {
    return SCENARIOS.stream().map(place).filter(Files::exists).findFirst();
  }

  private static Path inFolder(String argument, Path folder) {
    Optional<Path> scenario = first(folder::resolve);
    if (scenario.isPresent()) {
      return scenario.get();
    }
    Path latest = folder.resolve(RunFolder.LATEST);
    if (Files.isDirectory(latest)) {
      return latest.resolve(RunFolder.SCENARIO);
    }
    if (Files.isRegularFile(latest)) {
      return resolveLatest(latest);
    }
    throw new ScenarioException(
        argument
            + ": expected a scenario file, a recorded run or a failure, got a folder without "
            + String.join(", ", SCENARIOS));
  }

  /** Follows a {@code latest} that is a text file with a run's name instead of a symbolic link. */
  private static Path resolveLatest(Path latest) {
    try {
      String name = Files.readString(latest, StandardCharsets.UTF_8).strip();
      return latest.resolveSibling(name).resolve(RunFolder.SCENARIO);
    } catch (IOException | InvalidPathException e) {
      throw new ScenarioException(latest + ": does not name a recorded run");
    }
  }

  private Path inLibrary(String argument) {
    String name = argument;
    if (name.startsWith(IN_CHECKOUT) && name.endsWith(EXTENSION)) {
      name = name.substring(IN_CHECKOUT.length(), name.length() - EXTENSION.length());
    }
    // Listing the whole library takes longer than reading a scenario.
    if (library.isPresent() && USUAL_NAME.matcher(name).matches()) {
      Path file = library.get().resolve(name + EXTENSION);
      if (Files.isRegularFile(file)) {
        return file;
      }
    }
    SortedMap<String, Path> files = files();
    Path file = files.get(name);
    if (file != null) {
      return file;
    }
    Optional<Path> moved = CampaignFolder.inRegressionCorpus(path(argument));
    if (moved.isPresent()) {
      throw new ScenarioException(
          argument
              + ": there is no such file; the next campaign moves each failure to its regression corpus, so try "
              + moved.get());
    }
    Optional<String> start = new ScenarioSuggestion(files.keySet(), program).forArgument(argument);
    if (start.isPresent()) {
      throw new ScenarioException(start.get());
    }
    throw new ScenarioException(
        argument
            + ": there is no such file and no such library scenario"
            + SpellingSuggester.hint(name, files.keySet()));
  }

  /** Returns the file of each library scenario by its name. */
  public SortedMap<String, Path> files() {
    SortedMap<String, Path> files = new TreeMap<>();
    if (library.isEmpty() || !Files.isDirectory(library.get())) {
      return files;
    }
    Path root = library.get();
    try (Stream<Path> all = Files.walk(root)) {
      for (Path file : all.filter(each -> each.toString().endsWith(EXTENSION)).toList()) {
        String name = root.relativize(file).toString().replace('\\', '/');
        files.put(name.substring(0, name.length() - EXTENSION.length()), file);
      }
      return files;
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
