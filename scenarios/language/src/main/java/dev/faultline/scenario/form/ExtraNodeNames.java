package dev.faultline.scenario.form;

import dev.faultline.values.NodeId;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * The names that a family adds to those of servers and clients.
 *
 * @param nodes further nodes
 * @param groups groups whose members change during a run
 * @param isMember whether a member of one of these groups can have a name
 * @param what describes these names in an error message; empty if there are no groups
 */
public record ExtraNodeNames(
    List<String> nodes, List<String> groups, Predicate<String> isMember, Optional<String> what) {
  public static final ExtraNodeNames NONE =
      new ExtraNodeNames(List.of(), List.of(), name -> false, Optional.empty());

  public ExtraNodeNames {
    nodes = List.copyOf(nodes);
    groups = List.copyOf(groups);
  }

  public Optional<NodeId> find(String name) {
    return isGroupOrMember(name) || nodes.contains(name)
        ? Optional.of(NodeId.of(name))
        : Optional.empty();
  }

  public boolean isGroup(String name) {
    return groups.contains(name);
  }

  public boolean isGroupOrMember(String name) {
    return isGroup(name) || isMember.test(name);
  }

  /** Returns the names of the groups and the nodes, for spelling hints. */
  public List<String> words() {
    return Stream.concat(groups.stream(), nodes.stream()).toList();
  }
}
