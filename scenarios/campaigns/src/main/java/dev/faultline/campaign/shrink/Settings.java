package dev.faultline.campaign.shrink;

import dev.faultline.clock.ClockSettings;
import dev.faultline.disk.DiskSettings;
import dev.faultline.scenario.NetworkSection;
import dev.faultline.scenario.Scenario;
import dev.faultline.scenario.SystemSection;
import dev.faultline.values.RecordShape;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Function;

/** Puts settings back to their defaults: a section as a whole, or one value of it. */
final class Settings {
  private static final List<Section> SECTIONS =
      List.of(
          new Section(Scenario::network, Settings::withNetwork),
          new Section(Scenario::disk, Settings::withDisk),
          new Section(Scenario::clocks, Settings::withClocks),
          new Section(scenario -> scenario.system().config(), Settings::withConfig));

  private final Scenario defaults;

  /** A part of a scenario that is a record. */
  private record Section(
      Function<Scenario, Record> get, BiFunction<Scenario, Record, Scenario> set) {}

  /**
   * @param defaults a scenario about the same protocol that says nothing
   */
  Settings(Scenario defaults) {
    this.defaults = defaults;
  }

  /** The scenario in a world in which nothing is said about network, disks, clocks, chance. */
  Scenario plain(Scenario scenario) {
    return withoutWorkload(scenario)
        .edited(draft -> {
          draft.network = defaults.network();
          draft.disk = defaults.disk();
          draft.clocks = defaults.clocks();
          draft.measure = Optional.empty();
          draft.chance = Optional.empty();
          draft.bounds = defaults.bounds();
          draft.system =
              draft.system.withConfig(defaults.system().config()).withServiceTime(Optional.empty());
        });
  }

  /** Generated operations are off; only their time limit still has a meaning. */
  private Scenario withoutWorkload(Scenario scenario) {
    return scenario.edited(draft -> draft.workload = Parts.clients(scenario, defaults));
  }

  /**
   * The scenario with one thing more at its default, in every possible way; the large ones first.
   */
  List<Scenario> simpler(Scenario scenario) {
    List<Scenario> simpler = new ArrayList<>(List.of(plain(scenario), withoutWorkload(scenario)));
    for (Section section : SECTIONS) {
      simpler.add(section.set().apply(scenario, section.get().apply(defaults)));
    }
    simpler.add(scenario.edited(draft -> draft.chance = Optional.empty()));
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

  /** Goes into nested sections too, once it has tried without them. */
  private static List<Record> withOneDefault(Record present, Record usual) {
    RecordShape shape = RecordShape.of(present.getClass());
    List<Record> simpler = new ArrayList<>();
    for (int i : shape.differing(present, usual)) {
      List<Object> values = new ArrayList<>();
      values.add(Objects.requireNonNull(shape.read(usual, i)));
      for (Record inner :
          shape.inSection(present, usual, i, Settings::withOneDefault).orElse(List.of())) {
        values.add(shape.type(i) == Optional.class ? Optional.of(inner) : inner);
      }
      values.forEach(
          value -> shape.with(present, i, value).map(Record.class::cast).ifPresent(simpler::add));
    }
    return simpler;
  }

  /** How many settings differ from the usual ones, those in nested sections too. */
  static long differences(Record present, Record usual) {
    RecordShape shape = RecordShape.of(present.getClass());
    return shape.differing(present, usual).stream()
        .mapToLong(i -> 1 + shape.inSection(present, usual, i, Settings::differences).orElse(0L))
        .sum();
  }

  /** The scenario with servers that serve in no time. */
  static Scenario withoutServiceTime(Scenario scenario) {
    return withSystem(scenario, scenario.system().withServiceTime(Optional.empty()));
  }

  private static Scenario withSystem(Scenario scenario, SystemSection system) {
    return scenario.edited(draft -> draft.system = system);
  }

  /** The scenario with another configuration of the protocol. */
  static Scenario withConfig(Scenario scenario, Record config) {
    return withSystem(scenario, scenario.system().withConfig(config));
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
