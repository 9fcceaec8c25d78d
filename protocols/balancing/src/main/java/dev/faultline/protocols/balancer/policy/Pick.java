package dev.faultline.protocols.balancer.policy;

import java.util.List;
import java.util.function.ToDoubleFunction;
import java.util.random.RandomGenerator;
import org.apiguardian.api.API;

/** What a policy has at hand for one request. It holds for that request alone. */
@API(status = API.Status.STABLE)
public interface Pick {
  /**
   * The servers that may get it; one at least. The list never changes, but the next request may
   * come with another: see {@link PerList}.
   */
  List<Host> hosts();

  /** The only source of chance that keeps a run repeatable. */
  RandomGenerator random();

  /** The time on the node's monotonic clock. */
  long nowNanos();

  /** A hash of the request's key; of its client's name where it has none. */
  default long key() {
    return 0;
  }

  /** From 0; greater where an earlier pick for this request failed, and another host is wanted. */
  default int attempt() {
    return 0;
  }

  /** One of the hosts, each as likely as any other. */
  default Host any() {
    List<Host> hosts = hosts();
    return hosts.get(random().nextInt(hosts.size()));
  }

  /** The host that costs least; of several such, each is as likely as any other. */
  default Host least(ToDoubleFunction<Host> cost) {
    List<Host> hosts = hosts();
    RandomGenerator random = random();
    Host best = hosts.getFirst();
    double least = cost.applyAsDouble(best);
    int ties = 1;
    for (int i = 1; i < hosts.size(); i++) {
      Host host = hosts.get(i);
      double its = cost.applyAsDouble(host);
      if (its < least) {
        best = host;
        least = its;
        ties = 1;
      } else if (its == least && random.nextInt(++ties) == 0) {
        best = host;
      }
    }
    return best;
  }

  /** The host that costs least of so many drawn at random, with replacement. */
  default Host leastOf(int choices, ToDoubleFunction<Host> cost) {
    Host best = any();
    for (int i = 1; i < choices; i++) {
      Host other = any();
      if (cost.applyAsDouble(other) < cost.applyAsDouble(best)) {
        best = other;
      }
    }
    return best;
  }
}
