package dev.faultline.scenario.budget;

import dev.faultline.fault.Effect;
import dev.faultline.fault.Target;
import dev.faultline.simulation.FaultBudget;
import dev.faultline.simulation.ReplicaSet;
import dev.faultline.values.NodeId;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * The servers that one fault budget applies to: the whole system, or a group.
 *
 * @param name the name for messages: {@code nodes}, {@code participants}
 * @param servers the servers in this scope, including spares
 * @param size the number of members in this scope
 * @param all the number of members in the system
 * @param mayLead whether one of its servers can be the leader
 * @param groups returns the servers of a named group; empty for clients
 */
record FaultBudgetScope(
    String name,
    FaultBudget budget,
    List<NodeId> servers,
    int size,
    int all,
    boolean mayLead,
    Function<String, List<NodeId>> groups) {
  static final String WHOLE = "nodes";

  /** Returns the whole system, then each group that has a different budget. */
  static List<FaultBudgetScope> of(Budgets budgets, List<NodeId> members, List<NodeId> spares) {
    List<FaultBudgetScope> scopes = new ArrayList<>();
    List<NodeId> servers = Stream.concat(members.stream(), spares.stream()).toList();
    int all = members.size();
    boolean led = servers.stream().anyMatch(budgets::mayLead);
    scopes.add(
        new FaultBudgetScope(WHOLE, budgets.whole(), servers, all, all, led, budgets::serversOf));
    budgets
        .groups()
        .forEach((name, group) -> {
          if (!group.budget().equals(budgets.whole())) {
            List<NodeId> some =
                group.servers().stream().filter(new HashSet<>(members)::contains).toList();
            scopes.add(
                new FaultBudgetScope(
                    name,
                    group.budget(),
                    some,
                    some.size(),
                    all,
                    group.mayLead(),
                    budgets::serversOf));
          }
        });
    return scopes;
  }

  /** Returns this scope with only the servers of a replica set, to count what faults can select. */
  FaultBudgetScope narrowedTo(ReplicaSet set, Budgets budgets) {
    List<NodeId> some = among(set.servers());
    return new FaultBudgetScope(
        name, budget, some, some.size(), all, some.stream().anyMatch(budgets::mayLead), groups);
  }

  boolean isWhole() {
    return name.equals(WHOLE);
  }

  /** Returns whether a fault can corrupt a disk in this scope. */
  boolean mayCorrupt(Effect effect) {
    return effect instanceof Effect.CorruptDisk
        && (isWhole() || new FaultTargetOverlap(servers, groups).with(effect));
  }

  List<NodeId> among(List<NodeId> nodes) {
    return nodes.stream().filter(new HashSet<>(servers)::contains).toList();
  }

  /** Returns how many members of this scope a random target can select over repeated draws. */
  int maxOverAllDraws(Target target) {
    return switch (target) {
      case Target.RandomOf(int count, String group) -> among(groups.apply(group)).size();
      case Target.Group(String group) -> among(groups.apply(group)).size();
      case Target.RandomSets sets -> among(sets.nodes()).size();
      case Target.Leader leader -> mayLead ? size : 0;
      default -> size;
    };
  }

  /** Returns how many members of this scope a random target can select in one draw. */
  int drawn(Target target) {
    return Math.min(maxOverAllDraws(target), count(target));
  }

  /** Returns how many members of the system a target selects. */
  int count(Target target) {
    return switch (target) {
      case Target.Named named -> named.nodes().size();
      case Target.Leader leader -> 1;
      case Target.Reporter reporter -> 1;
      case Target.Follower follower -> 1;
      case Target.Spare spare -> 0;
      case Target.Majority majority -> all / 2 + 1;
      case Target.Minority minority -> (all - 1) / 2;
      case Target.All everybody -> all;
      case Target.RandomSets(int count, List<List<NodeId>> sets) ->
          sets.stream()
              .map(set -> among(set).size())
              .sorted(Comparator.reverseOrder())
              .limit(count)
              .reduce(0, Integer::sum);
      case Target.RandomNodes random -> Math.min(all, random.count());
      case Target.Group(String group) -> groups.apply(group).size();
      case Target.RandomOf(int count, String group) -> Math.min(groups.apply(group).size(), count);
    };
  }
}
