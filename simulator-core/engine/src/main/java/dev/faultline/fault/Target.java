package dev.faultline.fault;

import dev.faultline.values.NodeId;
import dev.faultline.values.Require;
import java.util.List;
import java.util.Set;

/** Which nodes a fault hits, resolved when it begins. */
public sealed interface Target {
  /** Returns whether this target resolves to at most one server. */
  default boolean isOne() {
    return switch (this) {
      case Named(List<NodeId> nodes) -> nodes.size() == 1;
      case RandomNodes(int count) -> count == 1;
      case RandomOf(int count, String group) -> count == 1;
      case Group group -> false;
      case RandomSets(int count, List<List<NodeId>> sets) ->
          count == 1 && sets.stream().allMatch(set -> set.size() == 1);
      case Leader leader -> true;
      case Reporter reporter -> true;
      case Follower follower -> true;
      case Spare spare -> true;
      case Majority majority -> false;
      case Minority minority -> false;
      case All all -> false;
    };
  }

  /** An explicit list of nodes. */
  record Named(List<NodeId> nodes) implements Target {
    public Named {
      nodes = List.copyOf(nodes);
      if (nodes.isEmpty()) {
        throw new IllegalArgumentException("a target must name at least one node");
      }
    }
  }

  /** The most recently elected leader that is up. */
  record Leader() implements Target {}

  /** The server whose fact or disk sync triggered the fault. */
  record Reporter() implements Target {}

  /** A random member that is up and is not the leader. */
  record Follower() implements Target {}

  /** A random smallest majority of the members. */
  record Majority() implements Target {}

  /** A random largest minority of the members. */
  record Minority() implements Target {}

  /** A random server that is up and is not a member. */
  record Spare() implements Target {}

  /** Every member. */
  record All() implements Target {}

  /** A given number of random members that are up. */
  record RandomNodes(int count) implements Target {
    public RandomNodes {
      Require.atLeast(1, "random", count);
    }
  }

  /**
   * All nodes of a group, whether or not they are members.
   *
   * @param name a group that the deployment declares, or {@link Group#CLIENTS}
   */
  record Group(String name) implements Target {
    /** The group of all clients, which every system has. */
    public static final String CLIENTS = "clients";

    /** A regular expression for group names; it excludes the names of nodes. */
    public static final String NAME = "(?![nc][0-9]+$)[a-z][a-z0-9-]*";

    /** The reserved names of built-in targets. */
    private static final Set<String> TAKEN =
        Set.of(
            "leader",
            "follower",
            "majority",
            "minority",
            "all",
            "spare",
            "reporter",
            "random",
            CLIENTS);

    /** Returns whether a deployment may use this name for a group. */
    public static boolean isFree(String name) {
      return name.matches(NAME) && !TAKEN.contains(name);
    }
  }

  /** All nodes of {@code count} random sets, such as zones, among the sets that have a node up. */
  record RandomSets(int count, List<List<NodeId>> sets) implements Target {
    public RandomSets {
      Require.atLeast(1, "random", count);
      sets = sets.stream().map(List::copyOf).toList();
    }

    /** Returns all nodes that this target can hit. */
    public List<NodeId> nodes() {
      return sets.stream().flatMap(List::stream).toList();
    }
  }

  /** A given number of random nodes of a group that are up. */
  record RandomOf(int count, String group) implements Target {
    public RandomOf {
      Require.atLeast(1, "random", count);
    }
  }
}
