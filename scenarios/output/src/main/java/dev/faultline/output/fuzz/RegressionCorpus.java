package dev.faultline.output.fuzz;

import dev.faultline.campaign.swarm.ScenarioGeneratorPlugin;
import dev.faultline.output.record.OutputFiles;
import dev.faultline.scenario.Protocols;
import dev.faultline.scenario.Scenario;
import dev.faultline.scenario.ScenarioException;
import dev.faultline.scenario.file.ScenarioLoader;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BiPredicate;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * A regression corpus: the failures of earlier campaigns, as scenario files or failure folders.
 * Each is rerun before a campaign, and none is ever removed.
 */
public final class RegressionCorpus {
  /** The scenario files of a failure folder, in order of preference. */
  private static final List<String> SCENARIOS =
      List.of(CampaignFolder.MINIMAL, CampaignFolder.FOUND, CampaignFolder.SCENARIO);

  private static final Pattern COMMENTS = Pattern.compile("(?m)^#.*\\R?");

  /** Matches the version in a scenario's {@code found} or {@code recorded} section. */
  private static final Pattern VERSION =
      Pattern.compile("(?m)^((?:found|recorded):.*(?:\\R\\h.*)*?\\bversion: )[^,}\\s]+");

  private final Path folder;

  /** Opens the corpus in a folder, which need not exist. */
  public RegressionCorpus(Path folder) {
    this.folder = folder;
  }

  /** Returns the scenario files, sorted by name. */
  public List<Path> scenarios() throws IOException {
    if (!Files.isDirectory(folder)) {
      return List.of();
    }
    try (Stream<Path> entries = Files.list(folder)) {
      return entries.sorted().flatMap(entry -> scenario(entry).stream()).toList();
    }
  }

  /**
   * Like {@link #scenarios}, but with a failure's recording in place of a minimal scenario that
   * does not load.
   *
   * @param warnings receives a sentence for each such replacement
   */
  public List<Path> loadableScenarios(Protocols protocols, Consumer<String> warnings)
      throws IOException {
    ScenarioLoader loader = new ScenarioLoader(protocols);
    return scenarios().stream().map(file -> loadable(file, loader, warnings)).toList();
  }

  /**
   * Returns the files except those that {@linkplain ScenarioGeneratorPlugin#whyUnrelated ask more
   * of the system} than a campaign of the base.
   *
   * @param notes receives a sentence for each reason to leave files out
   */
  public static List<Path> relatedTo(
      Scenario base, List<Path> files, Protocols protocols, Consumer<String> notes) {
    return select(base, files, protocols, notes, (family, stored) -> true);
  }

  /** Like {@link #relatedTo}, but leaves out only the files that execute another program. */
  public static List<Path> withProgramOf(
      Scenario base, List<Path> files, Protocols protocols, Consumer<String> notes) {
    return select(
        base, files, protocols, notes, (family, stored) -> family.hasOtherProgram(base, stored));
  }

  private static List<Path> select(
      Scenario base,
      List<Path> files,
      Protocols protocols,
      Consumer<String> notes,
      BiPredicate<ScenarioGeneratorPlugin, Scenario> maySkip) {
    List<Path> related = new ArrayList<>();
    Map<String, Integer> counts = new TreeMap<>();
    for (Path file : files) {
      whyUnrelated(base, file, protocols, maySkip)
          .ifPresentOrElse(why -> counts.merge(why, 1, Integer::sum), () -> related.add(file));
    }
    counts.forEach((why, count) ->
        notes.accept(
            "regression corpus: skipped " + count + " of " + files.size() + ", found with " + why));
    return related;
  }

  private static Optional<String> whyUnrelated(
      Scenario base,
      Path file,
      Protocols protocols,
      BiPredicate<ScenarioGeneratorPlugin, Scenario> maySkip) {
    try {
      Scenario stored = new ScenarioLoader(protocols).load(file, List.of());
      return ScenarioGeneratorPlugin.of(base, protocols)
          .filter(family -> maySkip.test(family, stored))
          .flatMap(family -> family.whyUnrelated(base, stored))
          .map(protocols.secrets()::redacted);
    } catch (ScenarioException invalid) {
      // The campaign reports it.
      return Optional.empty();
    }
  }

  private Path loadable(Path file, ScenarioLoader loader, Consumer<String> warnings) {
    Path recording = file.resolveSibling(CampaignFolder.FOUND);
    if (!file.endsWith(CampaignFolder.MINIMAL)
        || folder.equals(file.getParent())
        || !Files.exists(recording)) {
      return file;
    }
    try {
      loader.load(file, List.of());
      return file;
    } catch (ScenarioException invalid) {
      warnings.accept(
          "regression corpus: "
              + CampaignFolder.FOUND
              + " is run instead of a scenario that does not load: "
              + invalid.getMessage());
      return recording;
    }
  }

  private static Optional<Path> scenario(Path entry) {
    if (Files.isDirectory(entry)) {
      return SCENARIOS.stream().map(entry::resolve).filter(Files::exists).findFirst();
    }
    return entry.toString().endsWith(".yaml") ? Optional.of(entry) : Optional.empty();
  }

  /**
   * Moves a failure's folder into the corpus. An unedited duplicate is deleted; any other failure
   * with the same name gets a numeric suffix.
   *
   * @return the folder that now holds the failure
   */
  Path add(Path failure, OutputFiles files) throws IOException {
    Files.createDirectories(folder);
    Path target = folder.resolve(failure.getFileName());
    for (int number = 2; Files.exists(target); number++) {
      if (isSameFailure(failure, target) && files.deleteIfUnedited(failure)) {
        return target;
      }
      target = folder.resolve(failure.getFileName() + "-" + number);
    }
    Files.move(failure, target);
    updateCommands(failure, target, files);
    return target;
  }

  /** Returns the last of the folders that {@link #add} has numbered after this one. */
  static Optional<Path> newest(Path first) {
    return Stream.concat(
            Stream.of(first),
            Stream.iterate(2, number -> number + 1)
                .map(number -> first.resolveSibling(first.getFileName() + "-" + number)))
        .takeWhile(Files::isDirectory)
        .reduce((earlier, later) -> later);
  }

  /** Points the commands in a failure's files to the folder to which it was moved. */
  private static void updateCommands(Path from, Path to, OutputFiles files) throws IOException {
    for (String name : List.of(CampaignFolder.TEXT, CampaignFolder.MINIMAL)) {
      Path file = to.resolve(name);
      if (Files.exists(file)) {
        files.amend(file, Files.readString(file).replace(tail(from, 2), tail(to, 3)));
      }
    }
  }

  /** Returns the last names of a folder, which do not depend on how {@code --out} was spelled. */
  private static String tail(Path folder, int names) {
    Path absolute = folder.toAbsolutePath();
    return absolute.subpath(absolute.getNameCount() - names, absolute.getNameCount())
        + File.separator;
  }

  private static boolean isSameFailure(Path one, Path other) throws IOException {
    Optional<Path> here = scenario(one);
    Optional<Path> there = scenario(other);
    return here.isPresent()
        && there.isPresent()
        && normalized(here.get()).equals(normalized(there.get()));
  }

  /** Returns the text of a scenario without comments and version. */
  private static String normalized(Path scenario) throws IOException {
    String text = COMMENTS.matcher(Files.readString(scenario)).replaceAll("");
    return VERSION.matcher(text).replaceAll("$1");
  }
}
