package dev.faultline.campaign.shrink;

import dev.faultline.fault.Effect;
import dev.faultline.fault.FaultAction;
import dev.faultline.random.KeyedRandom;
import dev.faultline.scenario.Fault;
import dev.faultline.scenario.Protocols;
import dev.faultline.scenario.Scenario;
import dev.faultline.scenario.SystemSection;
import dev.faultline.scenario.form.ScenarioNodes;
import dev.faultline.simulation.Tier;
import dev.faultline.values.NodeId;
import dev.faultline.values.RecordShape;
import dev.faultline.workload.WorkloadSettings;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Generates copies of a scenario with fewer servers, which are renumbered. */
final class ServerCountShrinker {
  private ServerCountShrinker() {}

  /** Returns the smaller cluster sizes to try: all odd sizes, and one less than the current. */
  static List<Integer> fewer(int servers) {
    return IntStream.range(1, servers)
        .filter(size -> size % 2 == 1 || size == servers - 1)
        .boxed()
        .toList();
  }

  /** Returns copies with only the first servers of the first tier, smallest first. */
  static List<Scenario> withFirstServers(Scenario scenario) {
    List<NodeId> servers = scenario.system().firstTier();
    return fewer(servers.size()).stream()
        .map(size -> {
          SortedMap<NodeId, NodeId> names = new TreeMap<>();
          servers.subList(0, size).forEach(server -> names.put(server, server));
          return of(scenario, names, scenario.system().spares());
        })
        .toList();
  }

  /** Keeps {@code size} random servers of the first tier, and renumbers them in random order. */
  static Scenario drawn(Scenario scenario, int size, KeyedRandom random) {
    List<NodeId> left = new ArrayList<>(scenario.system().firstTier());
    SortedMap<NodeId, NodeId> names = new TreeMap<>();
    for (NodeId name : scenario.system().resized(size, 0).firstTier()) {
      names.put(left.remove(random.nextInt(left.size())), name);
    }
    return of(scenario, names, scenario.system().spares());
  }

  /** Returns a few numbers of servers or clients to try in [least, present), smallest first. */
  static Stream<Integer> counts(int least, int present) {
    return Stream.of(least, 1, 2, present / 10, present / 2, present * 3 / 4)
        .filter(count -> count >= least && count < present)
        .distinct()
        .sorted();
  }

  /** Returns the tiers after the first, such as load balancers. */
  static Stream<Tier> otherTiers(Scenario scenario, Protocols protocols) {
    return protocols.guarded(scenario.system().protocol()).tiers().stream().skip(1);
  }

  /**
   * Returns copies in which one tier after the first has fewer servers, or none if it is optional.
   */
  static Stream<Scenario> fewerInOtherTiers(Scenario scenario, Protocols protocols) {
    return otherTiers(scenario, protocols)
        .flatMap(tier -> {
          List<NodeId> members = tier.among(scenario.system().nodes());
          boolean isRemovable = tier.usual() == 0 && !members.isEmpty();
          return Stream.concat(
              isRemovable ? withoutTier(scenario, members) : Stream.empty(),
              counts(Math.max(1, tier.least()), members.size())
                  .map(count -> keeping(scenario, members, count)));
        });
  }

  /** A tier may have a section that is invalid without it, so each is tried for removal too. */
  private static Stream<Scenario> withoutTier(Scenario scenario, List<NodeId> tier) {
    Scenario smaller = keeping(scenario, tier, 0);
    Record config = smaller.system().config();
    RecordShape shape = RecordShape.of(config.getClass());
    Stream<Scenario> withoutSection =
        IntStream.range(0, shape.size())
            .filter(
                i -> shape.read(config, i) instanceof Optional<?> section && section.isPresent())
            .mapToObj(i -> shape.with(config, i, Optional.empty()))
            .flatMap(Optional::stream)
            .map(other -> SettingsShrinker.withConfig(smaller, (Record) other));
    return Stream.concat(Stream.of(smaller), withoutSection);
  }

