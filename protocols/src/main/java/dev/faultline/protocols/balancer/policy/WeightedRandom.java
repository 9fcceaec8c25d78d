package dev.faultline.protocols.balancer.policy;

import java.util.Arrays;
import java.util.List;

/** Any server, as likely as its weight says: nginx's {@code random}. */
final class WeightedRandom implements Policy {
  private List<Host> hosts = List.of();

  /** At each place, the weights up to and with that host's. */
  private long[] sums = {};

  @Override
  public Host pick(Pick pick) {
    if (!hosts.equals(pick.hosts())) {
      sumUp(pick.hosts());
    }
    int found = Arrays.binarySearch(sums, 1 + pick.random().nextLong(sums[sums.length - 1]));
    return hosts.get(found >= 0 ? found : -found - 1);
  }

  private void sumUp(List<Host> offered) {
    hosts = List.copyOf(offered);
    sums = new long[hosts.size()];
    long sum = 0;
    for (int i = 0; i < sums.length; i++) {
      sum += hosts.get(i).weight();
      sums[i] = sum;
    }
  }
}
