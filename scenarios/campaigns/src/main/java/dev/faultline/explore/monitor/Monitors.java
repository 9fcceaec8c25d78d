package dev.faultline.explore.monitor;

import dev.faultline.check.CheckerBackedInvariant;
import dev.faultline.check.Invariant;
import dev.faultline.check.InvariantWithIdleOverride;
import dev.faultline.check.Validation;
import dev.faultline.simulation.Deployment;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Creates the monitors of a search. Each is a factory, because a state is restored by replaying its
 * facts.
 */
public final class Monitors {
  private Monitors() {}

  /**
   * @param invariants those to check, as the scenario selected them from an instance of the system
   * @param models the checks of consistency models
   */
  public static List<Supplier<Monitor>> of(
      Deployment<?> system, List<Invariant> invariants, List<Validation> models) {
    Map<String, Boolean> mayBeIdle =
        invariants.stream()
            .collect(Collectors.toMap(Invariant::name, Invariant::mayBeIdle, Boolean::logicalAnd));
    List<Supplier<Monitor>> all = new ArrayList<>();
    for (List<Integer> group : groups(system.invariants(), mayBeIdle.keySet())) {
      all.add(() ->
          new InvariantMonitor(
              group.stream()
                  .map(system.invariants()::get)
                  .<Invariant>map(rule ->
                      new InvariantWithIdleOverride(
                          rule, rule.mayBeIdle() && mayBeIdle.getOrDefault(rule.name(), false)))
                  .toList()));
    }
    if (!models.isEmpty()) {
      all.add(() -> new HistoryMonitor(models));
    }
    IntStream.range(0, system.sometimes().size())
        .forEach(index -> all.add(() -> new GoalMonitor(system.sometimes().get(index))));
    return all;
  }

  /** Returns the indexes of the selected invariants, with those that share a checker together. */
  private static Collection<List<Integer>> groups(
      List<Invariant> invariants, Set<String> selected) {
    Map<Object, List<Integer>> groups = new LinkedHashMap<>();
    for (int i = 0; i < invariants.size(); i++) {
      if (selected.contains(invariants.get(i).name())) {
        Object owner =
            InvariantWithIdleOverride.unwrap(invariants.get(i))
                    instanceof CheckerBackedInvariant shared
                ? shared.checker()
                : i;
        groups.computeIfAbsent(owner, first -> new ArrayList<>()).add(i);
      }
    }
    return groups.values();
  }
}
