package dev.faultline.standin;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class HttpRouteSelectorTest {
  private static final List<HttpRoute> ROUTES =
      Stream.of(
              "POST /a 503 chance=20%",
              "POST /a 500 chance=20% effect=true",
              "POST /a 402 chance=25%",
              "POST /a 201 chance=50% delay=5s",
              "POST /a 201")
          .map(HttpRoute::parse)
          .toList();

  private final Random random = new Random(1);

  /** Returns the indexes of the routes that answer the repetitions of a request. */
  private Set<Integer> answers(Optional<String> key) {
    return Stream.generate(() -> HttpRouteSelector.select(ROUTES, key, random).orElseThrow())
        .limit(200)
        .map(ROUTES::indexOf)
        .collect(Collectors.toSet());
  }

  @Test
  void aKeyIsEitherRefusedOrHasAnEffect() {
    List<Set<Integer>> byKey =
        IntStream.range(0, 400).mapToObj(i -> answers(Optional.of("order-" + i))).toList();

    assertThat(byKey).containsOnly(Set.of(0, 2), Set.of(0, 1, 3, 4));
    assertThat(byKey).filteredOn(each -> each.contains(2)).hasSizeBetween(70, 130);
  }

  @Test
  void requestsWithoutAKeyAreIndependent() {
    assertThat(answers(Optional.empty())).containsOnly(0, 1, 2, 3, 4);
  }
}
