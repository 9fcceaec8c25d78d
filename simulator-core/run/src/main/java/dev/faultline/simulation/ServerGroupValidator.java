package dev.faultline.simulation;

import dev.faultline.fault.Target;
import dev.faultline.values.NodeId;
import java.util.Collections;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.SequencedMap;
import java.util.Set;

/** Validates the server groups of a system, so that scenarios can name them. */
final class ServerGroupValidator {
  private ServerGroupValidator() {}

  /**
   * Returns the groups, each sorted and without duplicates.
   *
   * @throws IllegalArgumentException if faults could not target one of the groups
   */
  static SequencedMap<String, List<NodeId>> checked(
      SequencedMap<String, List<NodeId>> groups, List<NodeId> servers) {
    SequencedMap<String, List<NodeId>> checked = new LinkedHashMap<>();
    Set<NodeId> known = new HashSet<>(servers);
    groups.forEach((name, some) -> {
      if (!Target.Group.isFree(name)) {
        throw new IllegalArgumentException(
            "a group of servers cannot be called '"
                + name
                + "': the name is reserved, or is not a valid group name");
      }
      if (some.isEmpty() || !known.containsAll(some)) {
        throw new IllegalArgumentException(
            "the group '" + name + "' must be a non-empty subset of " + servers + ", got " + some);
      }
      checked.put(name, some.stream().distinct().sorted().toList());
    });
    return Collections.unmodifiableSequencedMap(checked);
  }
}
