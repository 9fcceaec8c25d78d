package dev.faultline.protocols.balancer.policy;

import java.util.List;
import java.util.function.ToDoubleFunction;
import java.util.random.RandomGenerator;
import org.apiguardian.api.API;

/** The inputs with which a policy picks a server. They are valid only for the current request. */
@API(status = API.Status.STABLE)
public interface Pick {
  /**
   * Returns the eligible servers, at least one. The list is immutable, but the next request may
   * have a different one: see {@link PerList}.
   */
  List<Host> hosts();

  /** Returns the random generator to use; any other would make runs nondeterministic. */
  RandomGenerator random();

  /** Returns the time on the node's monotonic clock. */
  long nowNanos();

  /** Returns a hash of the request's key, or of its client's name if it has no key. */
  default long key() {
    return 0;
  }

  /**
   * Returns 0 for the first pick of a request, and a higher number if an earlier pick failed and
   * another host is wanted.
   */
  default int attempt() {
    return 0;
  }

  /** Returns a uniformly random host. */
  default Host any() {
    List<Host> hosts = hosts();
    return hosts.get(random().nextInt(hosts.size()));
  }

  /** Returns the host with the lowest cost, and breaks ties uniformly at random. */
  default Host least(ToDoubleFunction<Host> cost) {
    List<Host> hosts = hosts();
    RandomGenerator random = random();
    Host best = hosts.getFirst();
    double least = cost.applyAsDouble(best);
    int ties = 1;
    for (int i = 1; i < hosts.size(); i++) {
      Host host = hosts.get(i);
      double hostCost = cost.applyAsDouble(host);
      if (hostCost < least) {
        best = host;
        least = hostCost;
        ties = 1;
      } else if (hostCost == least && random.nextInt(++ties) == 0) {
        best = host;
      }
    }
    return best;
  }

  /** Samples {@code choices} hosts with replacement, and returns the one with the lowest cost. */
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
