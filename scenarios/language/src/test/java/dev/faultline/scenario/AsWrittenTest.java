package dev.faultline.scenario;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.faultline.random.Distribution;
import dev.faultline.scenario.file.ScenarioLoader;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Files as people, other tools and spreadsheets write them. */
class AsWrittenTest {
  private static final String SYSTEM = "system: { protocol: toy, nodes: 5 }\n";

  @TempDir private Path folder;

  @ParameterizedTest
  @CsvSource({
    "18446744073709551615, -1",
    "17221501019635524208, -1225243054074027408",
    "9223372036854775807, 9223372036854775807",
    "-5, -5"
  })
  void aSeedHasSixtyFourBitsWithASignOrWithout(String written, long seed) throws IOException {
    assertThat(load(SYSTEM + "seed: " + written).seed()).isEqualTo(seed);
  }

  @ParameterizedTest
  @ValueSource(strings = {"true", "True", "TRUE"})
  void truthIsSpelledInThreeWays(String truth) throws IOException {
    assertThat(load(SYSTEM + "network: { fifo: " + truth + " }").network().fifo()).isTrue();
    assertThat(load(SYSTEM + "about: \"" + truth + "\"").about()).isEqualTo(truth);
  }

  @ParameterizedTest
  @ValueSource(strings = {"UTF-8", "UTF-16LE", "UTF-16BE"})
  void aByteOrderMarkSaysHowToReadAndMeansNothingElse(String encoding) throws IOException {
    Charset charset = Charset.forName(encoding);
    Files.write(folder.resolve("times.csv"), "\uFEFF1ms\r\n3ms\r\n".getBytes(charset));
    Files.write(
        folder.resolve("marked.yaml"),
        ("\uFEFFname: zürich\n"
                + SYSTEM
                + "network: { latency: { empirical: { file: times.csv } } }\n")
            .getBytes(charset));

    Scenario scenario = load(folder.resolve("marked.yaml"));

    assertThat(scenario.name()).isEqualTo("zürich");
    assertThat(scenario.network().latency())
        .isEqualTo(new Distribution.Empirical(List.of(Duration.ofMillis(1), Duration.ofMillis(3))));
  }

  @Test
  void aScenarioWithoutANameHasThatOfItsFileInAnyScript() throws IOException {
    Files.writeString(folder.resolve("测试 一.yaml"), SYSTEM, StandardCharsets.UTF_8);
    Files.writeString(folder.resolve("测试 二.yaml"), SYSTEM, StandardCharsets.UTF_8);

    assertThat(load(folder.resolve("测试 一.yaml")).name()).isEqualTo("测试-一");
    assertThat(load(folder.resolve("测试 二.yaml")).name()).isEqualTo("测试-二");
  }

  @Test
  void eachOfManyFaultsAtOneMomentHasAnIdOfItsOwn() throws IOException {
    String crash = "  - { at: 5s, for: 1s, crash: { target: n1 } }\n";
    String given = "  - { id: crash-5s-3, at: 7s, crash: { target: n2 } }\n";
    Scenario scenario = load(SYSTEM + "faults:\n" + crash.repeat(3) + given);

    assertThat(scenario.faults())
        .extracting(Fault::id)
        .containsExactly("crash-5s", "crash-5s-2", "crash-5s-4", "crash-5s-3");
  }

  @Test
  void aMessageDelayMayBeAMixture() throws IOException {
    Scenario scenario =
        load(
            SYSTEM
                + "network: { delays: [{ messages: [Prepare], by: { mixture: [{ share: 1%, of: 9ms }, { share: 99%, of: 1ms }] } }] }");
    assertThat(scenario.network().settings().delays().getFirst().by().longest()).hasMillis(9);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "latency: { mixture: [{ share: 90%, of: 1ms }] } | add up to 100%, got 90%",
        "delays: [{ messages: [Prepare, Prepare], by: 1ms }] | Prepare already has a delay"
      })
  void badMixturesAndDelaysAreRefused(String network, String error) {
    assertThatThrownBy(() -> load(SYSTEM + "network: { " + network + " }"))
        .hasMessageContaining(error);
  }

  private Scenario load(String text) throws IOException {
    return load(Files.writeString(folder.resolve("scenario.yaml"), text));
  }

  private static Scenario load(Path file) {
    return new ScenarioLoader(ToyProtocol.INSTALLED).load(file, List.of());
  }
}
