package dev.faultline.scenario.file;

import dev.faultline.scenario.Protocols;
import dev.faultline.scenario.RttScaledDefaults;
import dev.faultline.scenario.Scenario;
import dev.faultline.scenario.SystemSection;
import dev.faultline.scenario.form.Value;
import dev.faultline.scenario.tree.InputException;
import dev.faultline.scenario.tree.Tree;
import dev.faultline.scenario.tree.Tree.Entry;
import dev.faultline.scenario.tree.Tree.Mapping;
import dev.faultline.scenario.tree.Tree.Sequence;
import dev.faultline.schedule.Schedule;
import dev.faultline.simulation.Protocol;
import dev.faultline.values.Semantics;
import dev.faultline.workload.PlannedOperation;
import dev.faultline.workload.WorkloadSettings;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Abbreviates a scenario by omitting every value that equals its default. */
final class ScenarioDefaultsStripper {
  /** The sections whose keys can be omitted individually. */
  private static final Set<String> SECTIONS =
      Set.of("system", "network", "disk", "clocks", "workload", "bounds");

  private static final Set<String> ALWAYS_WRITTEN =
      Set.of("name", "duration", "protocol", "checks");

  private final Scenario scenario;
  private final Protocols protocols;
  private final Scenario defaults;

  /** Whether the protocol rejects the default number of servers, so that it must be written. */
  private final boolean needsNodes;

  ScenarioDefaultsStripper(Scenario scenario, Protocols protocols) {
    this.scenario = scenario;
    this.protocols = protocols;
    Optional<Scenario> usual = withDefaultNodes();
    this.needsNodes = usual.isEmpty();
    this.defaults = usual.orElseGet(() -> read(List.of(ownNodes())));
  }

  /** Like {@link #defaults}, but with the protocol's defaults scaled to this scenario's network. */
  Scenario scaledDefaults() {
    SystemSection usual = defaults().system();
    Protocol<?> protocol = protocols.guarded(usual.protocol());
    Record config = RttScaledDefaults.defaults(protocol, RttScaledDefaults.of(scenario));
    return defaults().edited(draft -> draft.system = usual.withConfig(config));
  }

  /** Returns a scenario with the same protocol and service, and defaults for everything else. */
  Scenario defaults() {
    return defaults;
  }

  private Optional<Scenario> withDefaultNodes() {
    try {
      return Optional.of(read(List.of()));
    } catch (InputException rejected) {
      return Optional.empty();
    }
  }

  private Entry ownNodes() {
    SystemSection system = scenario.system();
    ServerTiersCodec tiers = new ServerTiersCodec(protocols.guarded(system.protocol()));
    return Tree.entry("nodes", tiers.write(system.nodes()));
  }

  /** Reads a scenario that has only the protocol, the service and these keys of {@code system}. */
  private Scenario read(List<Entry> ofSystem) {
    List<Entry> system = new ArrayList<>(ofSystem);
    system.addFirst(Tree.entry("protocol", Tree.text(scenario.system().protocol())));
    List<Entry> entries = new ArrayList<>(List.of(Tree.entry("system", Tree.mapping(system))));
    scenario
        .workload()
        .ifPresent(workload -> entries.add(Tree.entry("workload", serviceAndClients(workload))));
    // Defaults depend on the semantics version, which is omitted only when it is the current one.
    entries.add(Tree.entry("semantics", Tree.number(scenario.semantics().number())));
    return new ScenarioReader(protocols, Path.of(""))
        .decode(new Value(Tree.mapping(entries), ""), scenario.name())
        .edited(draft -> draft.semantics = Semantics.CURRENT);
  }

  private static Tree serviceAndClients(WorkloadSettings workload) {
    return Tree.mapping(
        List.of(
            Tree.entry("service", Tree.text(workload.service())),
            Tree.entry("clients", Tree.number(workload.clients()))));
  }

