package dev.faultline.protocols.quorum;

import dev.faultline.values.About;
import dev.faultline.values.NodeId;
import dev.faultline.values.Require;
import dev.faultline.values.Varied;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.SortedMap;
import java.util.TreeMap;

/** The configuration of a quorum system: its kind and parameters. */
public sealed interface Quorum extends Varied {
  /**
   * Creates the quorum system for these members.
   *
   * @throws IllegalArgumentException if the configuration does not fit them
   */
  QuorumSystem over(List<NodeId> members);

  /**
   * Requires that a rolling upgrade keeps the quorum system, because quorums of different systems
   * need not intersect.
   *
   * @throws IllegalArgumentException if the upgrade changes it
   */
  default void requireKept(Quorum upgraded) {
    if (!equals(upgraded)) {
      throw new IllegalArgumentException(
          "an upgrade cannot change 'quorum', because old and new quorums might not intersect");
    }
  }

  @Override
  default List<Quorum> variants(List<NodeId> servers) {
    return QuorumConfigGenerator.of(servers);
  }

  /** Majority quorums: any set of more than half of the members. */
  @About("A quorum is more than half of the servers.")
  record Majority() implements Quorum {
    @Override
    public QuorumSystem over(List<NodeId> members) {
      int most = members.size() / 2 + 1;
      return new ThresholdQuorumSystem(new Members(members), most, most);
    }
  }

  /** Unanimous quorums: every member must vote, so nothing is decided while one is down. */
  @About("A quorum is all servers, so nothing is decided while one is down.")
  record Unanimous() implements Quorum {
    @Override
    public QuorumSystem over(List<NodeId> members) {
      return new ThresholdQuorumSystem(new Members(members), members.size(), members.size());
    }
  }

  /**
   * Weighted quorums: any set of members with more than half of the total weight (Gifford 1979).
   *
   * @param weights the weight of each member, at least 0; their sum is above 0
   */
  @About("A quorum has more than half of the total weight; each server's weight is at least 0.")
  record Weighted(SortedMap<NodeId, Integer> weights) implements Quorum {
    public Weighted {
      weights = Collections.unmodifiableSortedMap(new TreeMap<>(weights));
      weights.forEach(Weighted::requireNotNegative);
      if (weights.values().stream().allMatch(weight -> weight == 0)) {
        throw new IllegalArgumentException("weighted quorums need at least one weight above 0");
      }
    }

    private static void requireNotNegative(NodeId member, int weight) {
      if (weight < 0) {
        throw new IllegalArgumentException(
            member + " must have a weight of at least 0, got " + weight);
      }
    }

    @Override
    public QuorumSystem over(List<NodeId> members) {
      Members known = new Members(members);
      known.requireCovered("weights", weights.keySet());
      return new WeightedQuorumSystem(known, weights);
    }
  }

  /**
   * A grid quorum system, filled row by row. A row is a prepare quorum and a column an accept
   * quorum, so they intersect in one member (Howard et al. 2016, section 5).
   *
   * @param rows at least 1
   * @param columns at least 1
   */
  @About(
      "Servers fill a grid row by row; a full row is a prepare quorum, and a full column an accept quorum.")
  record Grid(
      @About("The number of rows; at least 1.") int rows,
      @About("The number of columns; at least 1.") int columns)
      implements Quorum {
    public Grid {
      Require.atLeast(1, "rows", rows);
      Require.atLeast(1, "columns", columns);
    }

    @Override
    public QuorumSystem over(List<NodeId> members) {
      if ((long) rows * columns != members.size()) {
        throw new IllegalArgumentException(
            String.format(
                Locale.ROOT,
                "quorum grid of %d rows and %d columns needs %d servers, got %d",
                rows,
                columns,
                (long) rows * columns,
                members.size()));
      }
      return new GridQuorumSystem(new Members(members), rows, columns);
    }
  }

  /**
   * A hierarchical quorum: a majority of members in a majority of groups (Kumar 1991, with two
   * levels).
   *
   * @param groups each member is in exactly one
   */
  @About(
      "A quorum is a majority of the servers in a majority of the groups; each server is in exactly one group.")
  record Groups(List<List<NodeId>> groups) implements Quorum {
    public Groups {
      groups = groups.stream().map(List::copyOf).toList();
      if (groups.isEmpty() || groups.stream().anyMatch(List::isEmpty)) {
        throw new IllegalArgumentException(
            "groups must list at least one group, and no group may be empty");
      }
    }

    @Override
    public QuorumSystem over(List<NodeId> members) {
      Members known = new Members(members);
      List<NodeId> grouped = groups.stream().flatMap(List::stream).toList();
      known.requireCovered("groups", grouped);
      return new HierarchicalQuorumSystem(known, groups);
    }
  }

  /**
   * Flexible quorums: a size for each phase, such that the two intersect (Howard et al. 2016).
   *
   * @param prepare at least 1
   * @param accept at least 1
   */
  @About(
      "Separate sizes for prepare and accept quorums; their sum must exceed the number of servers.")
  record Flexible(
      @About("The size of a prepare quorum; at least 1.") int prepare,
      @About("The size of an accept quorum; at least 1.") int accept)
      implements Quorum {
    public Flexible {
      Require.atLeast(1, "prepare", prepare);
      Require.atLeast(1, "accept", accept);
    }

    @Override
    public QuorumSystem over(List<NodeId> members) {
      int servers = members.size();
      if (prepare > servers || accept > servers) {
        throw new IllegalArgumentException(
            String.format(
                Locale.ROOT,
                "quorum must be at most the number of servers, %2$d, got %1$d",
                Math.max(prepare, accept),
                servers));
      }
      if (prepare + accept <= servers) {
        throw new IllegalArgumentException(
            String.format(
                Locale.ROOT,
                "quorum counts must add up to more than the %d servers, so that quorums intersect, got prepare %d and"
                    + " accept %d",
                servers,
                prepare,
                accept));
      }
      return new ThresholdQuorumSystem(new Members(members), prepare, accept);
    }
  }
}
