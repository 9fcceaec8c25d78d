package dev.faultline.scenario.tree;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.values.SpellingSuggestion;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SpellingSuggesterTest {
  @ParameterizedTest
  @CsvSource({
    "'', '', 0",
    "abc, abc, 0",
    "abc, abd, 1",
    "abc, ab, 1",
    "ab, abc, 1",
    "abc, bac, 1",
    "ca, abc, 3",
    "kitten, sitting, 3",
    "'', abc, 3"
  })
  void countsEdits(String a, String b, int distance) {
    assertThat(SpellingSuggestion.distance(a, b)).isEqualTo(distance);
    assertThat(SpellingSuggestion.distance(b, a)).isEqualTo(distance);
  }

  @Test
  void findsTheNearestOfSeveral() {
    List<String> known = List.of("latency", "loss", "duplicate");
    assertThat(SpellingSuggester.nearest("los", known)).contains("loss");
    assertThat(SpellingSuggester.nearest("LATENCY", known)).contains("latency");
    assertThat(SpellingSuggester.hint("duplciate", known)).isEqualTo("; did you mean 'duplicate'?");
  }

  @Test
  void keepsQuietWhenNothingIsNear() {
    assertThat(SpellingSuggester.hint("weather", List.of("latency", "loss"))).isEmpty();
    assertThat(SpellingSuggester.hint("x", List.of())).isEmpty();
  }
}
