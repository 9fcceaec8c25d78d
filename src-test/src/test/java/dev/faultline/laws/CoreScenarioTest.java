package dev.faultline.laws;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.testkit.scenario.Scenarios;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** The laws start from systems that work. */
class CoreScenarioTest {
  static Stream<CoreScenario> scenarios() {
    return CoreScenario.sample(10);
  }

  @ParameterizedTest
  @MethodSource("scenarios")
  void aGeneratedScenarioViolatesNoCheck(CoreScenario scenario) {
    assertThat(Scenarios.run(scenario.load()).violations()).as(scenario.yaml()).isEmpty();
  }
}
