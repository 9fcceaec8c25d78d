package dev.faultline.protocols.balancer.health;

import dev.faultline.protocols.balancer.policy.Host;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.ToDoubleFunction;

/**
 * Limits hosts in slow start to their share of the requests, with a token bucket each. Offering
 * such a host less often is not enough: it is nearly idle, so a load-aware policy picks it whenever
 * it is offered.
 */
final class SlowStartQuota {
  /** The bucket size, which is large enough that a random policy seldom hits the limit. */
  private static final double BURST = 10;

  private final double[] tokens;

  /** The fraction of a pool's requests that a host may get. */
  record Share(Host host, double part) {}

  SlowStartQuota(int hosts) {
    tokens = new double[hosts];
    Arrays.fill(tokens, BURST);
  }

  /** Returns the quota of each host whose slow start factor is below the pool's highest. */
  static List<Share> shares(List<Host> pool, ToDoubleFunction<Host> slowStartFactor) {
    double maxFactor = 0;
    double equal = 0;
    double weighted = 0;
    for (Host host : pool) {
      double factor = slowStartFactor.applyAsDouble(host);
      maxFactor = Math.max(maxFactor, factor);
      equal += factor;
      weighted += factor * host.weight();
    }
    List<Share> shares = new ArrayList<>();
    for (Host host : pool) {
      double factor = slowStartFactor.applyAsDouble(host);
      if (factor < maxFactor) {
        // The policy may or may not use weights, so the larger of the two shares is allowed.
        shares.add(new Share(host, factor * Math.max(1 / equal, host.weight() / weighted)));
      }
    }
    return shares;
  }

  /** Refills the buckets for one request, and returns whether the picked host may take it. */
  boolean admits(List<Share> shares, Host picked) {
    boolean limited = false;
    for (Share share : shares) {
      int index = share.host().index();
      tokens[index] = Math.min(BURST, tokens[index] + share.part());
      limited |= index == picked.index();
    }
    if (!limited) {
      return true;
    }
    if (tokens[picked.index()] < 1) {
      return false;
    }
    tokens[picked.index()]--;
    return true;
  }
}
