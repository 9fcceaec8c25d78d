package dev.faultline.standin;

import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.random.RandomGenerator;

/**
 * Selects the route that answers a request. All requests with one idempotency key get the same
 * final status, because a client could not handle a charge that is both declined and made.
 */
final class HttpRouteSelector {
  private HttpRouteSelector() {}

  /** Selects among the routes that match a request. */
  static Optional<HttpRoute> select(
      List<HttpRoute> routes, Optional<String> key, RandomGenerator random) {
    Optional<HttpRoute> ofKey = key.flatMap(each -> finalRoute(routes, each));
    return draw(routes, random)
        .map(drawn -> ofKey.filter(decided -> contradicts(drawn, decided)).orElse(drawn));
  }

  private static boolean contradicts(HttpRoute drawn, HttpRoute decided) {
    return drawn.isTransient()
        ? drawn.hasEffect() && decided.status() >= 400 && !decided.hasEffect()
        : drawn.status() != decided.status();
  }

  /** It depends only on the key, so neither a restart nor a delayed request changes it. */
  private static Optional<HttpRoute> finalRoute(List<HttpRoute> routes, String key) {
    List<HttpRoute> candidates =
        routes.stream().filter(route -> !route.isTransient() && route.chance() > 0).toList();
    RandomGenerator random = new SplittableRandom(key.hashCode());
    Optional<HttpRoute> drawn = Optional.empty();
    while (drawn.isEmpty() && !candidates.isEmpty()) {
      drawn = draw(candidates, random);
    }
    return drawn;
  }

  private static Optional<HttpRoute> draw(List<HttpRoute> routes, RandomGenerator random) {
    for (HttpRoute route : routes) {
      if (random.nextDouble() < route.chance()) {
        return Optional.of(route);
      }
    }
    return Optional.empty();
  }
}
