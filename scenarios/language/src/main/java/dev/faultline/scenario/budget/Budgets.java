package dev.faultline.scenario.budget;

import dev.faultline.fault.Effect;
import dev.faultline.fault.Target;
import dev.faultline.scenario.fault.Traits;
import dev.faultline.simulation.Deployment;
import dev.faultline.simulation.FaultBudget;
import dev.faultline.simulation.TimingAssumption;
import dev.faultline.values.NodeId;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.SequencedMap;
import java.util.function.Predicate;

/**
 * What a system tolerates, in all and in each of its groups.
 *
 * @param groups by name
 */
public record Budgets(FaultBudget whole, SequencedMap<String, Group> groups) {
  public Budgets {
    groups = Collections.unmodifiableSequencedMap(new LinkedHashMap<>(groups));
  }

  /**
   * Some servers, and what is tolerated of them.
   *
   * @param mayLead can one of them lead the system?
   */
  public record Group(List<NodeId> servers, FaultBudget budget, boolean mayLead) {
    public Group {
      servers = List.copyOf(servers);
    }
  }

  /** Those of a system. */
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

  /** The servers of a group; none for clients, whom no budget is about. */
  List<NodeId> serversOf(String group) {
    Group found = groups.get(group);
    return found == null ? List.of() : found.servers();
  }

  /** Can a server lead the system? One that is in no group may. */
  boolean mayLead(NodeId server) {
    List<Group> its =
        groups.values().stream().filter(group -> group.servers().contains(server)).toList();
    return its.isEmpty() || its.stream().anyMatch(Group::mayLead);
  }

  /** What is relied on somewhere in the system. */
  public TimingAssumption timing() {
    return timing(contact -> true);
  }

  /** What is relied on where an effect can strike. */
  public TimingAssumption timing(Effect effect) {
    return timing(contact -> contact.with(effect));
  }

  /** Is all that is relied on kept, however strong such an effect is and however long it lasts? */
  public boolean bears(Effect effect) {
    return Traits.of(effect).isBorne(effect, timing(effect));
  }

  /**
   * What is relied on of links from any of some nodes to any of some others.
   *
   * @param from empty for all
   * @param to empty for all
   */
  TimingAssumption timing(List<NodeId> from, List<NodeId> to) {
    return timing(contact -> contact.with(from, to));
  }

  private TimingAssumption timing(Predicate<Contact> touched) {
    TimingAssumption all = whole.timing();
    for (Group group : groups.values()) {
      if (touched.test(new Contact(group.servers(), this::serversOf))) {
        all = all.and(group.budget().timing());
      }
    }
    return all;
  }

  /** The same effect, aimed at the servers of a group where it is aimed at the group. */
  Effect settled(Effect effect) {
    return effect.aim().orElse(null) instanceof Target.Group(String group)
            && groups.containsKey(group)
        ? effect.aimedAt(new Target.Named(serversOf(group)))
        : effect;
  }

  /**
   * The system and its groups, each with what is tolerated there.
   *
   * @param members of the system
   * @param spares that faults may hit too
   */
  List<Scope> scopes(List<NodeId> members, List<NodeId> spares) {
    return Scope.of(this, members, spares);
  }
}
