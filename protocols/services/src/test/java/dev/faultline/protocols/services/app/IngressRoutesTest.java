package dev.faultline.protocols.services.app;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.protocols.services.plan.ResolvedCall;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class IngressRoutesTest {
  @Test
  void selectsLikeAScanEvenAtTheBoundaries() {
    Random random = new Random(1);
    for (int size = 1; size < 60; size++) {
      int[] weights = random.ints(size, 0, 5).toArray();
      weights[random.nextInt(size)]++;
      double total = IntStream.of(weights).sum();
      List<IngressRoute> routes = IntStream.of(weights).mapToObj(w -> route(w / total)).toList();
      IngressRoutes selector = new IngressRoutes(routes);
      double boundary = 0;
      for (IngressRoute route : routes) {
        boundary += route.call().probability();
        for (double draw : List.of(random.nextDouble(), boundary, Math.nextDown(boundary), 0.0)) {
          assertThat(selector.select(draw)).isSameAs(scan(routes, draw));
        }
      }
    }
  }

  private static IngressRoute scan(List<IngressRoute> routes, double draw) {
    int index = 0;
    double left = draw - routes.getFirst().call().probability();
    while (left >= 0 && index < routes.size() - 1) {
      left -= routes.get(++index).call().probability();
    }
    return routes.get(index);
  }

  private static IngressRoute route(double probability) {
    return new IngressRoute(
        new ResolvedCall(List.of(), "s/e", 1, probability, false, Optional.empty(), 1), List.of());
  }
}
