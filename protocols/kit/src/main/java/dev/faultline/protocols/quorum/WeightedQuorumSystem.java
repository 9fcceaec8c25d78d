package dev.faultline.protocols.quorum;

import dev.faultline.values.NodeId;
import java.util.Arrays;
import java.util.Map;
import java.util.function.LongPredicate;

/** A weighted quorum system: both phases need more than half of the total weight. */
final class WeightedQuorumSystem implements QuorumSystem {
  private final Members members;
  private final int[] weights;
  private final long total;

  WeightedQuorumSystem(Members members, Map<NodeId, Integer> weights) {
    this.members = members;
    this.weights = members.inOrder().stream().mapToInt(weights::get).toArray();
    this.total = Arrays.stream(this.weights).asLongStream().sum();
  }

  @Override
  public Members members() {
    return members;
  }

  @Override
  public boolean isQuorum(Phase phase, long voters) {
    long sum = 0;
    for (long left = voters; left != 0; left &= left - 1) {
      sum += weights[Long.numberOfTrailingZeros(left)];
    }
    return isMajority(sum);
  }

  private boolean isMajority(long weight) {
    return 2 * weight > total;
  }

  @Override
  public int weight(NodeId member) {
    return weights[members.inOrder().indexOf(member)];
  }

  @Override
  public int leastSize(Phase phase) {
    return heaviestUntil(this::isMajority);
  }

  /** In the worst case the members with the highest weights fail first. */
  @Override
  public int survives() {
    return heaviestUntil(failed -> !isMajority(total - failed)) - 1;
  }

  /** Returns how many members, taken by descending weight, it takes to reach a sufficient sum. */
  private int heaviestUntil(LongPredicate sufficient) {
    int[] ascending = weights.clone();
    Arrays.sort(ascending);
    long sum = 0;
    int count = 0;
    while (!sufficient.test(sum)) {
      count++;
      sum += ascending[ascending.length - count];
    }
    return count;
  }
}
