package dev.faultline.protocols.quorum;

import dev.faultline.values.NodeId;
import java.util.Arrays;
import java.util.List;
import java.util.function.IntUnaryOperator;

/** Majorities in a majority of groups, in both phases. */
final class GroupSystem implements QuorumSystem {
  private final Members members;
  private final long[] groups;

  GroupSystem(Members members, List<List<NodeId>> groups) {
    this.members = members;
    this.groups = groups.stream().mapToLong(members::bits).toArray();
  }

  @Override
  public Members members() {
    return members;
  }

  @Override
  public boolean isQuorum(Phase phase, long voters) {
    int agreed = 0;
    for (long group : groups) {
      if (2 * Long.bitCount(voters & group) > Long.bitCount(group)) {
        agreed++;
      }
    }
    return 2 * agreed > groups.length;
  }

  @Override
  public int leastSize(Phase phase) {
    return cheapest(groups.length / 2 + 1, size -> size / 2 + 1);
  }

  /** A group is lost with half of its members, and the system with half of its groups. */
  @Override
  public int survives() {
    return cheapest((groups.length + 1) / 2, size -> (size + 1) / 2) - 1;
  }

  /** The members that it takes in so many groups, where it takes fewest. */
  private int cheapest(int count, IntUnaryOperator membersInGroupOfSize) {
    return Arrays.stream(groups)
        .mapToInt(Long::bitCount)
        .map(membersInGroupOfSize)
        .sorted()
        .limit(count)
        .sum();
  }
}
