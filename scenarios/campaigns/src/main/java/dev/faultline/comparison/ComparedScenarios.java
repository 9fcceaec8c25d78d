package dev.faultline.comparison;

import dev.faultline.diagnostic.CommonDiagnostics;
import dev.faultline.diagnostic.Diagnostic;
import dev.faultline.scenario.Protocols;
import dev.faultline.scenario.Scenario;
import dev.faultline.scenario.ScenarioException;
import dev.faultline.scenario.ScheduleSupport;
import dev.faultline.scenario.file.ForeignSections;
import dev.faultline.scenario.file.ProtocolSwitchOverrides;
import dev.faultline.scenario.file.ScenarioLoader;
import dev.faultline.scenario.tree.InputException;
import dev.faultline.scenario.tree.Overrides;
import dev.faultline.scenario.tree.Place;
import dev.faultline.scenario.tree.WordListFormatter;
import dev.faultline.simulation.external.ExternalProcessConfig;
import dev.faultline.workload.WorkloadSettings;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Loads the scenarios of a comparison, and names them for tables and charts. Each is the scenario
 * that {@code run} loads from the same settings, and a diagnostic names any other change to it.
 */
public final class ComparedScenarios {
  /** Matches the whitespace between two {@code path=value} settings of one option. */
  private static final Pattern BETWEEN_SETTINGS =
      Pattern.compile("\\s+(?=[A-Za-z][A-Za-z0-9_.\\[\\]]*=)");

  private static final String PROTOCOL = "system.protocol=";

  private final Function<String, Path> finder;
  private final ScenarioLoader loader;
  private final Protocols protocols;

  /**
   * Creates a loader for the scenarios of a comparison.
   *
   * @param finder returns the file of a scenario, given its name as the user typed it
   */
  public ComparedScenarios(Function<String, Path> finder, Protocols protocols) {
    this.finder = finder;
    this.loader = new ScenarioLoader(protocols);
    this.protocols = protocols;
  }

  /** A scenario, with the diagnostics of its files and of the changes that the comparison made. */
  public record Loaded(Scenario scenario, List<Diagnostic> diagnostics) {}

  /**
   * Loads the named scenarios, and then one modified copy of the first for each {@code --with}
   * option. The others take the seed, duration, load and faults of the first.
   *
   * @param names the scenario names as they were typed
   * @param settings overrides for all scenarios
   * @param variants the overrides of each {@code --with} option, separated by spaces
   * @param seed replaces the seed of the first scenario
   * @throws ScenarioException when a scenario cannot be used
   */
  public SequencedMap<String, Loaded> load(
      List<String> names, List<String> settings, List<String> variants, Optional<Long> seed) {
    UnaryOperator<Scenario> seeded = scenario -> seed.map(scenario::withSeed).orElse(scenario);
    List<Path> files = names.stream().map(finder).toList();
    List<Scenario> loaded = new ArrayList<>();
    List<List<Diagnostic>> ofFiles = new ArrayList<>();
    for (Path file : files) {
      ofFiles.add(new ArrayList<>());
      loaded.add(loader.reportingTo(ofFiles.getLast()::add).load(file, settings));
    }
    boolean distinct = loaded.stream().map(Scenario::name).distinct().count() == loaded.size();
    List<String> labels = distinct ? loaded.stream().map(Scenario::name).toList() : names;
    Scenario first = loaded.getFirst();
    SequencedMap<String, Loaded> scenarios = new LinkedHashMap<>();
    put(labels.getFirst(), seeded.apply(first), ofFiles.getFirst(), scenarios);
    for (int i = 1; i < loaded.size(); i++) {
      String label = labels.get(i);
      ScheduleSupport.refuseToMeasure(loaded.get(i), "compare");
      Scenario own = seeded.apply(loaded.get(i));
      Scenario shared =
          seeded.apply(
              underConditionsOf(first, files.getFirst(), own, files.get(i), settings, label));
      List<String> replaced = SharedComparisonConditions.differences(own, shared);
      if (!replaced.isEmpty()) {
        ofFiles
            .get(i)
            .add(
                CommonDiagnostics.REPLACED.of(
                    "runs with the "
                        + String.join(", ", replaced)
                        + " of "
                        + labels.getFirst()
                        + " instead of its own"));
      }
      put(label, replaced.isEmpty() ? own : shared, ofFiles.get(i), scenarios);
    }
    for (String variant : variants) {
      List<Diagnostic> diagnostics = new ArrayList<>();
      Scenario changed = variant(files.getFirst(), settings, variant, first, diagnostics);
      requireSameConditions(first, changed, variant);
      put(shortened(variant), seeded.apply(changed), diagnostics, scenarios);
    }
    return scenarios;
  }

  /** Loads another file with the shared sections of the first. */
  private Scenario underConditionsOf(
      Scenario first,
      Path firstFile,
      Scenario own,
      Path file,
      List<String> settings,
      String label) {
    List<String> keys = new ArrayList<>(SharedComparisonConditions.keys());
    // It says whether operations and faults are replayed or drawn.
    keys.add("recorded");
    List<String> added =
        new ArrayList<>(
            List.of("found=null", "fuzz=null", "semantics=" + own.semantics().number()));
    added.addAll(ProtocolSwitchOverrides.keepingService(first, own.system().protocol(), protocols));
    Scenario shared;
    try {
      shared =
          loader.load(
              file,
              new ForeignSections(firstFile, keys),
              Stream.concat(settings.stream(), added.stream()).toList());
    } catch (ScenarioException e) {
      requireCommonService(label, first, own.system().protocol());
      throw new ScenarioException(
          label
              + ": cannot run with the load and faults of the first scenario: "
              + problem(added, e));
    }
    // The defaults of a system depend on whether its scenario is stored.
    return shared.isStored() == own.isStored()
        ? shared
        : shared.edited(draft -> draft.system = own.system());
  }

