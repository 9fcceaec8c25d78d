package dev.faultline.campaign.shrink;

import dev.faultline.clock.ClockSettings;
import dev.faultline.disk.DiskSettings;
import dev.faultline.scenario.NetworkSection;
import dev.faultline.scenario.Scenario;
import dev.faultline.simulation.Prefix;
import dev.faultline.values.RecordShape;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BiFunction;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Resets settings to their defaults, either a whole section or a single value. */
final class SettingsShrinker {
  private static final List<Section> SECTIONS =
      List.of(
          new Section(Scenario::network, SettingsShrinker::withNetwork),
          new Section(Scenario::disk, SettingsShrinker::withDisk),
          new Section(Scenario::clocks, SettingsShrinker::withClocks),
          new Section(scenario -> scenario.system().config(), SettingsShrinker::withConfig));

  private final Scenario defaults;

  /** The getter and setter for one section of a scenario, such as the network. */
  private record Section(
      Function<Scenario, Record> get, BiFunction<Scenario, Record, Scenario> set) {}

  /** Resets to the settings of {@code defaults}, a scenario with the same protocol. */
  SettingsShrinker(Scenario defaults) {
    this.defaults = defaults;
  }

  /** Resets the network, disks, clocks, randomness and configuration to their defaults. */
  Scenario plain(Scenario scenario) {
    return withDefaultWorkload(scenario)
        .edited(draft -> {
          draft.network = defaults.network();
          draft.disk = defaults.disk();
          draft.clocks = defaults.clocks();
          draft.measure = Optional.empty();
          draft.randomness = Optional.empty();
          draft.extensions = draft.extensions.without(Prefix.class);
          draft.bounds = defaults.bounds();
          draft.system =
              draft.system.withConfig(defaults.system().config()).withServiceTime(Optional.empty());
        });
  }

  Scenario withDefaultNetwork(Scenario scenario) {
    return withNetwork(scenario, defaults.network());
  }

  /** Resets the workload to the defaults, with just enough clients for the listed operations. */
  private Scenario withDefaultWorkload(Scenario scenario) {
    return scenario.edited(draft -> draft.workload = ScenarioEditor.clients(scenario, defaults));
  }

  /** Returns copies with a section or one value reset to its default, largest changes first. */
  List<Scenario> simpler(Scenario scenario) {
    List<Scenario> simpler =
        new ArrayList<>(List.of(plain(scenario), withDefaultWorkload(scenario)));
    for (Section section : SECTIONS) {
      simpler.add(section.set().apply(scenario, section.get().apply(defaults)));
    }
    simpler.add(scenario.edited(draft -> draft.randomness = Optional.empty()));
    simpler.add(
        scenario.edited(draft -> draft.extensions = draft.extensions.without(Prefix.class)));
    simpler.add(scenario.edited(draft -> draft.bounds = defaults.bounds()));
    simpler.add(scenario.edited(draft -> draft.measure = Optional.empty()));
    simpler.add(withoutServiceTime(scenario));
    for (Section section : SECTIONS) {
      simpler.addAll(withOneDefault(scenario, section));
    }
    simpler.removeIf(scenario::equals);
    return simpler.stream().distinct().toList();
  }

  private List<Scenario> withOneDefault(Scenario scenario, Section section) {
    Record present = section.get().apply(scenario);
    Record usual = section.get().apply(defaults);
    return withOneDefault(present, usual).stream()
        .map(record -> section.set().apply(scenario, record))
        .toList();
  }

  /**
   * Returns copies of a settings record, each with one non-default value reset to its default. A
   * nested section is first reset as a whole, then value by value.
   */
  private static List<Record> withOneDefault(Record present, Record usual) {
    RecordShape shape = RecordShape.of(present.getClass());
    List<Record> simpler = new ArrayList<>();
    for (int i : shape.differing(present, usual)) {
      List<Object> values = new ArrayList<>();
      values.add(Objects.requireNonNull(shape.read(usual, i)));
      for (Record inner :
          shape.inSection(present, usual, i, SettingsShrinker::withOneDefault).orElse(List.of())) {
        values.add(shape.type(i) == Optional.class ? Optional.of(inner) : inner);
      }
      values.addAll(withOneSimplerEntry(namedSections(shape.read(present, i))));
      values.forEach(
          value -> shape.with(present, i, value).map(Record.class::cast).ifPresent(simpler::add));
    }
    return simpler;
  }

  /** Returns copies of a map, first each without one section, then each with one value reset. */
  private static List<SortedMap<String, Record>> withOneSimplerEntry(
      SortedMap<String, Record> sections) {
    List<SortedMap<String, Record>> simpler = new ArrayList<>();
    for (String name : sections.keySet()) {
      simpler.add(new TreeMap<>(sections));
      simpler.getLast().remove(name);
    }
    sections.forEach((name, section) -> {
      for (Record other : withOneDefault(section, defaultsOf(section))) {
        simpler.add(new TreeMap<>(sections));
        simpler.getLast().put(name, other);
      }
    });
    return simpler;
  }

  /** Returns a setting that maps names to sections, such as topics; empty for any other setting. */
  private static SortedMap<String, Record> namedSections(@Nullable Object setting) {
    SortedMap<String, Record> sections = new TreeMap<>();
    if (setting instanceof Map<?, ?> map) {
      map.forEach((key, value) -> {
        if (key instanceof String name
            && value instanceof Record section
            && RecordShape.defaults(section.getClass()).isPresent()) {
          sections.put(name, section);
        }
      });
    }
    return sections;
  }

  private static Record defaultsOf(Record section) {
    return RecordShape.defaults(section.getClass()).orElseThrow();
  }

  /** Counts the settings that differ from the defaults, including those in nested sections. */
  static long differences(Record present, Record usual) {
    RecordShape shape = RecordShape.of(present.getClass());
    return shape.differing(present, usual).stream()
        .mapToLong(i ->
            1
                + shape.inSection(present, usual, i, SettingsShrinker::differences).orElse(0L)
                + differencesInEntries(shape.read(present, i)))
        .sum();
  }

  private static long differencesInEntries(@Nullable Object setting) {
    return namedSections(setting).values().stream()
        .mapToLong(section -> 1 + differences(section, defaultsOf(section)))
        .sum();
  }

  static Scenario withoutServiceTime(Scenario scenario) {
    return scenario.edited(draft -> draft.system = draft.system.withServiceTime(Optional.empty()));
  }

  static Scenario withConfig(Scenario scenario, Record config) {
    return scenario.edited(draft -> draft.system = draft.system.withConfig(config));
  }

  private static Scenario withNetwork(Scenario scenario, Record network) {
    return scenario.edited(draft -> draft.network = (NetworkSection) network);
  }

  private static Scenario withDisk(Scenario scenario, Record disk) {
    return scenario.edited(draft -> draft.disk = (DiskSettings) disk);
  }

  private static Scenario withClocks(Scenario scenario, Record clocks) {
    return scenario.edited(draft -> draft.clocks = (ClockSettings) clocks);
  }
}
