package dev.faultline.cli.command.run;

import dev.faultline.output.record.FilePaths;
import dev.faultline.output.record.RunFolder;
import dev.faultline.output.support.CliEnvironment;
import dev.faultline.output.support.ScenarioFolder;
import dev.faultline.output.support.ScenarioOptions;
import dev.faultline.output.support.SelectedScenario;
import dev.faultline.scenario.ScenarioException;
import dev.faultline.scenario.ScenarioFileDetector;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;

/** Finds and loads the scenarios of a batch, and gives each its own folder of results. */
final class BatchLoader {
  /** A scenario of the batch, or an argument that names none. */
  sealed interface Entry {
    /** Returns the argument with which {@code run} runs it alone. */
    String argument();
  }

  /** A valid scenario, and the root of its results. */
  record Loaded(String argument, ScenarioOptions options, SelectedScenario selected, Path out)
      implements Entry {}

  /** An argument or a file that cannot be run. */
  record Broken(String argument, Throwable problem) implements Entry {}

  private final CliEnvironment environment;
  private final Function<String, ScenarioOptions> options;
  private final Duration hangTimeout;
  private final Path out;
  private final List<String> skipped = new ArrayList<>();

  BatchLoader(
      CliEnvironment environment,
      Function<String, ScenarioOptions> options,
      Duration hangTimeout,
      Path out) {
    this.environment = environment;
    this.options = options;
    this.hangTimeout = hangTimeout;
    this.out = out;
  }

  /** Returns the entries in the order of the arguments; a file that is named twice has one. */
  List<Entry> load(List<String> arguments) {
    List<Entry> entries = new ArrayList<>();
    for (String argument : arguments) {
      try {
        Optional<ScenarioFolder> folder = ScenarioFolder.of(argument, out);
        entries.addAll(
            folder.isPresent()
                ? load(argument, folder.get())
                : List.of(load(argument, environment.findScenario(argument))));
      } catch (ScenarioException e) {
        // An override without its --set affects all scenarios, and a list would show its secret.
        if (arguments.size() == 1 || argument.contains("=")) {
          throw e;
        }
        entries.add(new Broken(argument, e));
      }
    }
    Set<Path> seen = new HashSet<>();
    entries.removeIf(
        entry -> entry instanceof Loaded each && !seen.add(FilePaths.real(each.selected().file())));
    return withOwnFolders(entries);
  }

  /** Returns the files and folders that were left out because they are no scenarios. */
  List<String> skipped() {
    return skipped.stream().distinct().sorted().toList();
  }

  private List<Entry> load(String argument, ScenarioFolder folder) {
    List<Entry> all =
        folder.files().parallelStream().map(file -> load(file.toString(), file)).toList();
    List<Entry> entries = new ArrayList<>();
    for (Entry entry : all) {
      Path file = Path.of(entry.argument());
      // By now, the files that the scenarios name are inputs.
      if (entry instanceof Broken
          && (environment.files().isInput(file) || ScenarioFileDetector.isForeign(file))) {
        skipped.add(entry.argument());
      } else {
        entries.add(entry);
      }
    }
    folder.files().forEach(environment.files()::addInput);
    folder.results().forEach(results -> skipped.add(results.toString()));
    if (entries.isEmpty()) {
      throw new ScenarioException(
          argument
              + ": expected a folder with scenarios (*.yaml, *.yml), got one "
              + (folder.files().isEmpty() && folder.results().isEmpty()
                  ? "without any"
                  : "with only results or other YAML files"));
    }
    return entries;
  }

  private Entry load(String argument, Path file) {
    ScenarioOptions own = options.apply(argument);
    try {
      return new Loaded(
          argument, own, new SelectedScenario(environment, own, file, hangTimeout), out);
    } catch (RuntimeException | StackOverflowError | LinkageError e) {
      return new Broken(argument, e);
    }
  }

  /** Scenarios that share a name get a further level of folders, named after their files. */
  private List<Entry> withOwnFolders(List<Entry> entries) {
    Map<String, Long> uses =
        entries.stream()
            .filter(Loaded.class::isInstance)
            .map(entry -> key(((Loaded) entry).selected().scenario().name()))
            .collect(Collectors.groupingBy(key -> key, Collectors.counting()));
    Set<String> taken = new HashSet<>(uses.keySet());
    List<Entry> placed = new ArrayList<>();
    for (Entry entry : entries) {
      if (entry instanceof Loaded each
          && uses.getOrDefault(key(each.selected().scenario().name()), 0L) > 1) {
        String stem = stem(Path.of(each.argument()));
        String name = stem;
        for (int number = 2; !taken.add(key(name)); number++) {
          name = stem + "-" + number;
        }
        placed.add(
            new Loaded(
                each.argument(), each.options(), each.selected(), RunFolder.ofScenario(out, name)));
      } else {
        placed.add(entry);
      }
    }
    return placed;
  }

  /** Some file systems ignore case. */
  private String key(String name) {
    return RunFolder.ofScenario(out, name).toString().toLowerCase(Locale.ROOT);
  }

  /** Returns the name of a file without its extension, after that of its folder. */
  private static String stem(Path file) {
    Path path = file.normalize();
    int names = path.getNameCount();
    return path.subpath(Math.max(0, names - 2), names).toString().replaceFirst("\\.ya?ml$", "");
  }
}
