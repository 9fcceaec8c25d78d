package dev.faultline.protocols.quorum;

import dev.faultline.values.NodeId;
import java.util.Arrays;
import java.util.List;
import java.util.function.IntUnaryOperator;

/** A hierarchical quorum system: both phases need a majority in a majority of the groups. */
final class HierarchicalQuorumSystem implements QuorumSystem {
  private final Members members;
  private final long[] groups;

  HierarchicalQuorumSystem(Members members, List<List<NodeId>> groups) {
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
    return minMembers(groups.length / 2 + 1, size -> size / 2 + 1);
  }

  /**
   * Returns how many arbitrary members may fail while a quorum remains. A group fails when half of
   * its members fail, and the system when half of its groups fail.
   */
  @Override
  public int survives() {
    return minMembers((groups.length + 1) / 2, size -> (size + 1) / 2) - 1;
  }

  /**
   * Returns the fewest members needed from {@code count} groups, given how many each group must
   * supply.
   */
  private int minMembers(int count, IntUnaryOperator membersInGroupOfSize) {
    return Arrays.stream(groups)
        .mapToInt(Long::bitCount)
        .map(membersInGroupOfSize)
        .sorted()
        .limit(count)
        .sum();
  }
}