  private static void put(
      String name,
      Scenario scenario,
      List<Diagnostic> diagnostics,
      SequencedMap<String, Loaded> all) {
    ScheduleSupport.refuseToMeasure(scenario, "compare");
    if (all.put(name, new Loaded(scenario, diagnostics)) != null) {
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
      Path file,
      List<String> settings,
      String variant,
      Scenario original,
      List<Diagnostic> diagnostics) {
    List<String> own = settingsOf(variant);
    List<String> added = new ArrayList<>(own);
    try {
      ProtocolSwitchOverrides change =
          ProtocolSwitchOverrides.of(file, settings, original, own, protocols);
      added.addAll(0, change.overrides());
      Scenario loaded =
          loader
              .reportingTo(diagnostics::add)
              .load(file, Stream.concat(settings.stream(), added.stream()).toList());
      BaselineCheckInheritor checks = BaselineCheckInheritor.of(change.checks(), loaded, protocols);
      List<String> dropped = new ArrayList<>(change.dropped());
      checks.dropped().forEach(name -> dropped.add("the check " + name));
      if (!dropped.isEmpty()) {
        diagnostics.add(
            CommonDiagnostics.REPLACED
                .of("runs without " + String.join(", ", dropped) + " of the first scenario")
                .withRemedy("set replacements in its --with"));
      }
      if (changesDefaultService(file, settings, own, original, loaded)) {
        diagnostics.add(
            CommonDiagnostics.REPLACED
                .of(
                    "runs with workload.service="
                        + service(original)
                        + ", as the first scenario does")
                .withSubject("workload.service"));
      }
      return checks.scenario();
    } catch (ScenarioException e) {
      own.stream()
          .filter(setting -> setting.startsWith(PROTOCOL))
          .map(setting -> setting.substring(PROTOCOL.length()))
          .filter(protocols.names()::contains)
          .forEach(other -> requireCommonService("--with " + variant, original, other));
      throw new ScenarioException(
          new InputException(Place.whole("--with " + variant), "").line() + problem(added, e));
    }
  }

  /** The loader would ask for the other protocol's service, which the first then rejects. */
  private void requireCommonService(String label, Scenario first, String other) {
    String one = first.system().protocol();
    if (first.workload().isPresent() && !other.equals(one) && !haveCommonService(one, other)) {
      throw new ScenarioException(
          new InputException(Place.whole(label), "").line()
              + one
              + " and "
              + other
              + " cannot be compared, because no workload.service runs on both: "
              + offer(one)
              + "; "
              + offer(other));
    }
  }

  private boolean haveCommonService(String one, String other) {
    return !Collections.disjoint(
        protocols.guarded(one).services(), protocols.guarded(other).services());
  }

  /** Names a protocol's services, and what it can be compared with. */
  private String offer(String protocol) {
    List<String> services = protocols.guarded(protocol).services();
    List<String> alike =
        protocols.names().stream()
            .filter(other -> !other.equals(protocol) && haveCommonService(protocol, other))
            // These need the user's own program.
            .filter(
                other -> !(protocols.guarded(other).defaults() instanceof ExternalProcessConfig))
            .toList();
    return protocol
        + " has "
        + (services.isEmpty() ? "none" : WordListFormatter.all(services))
        + (alike.isEmpty()
            ? ", so compare its own settings with --with"
            : ", and shares a service with " + WordListFormatter.all(alike));
  }

  /** Returns whether {@code run} would accept a variant, but give its clients another service. */
  private boolean changesDefaultService(
      Path file, List<String> settings, List<String> own, Scenario original, Scenario variant) {
    if (original.system().protocol().equals(variant.system().protocol())) {
      return false;
    }
    try {
      List<String> all = Stream.concat(settings.stream(), own.stream()).toList();
      return !service(new ScenarioLoader(protocols).load(file, all)).equals(service(variant));
    } catch (ScenarioException rejected) {
      return false;
    }
  }

  private static String service(Scenario scenario) {
    return scenario.workload().map(WorkloadSettings::service).orElse("");
  }

  /** Returns an error's message, without the position if that is an override that was added. */
  private static String problem(List<String> added, ScenarioException error) {
    return added.stream()
        .flatMap(setting -> error.problemAt(Overrides.place(setting)).stream())
        .findFirst()
        .orElse(String.valueOf(error.getMessage()));
  }

  /** A section that the variant does not set can still differ, as when a zone has more servers. */
  private static void requireSameConditions(Scenario first, Scenario changed, String variant) {
    List<String> different = SharedComparisonConditions.fixedDifferences(first, changed);
    if (settingsOf(variant).stream()
        .anyMatch(setting -> different.contains(setting.split("[.=\\[]", 2)[0]))) {
      throw new ScenarioException(
          "--with "
              + variant
              + ": expected settings of the system, network, disk, clocks or checks; seed, length,"
              + " operations and faults are the same for all");
    }
  }
}
