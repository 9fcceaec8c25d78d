package dev.faultline.scenario;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.faultline.scenario.file.ScenarioLoader;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Anchors, aliases and merge keys of YAML mean what writing the value out would. */
class AliasesTest {
  private static Scenario load(String text, String... overrides) {
    return new ScenarioLoader(ToyProtocol.INSTALLED)
        .parse("system: { protocol: toy, nodes: 5 }\n" + text, "s", List.of(overrides));
  }

  @Test
  void scalarsListsAndMappingsCanBeRepeated() {
    assertThat(
            load(
                """
                about: &quoted "True"
                network:
                  loss: &share 1%
                  duplicate: *share
                  fifo: &yes True
                  links: [&link { from: &pair [n1, n2], fifo: *yes }, *link, { to: *pair }]
                """))
        .isEqualTo(
            load(
                """
                about: "True"
                network:
                  loss: 1%
                  duplicate: 1%
                  fifo: true
                  links: [{ from: [n1, n2], fifo: true }, { from: [n1, n2], fifo: true }, { to: [n1, n2] }]
                """));
  }

  @Test
  void ownKeysWinOverMergedOnesAndEarlierSourcesOverLaterOnes() {
    assertThat(
            load(
                """
                x-slow: &slow
                  latency: 9ms
                  loss: 1%
                  corrupt: 1%
                x-lossy: &lossy { loss: 2%, duplicate: 2% }
                network:
                  latency: 3ms
                  <<: [*slow, *lossy]
                  corrupt: 3%
                """))
        .isEqualTo(load("network: { latency: 3ms, loss: 1%, duplicate: 2%, corrupt: 3% }"));
  }

  @ParameterizedTest
  @CsvSource({"0, 5%, 1%", "1, 1%, 5%"})
  void anOverrideChangesOnlyItsOwnPlace(int index, String first, String second) {
    assertThat(
            load(
                "network: { links: [&link { loss: 1% }, *link] }",
                "network.links[" + index + "].loss=5%"))
        .isEqualTo(load("network: { links: [{ loss: " + first + " }, { loss: " + second + " }] }"));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          about: &a text~duration: *a              | s:3:11: duration: expected a duration
          x-a: &a { loss: much }~network: { <<: *a } | s:2:17: network.loss: expected a share
          network: &a { links: [*a] }              | s:2:23: the alias *a refers to its own enclosing anchor
          about: &a text~network: { <<: *a }       | s:3:16: expected a mapping to merge
          network: { "<<": { loss: 1% } }          | network.<<: unknown key
          bounds: { events: 010 }                  | got '010', which can be decimal or octal; leave out the leading zero
          bounds: { events: +10 }                  | got '+10'; write it as 10
          """)
  void anErrorNamesWhereTheValueWasWritten(String text, String message) {
    assertThatThrownBy(() -> load(text.replace('~', '\n')))
        .isInstanceOf(ScenarioException.class)
        .hasMessageContaining(message);
  }

  @Test
  void aliasesCannotNestWithoutBound() {
    StringBuilder text = new StringBuilder("x-0: &a0 []\n");
    for (int i = 1; i < 50; i++) {
      text.append("x-" + i + ": &a" + i + " [*a" + (i - 1) + "]\n");
    }
    assertThatThrownBy(() -> load(text.toString())).hasMessageContaining("nested too deeply");
  }
}
