package dev.faultline.scenario.budget;

import dev.faultline.fault.Effect;
import dev.faultline.fault.Target;
import dev.faultline.scenario.fault.FaultDescriptors;
import dev.faultline.simulation.Deployment;
import dev.faultline.simulation.FaultBudget;
import dev.faultline.simulation.TimingAssumption;
import dev.faultline.values.NodeId;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.SequencedMap;
import java.util.function.Predicate;

/** The fault budgets of a system: one for the whole system, and one for each server group. */
public record Budgets(FaultBudget whole, SequencedMap<String, Group> groups) {
  public Budgets {
    groups = Collections.unmodifiableSequencedMap(new LinkedHashMap<>(groups));
  }

  /** A server group, its fault budget, and whether one of its servers can be the leader. */
  public record Group(List<NodeId> servers, FaultBudget budget, boolean mayLead) {
    public Group {
      servers = List.copyOf(servers);
    }
  }

  public static Budgets of(Deployment<?> system) {
    SequencedMap<String, Group> groups = new LinkedHashMap<>();
    system
        .groups()
        .forEach((name, servers) ->
            groups.put(
                name,
                new Group(
                    servers, system.budget(name), servers.stream().anyMatch(system::mayLead))));
    return new Budgets(system.budget(), groups);
  }

  /** Returns the servers of a group; empty for {@code clients}, which have no budget. */
  List<NodeId> serversOf(String group) {
    Group found = groups.get(group);
    return found == null ? List.of() : found.servers();
  }

  /** Returns whether a server can be the leader; a server outside all groups can. */
  boolean mayLead(NodeId server) {
    List<Group> its =
        groups.values().stream().filter(group -> group.servers().contains(server)).toList();
    return its.isEmpty() || its.stream().anyMatch(Group::mayLead);
  }

  /** Returns the combined timing assumptions of the system and all its groups. */
  public TimingAssumption timing() {
    return timing(overlap -> true);
  }

  /** Returns the timing assumptions of the system and of the groups that an effect can affect. */
  public TimingAssumption timing(Effect effect) {
    return timing(overlap -> overlap.with(effect));
  }

  /** Returns whether the timing assumptions hold under this fault at any severity and length. */
  public boolean alwaysTolerates(Effect effect) {
    return FaultDescriptors.of(effect).isAlwaysTolerated(effect, timing(effect))
        && !corruptsExcludedGroup(effect);
  }

  /**
   * Returns whether a fault can corrupt a group that, unlike the whole system, does not allow it.
   */
  private boolean corruptsExcludedGroup(Effect effect) {
    return effect instanceof Effect.CorruptDisk
        && whole.diskDamage()
        && groups.values().stream()
            .anyMatch(group ->
                !group.budget().diskDamage()
                    && new FaultTargetOverlap(group.servers(), this::serversOf).with(effect));
  }

  /** Returns the timing assumptions for some links; an empty side means all nodes. */
  TimingAssumption timing(List<NodeId> from, List<NodeId> to) {
    return timing(overlap -> overlap.with(from, to));
  }

  private TimingAssumption timing(Predicate<FaultTargetOverlap> touched) {
    TimingAssumption all = whole.timing();
    for (Group group : groups.values()) {
      if (touched.test(new FaultTargetOverlap(group.servers(), this::serversOf))) {
        all = all.and(group.budget().timing());
      }
    }
    return all;
  }

  /** Replaces a target that names a server group with that group's servers. */
  Effect resolveTarget(Effect effect) {
    return effect.aim().orElse(null) instanceof Target.Group(String group)
            && groups.containsKey(group)
        ? effect.aimedAt(new Target.Named(serversOf(group)))
        : effect;
  }
}
