package dev.faultline.comparison;

import dev.faultline.scenario.ProtocolSwitchOverrides;
import dev.faultline.scenario.Protocols;
import dev.faultline.scenario.Scenario;
import dev.faultline.scenario.ScenarioException;
import dev.faultline.scenario.ScenarioLoader;
import dev.faultline.scenario.ScheduleSupport;
import dev.faultline.scenario.tree.InputException;
import dev.faultline.scenario.tree.Overrides;
import dev.faultline.scenario.tree.Place;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.SequencedMap;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Loads the scenarios of a comparison, and names them for tables and charts. */
public final class ComparedScenarios {
  /** Matches the whitespace between two {@code path=value} settings of one option. */
  private static final Pattern BETWEEN_SETTINGS =
      Pattern.compile("\\s+(?=[A-Za-z][A-Za-z0-9_.\\[\\]]*=)");

  private final Function<String, Path> finder;
  private final ScenarioLoader loader;
  private final Protocols protocols;
  private final Consumer<String> warn;

  /**
   * Creates a loader for the scenarios of a comparison.
   *
   * @param finder returns the file of a scenario, given its name as the user typed it
   * @param remarks receives the loader's notes on data files
   * @param warn receives warnings
   */
  public ComparedScenarios(
      Function<String, Path> finder,
      Protocols protocols,
      Consumer<String> remarks,
      Consumer<String> warn) {
    this.finder = finder;
    this.loader = new ScenarioLoader(protocols, remarks);
    this.protocols = protocols;
    this.warn = warn;
  }

  /**
   * Loads the named scenarios, and then one modified copy of the first for each {@code --with}
   * option. Warns about settings and checks that are dropped because a copy uses another protocol.
   *
   * @param names the scenario names as they were typed
   * @param settings overrides for all scenarios
   * @param variants the overrides of each {@code --with} option, separated by spaces
   * @throws ScenarioException when a scenario cannot be used
   */
  public SequencedMap<String, Scenario> load(
      List<String> names, List<String> settings, List<String> variants) {
    SequencedMap<String, Scenario> scenarios = new LinkedHashMap<>();
    List<Scenario> loaded =
        names.stream().map(name -> loader.load(finder.apply(name), settings)).toList();
    boolean distinct = loaded.stream().map(Scenario::name).distinct().count() == loaded.size();
    for (int i = 0; i < loaded.size(); i++) {
      put(distinct ? loaded.get(i).name() : names.get(i), loaded.get(i), scenarios);
    }
    Path first = finder.apply(names.getFirst());
    List<String> warnings = new ArrayList<>();
    for (String variant : variants) {
      Scenario changed = variant(first, settings, variant, loaded.getFirst(), warnings);
      requireSameCircumstances(loaded.getFirst(), changed, variant);
      put(shortened(variant), changed, scenarios);
    }
    warnings.forEach(warn);
    return scenarios;
  }

  private static void put(String name, Scenario scenario, SequencedMap<String, Scenario> all) {
    ScheduleSupport.refuseToMeasure(scenario, "compare");
    if (all.put(name, scenario) != null) {
      throw new ScenarioException("'" + name + "' is given twice, so there is nothing to compare");
    }
  }

  private static String shortened(String variant) {
    return "with " + variant.replaceAll("(?<![^\\s])system\\.(config\\.)?", "");
  }

  /** Splits the argument of {@code --with} into its overrides. */
  public static List<String> settingsOf(String variant) {
    return List.of(BETWEEN_SETTINGS.split(variant.strip()));
  }

  private Scenario variant(
      Path file, List<String> settings, String variant, Scenario original, List<String> warnings) {
    List<String> own = settingsOf(variant);
    List<String> added = new ArrayList<>(own);
    try {
      ProtocolSwitchOverrides change =
          ProtocolSwitchOverrides.of(file, settings, original, own, protocols);
      added.addAll(0, change.overrides());
      Scenario loaded =
          loader.load(file, Stream.concat(settings.stream(), added.stream()).toList());
      BaselineCheckInheritor checks = BaselineCheckInheritor.of(change.checks(), loaded, protocols);
      List<String> dropped = new ArrayList<>(change.dropped());
      checks.dropped().forEach(name -> dropped.add("the check " + name));
      if (!dropped.isEmpty()) {
        warnings.add(
            shortened(variant)
                + ": runs without "
                + String.join(", ", dropped)
                + " of the first scenario; set replacements in its --with");
      }
      return checks.scenario();
    } catch (ScenarioException e) {
      throw variantError(variant, added, e);
    }
  }

  /**
   * Rewrites the error from loading a modified scenario so that it names the {@code --with} option.
   * The loader reports every override as {@code --set}.
   */
  private static ScenarioException variantError(
      String variant, List<String> added, ScenarioException error) {
    String problem =
        added.stream()
            .flatMap(setting -> error.problemAt(Overrides.place(setting)).stream())
            .findFirst()
            .orElse(String.valueOf(error.getMessage()));
    return new ScenarioException(
        new InputException(Place.whole("--with " + variant), "").line() + problem);
  }

  private static void requireSameCircumstances(
      Scenario original, Scenario changed, String variant) {
    boolean same =
        original.seed() == changed.seed()
            && original.duration().equals(changed.duration())
            && original.workload().equals(changed.workload())
            && original.operations().equals(changed.operations())
            && original.faults().equals(changed.faults());
    if (!same) {
      throw new ScenarioException(
          "--with "
              + variant
              + ": expected settings of the system, network, disk, clocks or checks; seed, length,"
              + " operations and faults are the same for all");
    }
  }
}
