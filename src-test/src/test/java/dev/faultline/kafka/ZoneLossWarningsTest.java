package dev.faultline.kafka;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.diagnostic.Diagnostic;
import dev.faultline.execution.ScenarioDiagnostics;
import dev.faultline.testkit.scenario.Scenarios;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The loss of a zone stops several brokers, but only one replica of each partition. */
class ZoneLossWarningsTest {
  @ParameterizedTest
  @ValueSource(ints = {6, 12})
  void aSurvivedLossHasNoWarning(int brokers) {
    assertThat(warnings("system.nodes.brokers=" + brokers)).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(strings = {"[b1, b2]", "{random: 2, of: brokers}"})
  void brokersThatCanShareAPartitionHaveAWarning(String target) {
    assertThat(warningsForCrashOf(target))
        .containsExactly("the faults can stop 2 of 6 brokers at 15 s; kafka tolerates 1");
  }

  @Test
  void aLostQuorumIsNotBlamedOnTheBrokers() {
    assertThat(warningsForCrashOf("[b1, b4, k1, k2]"))
        .contains("the faults can stop 2 of 3 controllers at 15 s; kafka tolerates 1")
        .noneMatch(warning -> warning.contains("brokers"));
  }

  private static List<String> warningsForCrashOf(String target) {
    return warnings("faults=[{at: 15s, for: 50s, crash: {target: " + target + "}}]");
  }

  private static List<String> warnings(String override) {
    return ScenarioDiagnostics.of(Scenarios.load("kafka/zone-loss", override), Scenarios.PROTOCOLS)
        .stream()
        .map(Diagnostic::sentence)
        .toList();
  }
}
