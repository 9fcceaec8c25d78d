package dev.faultline.protocols.balancer.policy;

import java.util.Arrays;
import java.util.List;

/** Picks a random server in proportion to its weight, like nginx's {@code random}. */
final class WeightedRandom implements Policy {
  private final PerList<long[]> sumsOfLists = new PerList<>(WeightedRandom::cumulativeWeights);

  @Override
  public Host pick(Pick pick) {
    long[] sums = sumsOfLists.of(pick.hosts());
    int found = Arrays.binarySearch(sums, 1 + pick.random().nextLong(sums[sums.length - 1]));
    return pick.hosts().get(found >= 0 ? found : -found - 1);
  }

  private static long[] cumulativeWeights(List<Host> hosts) {
    long[] sums = new long[hosts.size()];
    long sum = 0;
    for (int i = 0; i < sums.length; i++) {
      sum += hosts.get(i).weight();
      sums[i] = sum;
    }
    return sums;
  }
}
