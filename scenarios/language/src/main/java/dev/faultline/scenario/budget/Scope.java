package dev.faultline.scenario.budget;

import dev.faultline.fault.Target;
import dev.faultline.simulation.FaultBudget;
import dev.faultline.values.NodeId;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Servers that faults can hit and a budget is about: all of a system, or a group.
 *
 * @param name for people: {@code nodes}, {@code participants}
 * @param servers that belong to it, spares included
 * @param size how many of them are members
 * @param all how many members the system has
 * @param mayLead can one of them lead the system?
 * @param groups the servers of a group of the system by its name; none for clients
 */
record Scope(
    String name,
    FaultBudget budget,
    List<NodeId> servers,
    int size,
    int all,
    boolean mayLead,
    Function<String, List<NodeId>> groups) {
  private static final String WHOLE = "nodes";

  /** The whole system first; then each group of which it tolerates something else. */
  static List<Scope> of(Budgets budgets, List<NodeId> members, List<NodeId> spares) {
    List<Scope> scopes = new ArrayList<>();
    List<NodeId> servers = Stream.concat(members.stream(), spares.stream()).toList();
    int all = members.size();
    boolean led = servers.stream().anyMatch(budgets::mayLead);
    scopes.add(new Scope(WHOLE, budgets.whole(), servers, all, all, led, budgets::serversOf));
    budgets
        .groups()
        .forEach((name, group) -> {
          if (!group.budget().equals(budgets.whole())) {
            List<NodeId> some = group.servers().stream().filter(members::contains).toList();
            scopes.add(
                new Scope(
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

  /** Is it all of the system? */
  boolean isWhole() {
    return name.equals(WHOLE);
  }

  /** Those of some nodes that belong to it. */
  List<NodeId> among(List<NodeId> nodes) {
    return nodes.stream().filter(servers::contains).toList();
  }

  /** How many of its members a target can mean that is drawn anew each time. */
  int everDrawn(Target target) {
    return switch (target) {
      case Target.RandomOf(int count, String group) -> among(groups.apply(group)).size();
      case Target.Group(String group) -> among(groups.apply(group)).size();
      case Target.RandomSets sets -> among(sets.nodes()).size();
      case Target.Leader leader -> mayLead ? size : 0;
      default -> size;
    };
  }

  /** How many of its members a drawn target can mean at a time. */
  int drawn(Target target) {
    return Math.min(everDrawn(target), count(target));
  }

  /** How many members of the system a target means. */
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
