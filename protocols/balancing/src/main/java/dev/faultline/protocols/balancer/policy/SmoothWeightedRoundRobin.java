package dev.faultline.protocols.balancer.policy;

import java.util.function.ToDoubleFunction;

/**
 * nginx's default policy. Each request adds every server's weight to its credit. The server with
 * the most credit is picked and loses the total weight, so weights 5, 1 and 1 give a a b a c a a.
 * As in nginx, all balancers start at the same position, and a server keeps its credit while it is
 * not offered: a reset on each change would favour the first servers.
 */
final class SmoothWeightedRoundRobin implements Policy {
  private final ToDoubleFunction<Host> weight;
  private final PerHost<Credit> credits = new PerHost<>(Credit::new);

  private static final class Credit {
    private double amount;
  }

  SmoothWeightedRoundRobin(ToDoubleFunction<Host> weight) {
    this.weight = weight;
  }

  @Override
  public Host pick(Pick pick) {
    Host best = pick.hosts().getFirst();
    double maxCredit = Double.NEGATIVE_INFINITY;
    double total = 0;
    for (Host host : pick.hosts()) {
      double hostWeight = weight.applyAsDouble(host);
      Credit credit = credits.of(host);
      credit.amount += hostWeight;
      total += hostWeight;
      if (credit.amount > maxCredit) {
        maxCredit = credit.amount;
        best = host;
      }
    }
    credits.of(best).amount -= total;
    return best;
  }
}
