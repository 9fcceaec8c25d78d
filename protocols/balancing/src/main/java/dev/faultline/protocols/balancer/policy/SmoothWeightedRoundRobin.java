package dev.faultline.protocols.balancer.policy;

import java.util.function.ToDoubleFunction;

/**
 * nginx's default. For each request every server earns its weight; the richest gets the request,
 * and pays what all have earned. Weights of 5, 1 and 1 give a a b a c a a. As in nginx, every
 * balancer begins the cycle at the same place, and a server keeps its credit while it is not
 * offered: to begin anew at each change would favour the first servers.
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
    Host richest = pick.hosts().getFirst();
    double most = Double.NEGATIVE_INFINITY;
    double total = 0;
    for (Host host : pick.hosts()) {
      double earned = weight.applyAsDouble(host);
      Credit credit = credits.of(host);
      credit.amount += earned;
      total += earned;
      if (credit.amount > most) {
        most = credit.amount;
        richest = host;
      }
    }
    credits.of(richest).amount -= total;
    return richest;
  }
}
