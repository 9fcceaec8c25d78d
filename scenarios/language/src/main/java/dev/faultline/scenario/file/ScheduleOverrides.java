package dev.faultline.scenario.file;

import dev.faultline.diagnostic.CommonDiagnostics;
import dev.faultline.diagnostic.Diagnostic;
import dev.faultline.disk.DiskSettings;
import dev.faultline.scenario.NetworkSection;
import dev.faultline.scenario.Protocols;
import dev.faultline.scenario.Scenario;
import dev.faultline.scenario.tree.Tree;
import dev.faultline.schedule.Schedule;
import dev.faultline.servicelevel.ServiceLevelObjective;
import dev.faultline.values.Capacity;
import dev.faultline.workload.Pacing;
import dev.faultline.workload.WorkloadSettings;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** The settings of a scenario that its schedule overrides. */
public final class ScheduleOverrides {
  /** The sections in which a schedule overrides single keys. */
  private static final Set<String> SECTIONS =
      Set.of("system", "network", "disk", "clocks", "workload");

  private ScheduleOverrides() {}

  /** Returns the warning about those that do not have their defaults. */
  public static Optional<Diagnostic> warning(Scenario scenario, Protocols protocols) {
    Scenario stated =
        scenario.edited(draft -> draft.extensions = draft.extensions.without(Schedule.class));
    ScenarioWriter writer = new ScenarioWriter(protocols);
    List<String> keys =
        differences("", writer.tree(stated), writer.tree(reset(stated, protocols))).toList();
    return keys.isEmpty()
        ? Optional.empty()
        : Optional.of(
            CommonDiagnostics.INPUT_IGNORED.of(
                "the schedule overrides " + String.join(", ", keys)));
  }

  private static Stream<String> differences(
      String prefix, Tree.Mapping stated, Tree.Mapping reset) {
    return stated.entries().stream()
        .flatMap(entry -> {
          Optional<Tree> other = reset.find(entry.key()).map(Tree.Entry::value);
          if (prefix.isEmpty()
              && SECTIONS.contains(entry.key())
              && entry.value() instanceof Tree.Mapping section
              && other.orElse(null) instanceof Tree.Mapping plain) {
            return differences(entry.key() + ".", section, plain);
          }
          return other.equals(Optional.of(entry.value()))
              ? Stream.empty()
              : Stream.of(prefix + entry.key());
        });
  }

  /** Returns a copy in which they have their defaults. */
  public static Scenario reset(Scenario scenario, Protocols protocols) {
    Scenario defaults = new ScenarioWriter(protocols).defaults(scenario);
    return scenario.edited(draft -> {
      draft.system = scenario.system().withServiceTime(defaults.system().serviceTime());
      draft.network = network(scenario.network(), defaults.network());
      draft.disk =
          new DiskSettings(
              defaults.disk().sync(),
              defaults.disk().damage(),
              defaults.disk().holes(),
              scenario.disk().checksums());
      draft.clocks = defaults.clocks();
      draft.workload =
          scenario.workload().map(load -> workload(load, defaults.workload().orElseThrow()));
      draft.randomness = Optional.empty();
      draft.measure = Optional.empty();
      draft.extensions =
          draft.extensions.without(Pacing.class).without(ServiceLevelObjective.class);
    });
  }

  /** Keeps what nodes can read, which is the topology, and what restricts the steps. */
  private static NetworkSection network(NetworkSection stated, NetworkSection usual) {
    boolean hasFifoLinks = stated.links().stream().anyMatch(link -> link.fifo().isPresent());
    return new NetworkSection(
        usual.latency(),
        usual.loss(),
        usual.duplicate(),
        usual.corrupt(),
        usual.burst(),
        stated.fifo(),
        usual.checksums(),
        hasFifoLinks
            ? stated.links().stream().map(ScheduleOverrides::orderOnly).toList()
            : List.of(),
        usual.bandwidth(),
        stated.regions(),
        stated.zones(),
        stated.racks(),
        stated.matrix(),
        stated.zoneRoundTrip(),
        usual.regionBandwidth(),
        usual.rackBandwidth(),
        usual.nodeBandwidth(),
        stated.tcp(),
        usual.delays(),
        usual.statesDatagrams());
  }

  private static NetworkSection.Link orderOnly(NetworkSection.Link link) {
    return new NetworkSection.Link(
        link.from(),
        link.to(),
        Optional.empty(),
        Optional.empty(),
        Optional.empty(),
        Optional.empty(),
        Optional.empty(),
        link.fifo());
  }

  /** Keeps the timeout, which clients can read, and the mix, which names custom operations. */
  private static WorkloadSettings workload(WorkloadSettings stated, WorkloadSettings usual) {
    return new WorkloadSettings(
        stated.service(),
        stated.clients(),
        usual.rate(),
        usual.keys(),
        stated.mix(),
        stated.timeout(),
        stated.open().equals(Capacity.ONE) ? stated.open() : usual.open(),
        usual.arrivals(),
        usual.think(),
        stated.work());
  }
}