  /**
   * Returns the abbreviated tree.
   *
   * @param full the complete scenario
   * @param defaults the tree of {@link #scaledDefaults}
   * @param generatedIds whether all faults have their generated ids
   */
  Mapping of(Mapping full, Mapping defaults, boolean generatedIds) {
    List<Entry> entries = new ArrayList<>();
    for (Entry entry : full.entries()) {
      if (!isImplied(entry.key())) {
        Optional<Tree> usual = defaults.find(entry.key()).map(Entry::value);
        boolean unnamed = generatedIds && entry.key().equals("faults");
        shortened(unnamed ? withoutIds(entry) : entry, usual).ifPresent(entries::add);
      }
    }
    return Tree.mapping(entries);
  }

  /** Returns whether the loader derives the value of a top-level key from other sections. */
  private boolean isImplied(String key) {
    return switch (key) {
      case "workload" -> isWorkloadImplied();
      case "duration" ->
          scenario.schedule().map(Schedule::duration).equals(Optional.of(scenario.duration()));
      case "recovery" -> scenario.schedule().isPresent();
      default -> false;
    };
  }

  private static Entry withoutIds(Entry faults) {
    List<Mapping> list =
        ((Sequence) faults.value())
            .items().stream()
                .map(fault -> ((Mapping) fault).entries().stream())
                .map(entries -> entries.filter(entry -> !entry.key().equals("id")).toList())
                .map(Tree::mapping)
                .toList();
    return Tree.entry(faults.key(), Tree.list(list));
  }

  private Optional<Entry> shortened(Entry entry, Optional<Tree> usual) {
    // A stored run without a semantics key would be read as a run of the first release, and the
    // steps of a schedule may depend on the defaults of its version.
    if ((scenario.isStored() || scenario.schedule().isPresent())
        && entry.key().equals("semantics")) {
      return Optional.of(entry);
    }
    if (ALWAYS_WRITTEN.contains(entry.key()) || usual.isEmpty()) {
      return Optional.of(entry);
    }
    if (entry.key().equals("config") && entry.value() instanceof Mapping config) {
      return unlessEmpty(
          entry.key(),
          ConfigDefaultsStripper.differences(
              config, scenario.system().config(), scaledDefaults().system().config()));
    }
    if (SECTIONS.contains(entry.key())
        && entry.value() instanceof Mapping section
        && usual.get() instanceof Mapping plain) {
      return unlessEmpty(entry.key(), section(entry.key(), section, plain));
    }
    return entry.value().equals(usual.get()) ? Optional.empty() : Optional.of(entry);
  }

  private static Optional<Entry> unlessEmpty(String key, Mapping value) {
    return value.entries().isEmpty() ? Optional.empty() : Optional.of(Tree.entry(key, value));
  }

  private Mapping section(String name, Mapping section, Mapping plain) {
    List<Entry> entries = new ArrayList<>();
    for (Entry entry : section.entries()) {
      boolean kept =
          name.equals("workload")
              ? isAlwaysWritten(entry.key())
              : needsNodes && entry.key().equals("nodes");
      Optional<Tree> usual = kept ? Optional.empty() : plain.find(entry.key()).map(Entry::value);
      shortened(entry, usual).ifPresent(entries::add);
    }
    return Tree.mapping(entries);
  }

  /** These workload keys are never omitted, because {@link #defaults} copies their values. */
  private boolean isAlwaysWritten(String key) {
    return key.equals("clients") || (key.equals("service") && !isDefaultService());
  }

  /** Returns whether the workload can be inferred from the clients of the explicit operations. */
  private boolean isWorkloadImplied() {
    return scenario.workload().equals(defaults().workload())
        && isDefaultService()
        && scenario.operations().stream()
            .map(PlannedOperation::client)
            .max(Comparator.naturalOrder())
            .filter(last -> last.name().equals("c" + clients()))
            .isPresent();
  }

  private int clients() {
    return scenario.workload().map(WorkloadSettings::clients).orElse(0);
  }

  private boolean isDefaultService() {
    List<String> services = protocols.guarded(scenario.system().protocol()).services();
    return scenario.workload().map(used -> services.indexOf(used.service()) == 0).orElse(true);
  }
}
