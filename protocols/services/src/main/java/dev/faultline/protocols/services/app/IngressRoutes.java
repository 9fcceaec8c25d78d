package dev.faultline.protocols.services.app;

import dev.faultline.values.BinarySearch;
import java.util.List;

/** Selects the routes of the ingress by their probabilities. */
public final class IngressRoutes {
  private final List<IngressRoute> routes;
  private final double[] cumulative;

  /** The most by which rounding can move a sum of the probabilities. */
  private final double error;

  public IngressRoutes(List<IngressRoute> routes) {
    this.routes = routes;
    cumulative = routes.stream().mapToDouble(route -> route.call().probability()).toArray();
    for (int i = 1; i < cumulative.length; i++) {
      cumulative[i] += cumulative[i - 1];
    }
    error = routes.size() * Math.ulp(2.0);
  }

  /** Returns the route for a uniform draw from [0, 1). */
  IngressRoute select(double draw) {
    int index = BinarySearch.countWhile(routes.size() - 1, i -> cumulative[i] < draw - error);
    return cumulative[index] > draw + error ? routes.get(index) : selectBySubtraction(draw);
  }

  /** Decides a draw at the boundary of two routes, with the rounding that recorded runs have. */
  private IngressRoute selectBySubtraction(double draw) {
    double left = draw;
    for (IngressRoute route : routes) {
      left -= route.call().probability();
      if (left < 0) {
        return route;
      }
    }
    return routes.getLast();
  }
}
