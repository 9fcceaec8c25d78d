package dev.faultline.fault;

import dev.faultline.node.Machine;
import dev.faultline.node.SimulatedContainer;
import dev.faultline.values.NodeId;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/**
 * The containers of a run, by group. Faults name a group like a node, and then also hit the
 * containers that are created while they last.
 */
final class ContainerGroups {

  /** The groups by name; never iterated. */
  private final Map<NodeId, Group> groups = new HashMap<>();

  private static final class Group {
    private final List<SimulatedContainer<?>> containers = new ArrayList<>();
    private final List<Consumer<Machine<?>>> followers = new ArrayList<>();
  }

  void declare(NodeId group) {
    groups.put(group, new Group());
  }

  void add(SimulatedContainer<?> container) {
    Group group = group(container.group());
    group.containers.add(container);
    group.followers.forEach(follower -> follower.accept(container.machine()));
  }

  boolean isGroup(NodeId name) {
    return groups.containsKey(name);
  }

  /** Returns whether this names a group, or a container that exists or may be created in one. */
  boolean covers(NodeId name) {
    if (groups.isEmpty()) {
      return false;
    }
    return isGroup(name)
        || PodNames.serviceOf(name.name()).map(NodeId::of).filter(this::isGroup).isPresent();
  }

  /** Returns the group of a name that this {@link #covers}. */
  NodeId groupOf(NodeId name) {
    return isGroup(name) ? name : NodeId.of(PodNames.serviceOf(name.name()).orElseThrow());
  }

  /** Returns the groups that a fault with a resolved target hits; none if it hits other nodes. */
  List<NodeId> groupsHitBy(Effect effect) {
    if (groups.isEmpty()) {
      return List.of();
    }
    List<NodeId> hit = hit(effect);
    return hit.stream().allMatch(this::covers)
        ? hit.stream().map(this::groupOf).distinct().toList()
        : List.of();
  }

  private static List<NodeId> hit(Effect effect) {
    if (effect instanceof Effect.Rollout rollout) {
      return List.of(rollout.service());
    }
    if (effect instanceof Effect.Partition(Cut.Bridge bridge)) {
      return List.of(); // Its target is the one node that it spares.
    }
    return effect.aim().orElse(null) instanceof Target.Named(List<NodeId> nodes)
        ? nodes
        : List.of();
  }

  /** Returns the machines of a group that have not been removed, in order of creation. */
  List<Machine<?>> members(NodeId name) {
    List<SimulatedContainer<?>> containers = group(name).containers;
    containers.removeIf(SimulatedContainer::isRemoved);
    return containers.stream().<Machine<?>>map(SimulatedContainer::machine).toList();
  }

  /** Passes each new machine of a group to a listener, until the returned action is run. */
  Runnable follow(NodeId name, Consumer<Machine<?>> follower) {
    List<Consumer<Machine<?>>> followers = group(name).followers;
    followers.add(follower);
    return () -> followers.remove(follower);
  }

  private Group group(NodeId name) {
    Group group = groups.get(name);
    if (group == null) {
      throw new IllegalArgumentException("there is no container group " + name);
    }
    return group;
  }
}
