package dev.faultline.comparison;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.scenario.Protocols;
import dev.faultline.scenario.file.ScenarioLoader;
import dev.faultline.values.DefinesWork;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class WorkloadDifferenceFinderTest {
  private static final Protocols PROTOCOLS = Protocols.installed();
  private static final String PAY =
      "{ do: pay, undo: refund, at: payment, take: 5 money, duration: 300ms }";
  private static final String PACK = "{ do: pack, undo: unpack, at: stock }";
  private static final String BUILT_IN =
      "{ system: { protocol: saga }, workload: { service: orders } }";
  private static final String OWN =
      "{ system: { protocol: saga, config: { steps: ["
          + PAY
          + ", "
          + PACK
          + "] } }, workload: { service: orders } }";

  private static List<String> differences(String scenario, String... overrides) {
    ScenarioLoader loader = new ScenarioLoader(PROTOCOLS);
    return WorkloadDifferenceFinder.between(
        loader.parse(scenario, "one", List.of()),
        loader.parse(scenario, "other", List.of(overrides)),
        PROTOCOLS);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "system.protocol=two-phase-commit",
        "system.protocol=try-confirm-cancel",
        "system.config.timeout=5s",
        "system.config.steps[0].within=5s",
        "system.config.steps[0].reconcileEvery=5s",
        "system.config.steps[1].do=wrap",
        "system.config.steps=[" + PACK + ", " + PAY + "]",
        "system.nodes=7",
        "disk.sync=9ms"
      })
  void anotherDesignDoesTheSameWork(String override) {
    assertThat(differences(OWN, override)).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(strings = {"try-confirm-cancel", "two-phase-commit", "three-phase-commit"})
  void theBuiltInShopIsTheSameWorkInEveryProtocol(String protocol) {
    assertThat(differences(BUILT_IN, "system.protocol=" + protocol)).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "system.config=null",
        "system.config.steps[0].duration=1ms",
        "system.config.steps[1].refuses=5%",
        "system.config.steps=[" + PAY + "]"
      })
  void otherStepsAreDifferentWork(String override) {
    assertThat(differences(OWN, override)).containsExactly("steps");
  }

  @Test
  void aProtocolWithoutTheStepsDoesDifferentWork() {
    assertThat(differences(OWN, "system.config=null", "system.protocol=three-phase-commit"))
        .containsExactly("steps");
  }

  @Test
  void theServiceTimeIsWork() {

    assertThat(differences(BUILT_IN, "system.serviceTime=1ms"))
        .containsExactly("system.serviceTime");
  }

  record Encoder(@DefinesWork Duration perFrame, int threads) {}

  record Config(Optional<Encoder> encoder) {}

  @Test
  void aUsersProtocolDeclaresItsWorkAtAnyDepth() {
    Config defaults = encoder(1, 1);

    assertThat(WorkloadDifferenceFinder.between(defaults, defaults, encoder(1, 8), defaults))
        .isEmpty();
    assertThat(WorkloadDifferenceFinder.between(defaults, defaults, encoder(2, 1), defaults))
        .containsExactly("encoder.perFrame");
  }

  private static Config encoder(long millis, int threads) {
    return new Config(Optional.of(new Encoder(Duration.ofMillis(millis), threads)));
  }
}
