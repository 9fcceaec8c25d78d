package dev.faultline.protocols.balancer.health;

import dev.faultline.protocols.balancer.policy.Host;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.ToDoubleFunction;

/**
 * Limits hosts in slow start to their share of the requests, with a token bucket each. Offering
 * such a host less often is not enough: it is nearly idle, so a policy that goes by load takes it
 * whenever it is offered.
 */
final class WarmUpQuota {
  /** Large enough that a policy which picks at random seldom meets the limit. */
  private static final double BURST = 10;

  private final double[] tokens;

  /** The part of a pool's requests that a host may get. */
  record Share(Host host, double part) {}

  WarmUpQuota(int hosts) {
    tokens = new double[hosts];
    Arrays.fill(tokens, BURST);
  }

  /** Those of the hosts that are colder than the warmest of their pool. */
  static List<Share> shares(List<Host> pool, ToDoubleFunction<Host> warmth) {
    double warmest = 0;
    double equal = 0;
    double weighted = 0;
    for (Host host : pool) {
      double its = warmth.applyAsDouble(host);
      warmest = Math.max(warmest, its);
      equal += its;
      weighted += its * host.weight();
    }
    List<Share> shares = new ArrayList<>();
    for (Host host : pool) {
      double its = warmth.applyAsDouble(host);
      if (its < warmest) {
        // The policy may or may not go by weights, so the larger of both shares is allowed.
        shares.add(new Share(host, its * Math.max(1 / equal, host.weight() / weighted)));
      }
    }
    return shares;
  }

  /** Counts a request to a pool with these shares; may it go to the host that the policy picked? */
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