  /** Reduces a tier to {@code count} servers, preferring those that explicit faults name. */
  static Scenario keeping(Scenario scenario, List<NodeId> tier, int count) {
    NavigableMap<NodeId, NodeId> names = new TreeMap<>();
    named(scenario).forEach(node -> names.put(node, node));
    List<NodeId> staying = tier.stream().filter(names::containsKey).limit(count).toList();
    tier.forEach(names::remove);
    IntStream.range(0, staying.size()).forEach(i -> names.put(staying.get(i), tier.get(i)));
    List<NodeId> members = new ArrayList<>(scenario.system().nodes());
    members.removeAll(new TreeSet<>(tier.subList(count, tier.size())));
    return scenario.edited(draft -> {
      draft.system = draft.system.withServers(members, draft.system.spares());
      draft.faults =
          draft.faults.stream()
              .flatMap(fault ->
                  fault instanceof Fault.Once(FaultAction action)
                      ? renamed(action, names).<Fault>map(Fault.Once::new)
                      : Stream.of(fault))
              .toList();
    });
  }

  private static Set<NodeId> named(Scenario scenario) {
    Set<NodeId> all = new TreeSet<>();
    ScenarioEditor.actions(scenario)
        .forEach(action -> all.addAll(NodeRenamer.nodes(action.effect())));
    return all;
  }

  /**
   * Returns up to two simpler copies of the scenario: one without the spare servers that no fault
   * names, and one without the upgrade settings if no fault performs an upgrade.
   */
  static List<Scenario> withoutIdle(Scenario scenario) {
    boolean upgrades =
        ScenarioEditor.actions(scenario).stream()
            .anyMatch(action -> action.effect() instanceof Effect.Upgrade);
    Optional<Scenario> withoutUpgrade =
        Optional.of(scenario)
            .filter(each -> each.system().upgrade().isPresent() && !upgrades)
            .map(each ->
                each.edited(draft -> draft.system = draft.system.withUpgrade(Optional.empty())));
    return Stream.of(withoutIdleSpares(scenario), withoutUpgrade)
        .flatMap(Optional::stream)
        .toList();
  }

  private static Optional<Scenario> withoutIdleSpares(Scenario scenario) {
    SystemSection system = scenario.system();
    Set<NodeId> named = named(scenario);
    List<NodeId> needed = system.spares().stream().filter(named::contains).toList();
    SortedMap<NodeId, NodeId> names = new TreeMap<>();
    system.firstTier().forEach(member -> names.put(member, member));
    return needed.size() == system.spares().size()
        ? Optional.empty()
        : Optional.of(of(scenario, names, needed));
  }

  /**
   * Returns the scenario reduced to some of its servers.
   *
   * @param names maps each remaining server of the first tier to its new name: n1, n2, …
   * @param spares the remaining spares, which are numbered after the members
   */
  private static Scenario of(
      Scenario scenario, SortedMap<NodeId, NodeId> names, List<NodeId> spares) {
    SystemSection smaller = scenario.system().resized(names.size(), spares.size());
    List<NodeId> standingBy = smaller.spares();
    SortedMap<NodeId, NodeId> all = new TreeMap<>(names);
    smaller.nodes().stream().skip(names.size()).forEach(other -> all.put(other, other));
    IntStream.range(0, spares.size()).forEach(i -> all.put(spares.get(i), standingBy.get(i)));
    ScenarioNodes.numbered("c", scenario.workload().map(WorkloadSettings::clients).orElse(0))
        .forEach(client -> all.put(client, client));
    List<FaultAction> actions =
        ScenarioEditor.actions(scenario).stream().flatMap(action -> renamed(action, all)).toList();
    return ScenarioEditor.withActions(scenario, actions)
        .edited(draft -> {
          draft.system = smaller;
          draft.network = draft.network.placing(node -> Optional.ofNullable(all.get(node)));
        });
  }

  /** Renames the nodes of a fault, and drops the fault if it loses its targets. */
  private static Stream<FaultAction> renamed(FaultAction action, SortedMap<NodeId, NodeId> names) {
    return NodeRenamer.renamed(action.effect(), names).stream()
        .map(effect -> ScenarioEditor.withEffect(action, effect));
  }
}
