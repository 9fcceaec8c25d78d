package dev.faultline.fault;

import dev.faultline.values.NodeId;
import dev.faultline.values.Require;
import java.util.List;
import java.util.Set;
import org.apiguardian.api.API;

/** Which nodes a fault hits, resolved when it begins. */
@API(status = API.Status.STABLE)
public sealed interface Target {
  /** Does it mean one server at most? */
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

  /** These. */
  record Named(List<NodeId> nodes) implements Target {
    public Named {
      nodes = List.copyOf(nodes);
      if (nodes.isEmpty()) {
        throw new IllegalArgumentException("a target names at least one node");
      }
    }
  }

  /** The node of the newest leadership fact that is up. */
  record Leader() implements Target {}

  /**
   * The server that reported the fact, or whose disk reached the point, that the fault waited for.
   */
  record Reporter() implements Target {}

  /** One member that is up and is not the leader, drawn. */
  record Follower() implements Target {}

  /** More than half of the members, drawn. */
  record Majority() implements Target {}

  /** The most members that are less than half, drawn. */
  record Minority() implements Target {}

  /** One server that is up and no member, drawn. */
  record Spare() implements Target {}

  /** Every member. */
  record All() implements Target {}

  /** So many members that are up, drawn. */
  record RandomNodes(int count) implements Target {
    public RandomNodes {
      Require.atLeast(1, "random", count);
    }
  }

  /**
   * All of a group, members or not.
   *
   * @param name one that the deployment gives, or {@link Group#CLIENTS}
   */
  record Group(String name) implements Target {
    /** The group of all clients, which every system has. */
    public static final String CLIENTS = "clients";

    /** What a name looks like, as a regular expression; no node is called so. */
    public static final String NAME = "(?![nc][0-9]+$)[a-z][a-z0-9-]*";

    /** What targets are called already. */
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

    /** Can a deployment call a group of its servers so? */
    public static boolean isFree(String name) {
      return name.matches(NAME) && !TAKEN.contains(name);
    }
  }

  /** All nodes of so many sets, such as zones, drawn from the sets in which somebody is up. */
  record RandomSets(int count, List<List<NodeId>> sets) implements Target {
    public RandomSets {
      Require.atLeast(1, "random", count);
      sets = sets.stream().map(List::copyOf).toList();
    }

    /** All that it can hit. */
    public List<NodeId> nodes() {
      return sets.stream().flatMap(List::stream).toList();
    }
  }

  /** So many of a group that are up, drawn. */
  record RandomOf(int count, String group) implements Target {
    public RandomOf {
      Require.atLeast(1, "random", count);
    }
  }
}
