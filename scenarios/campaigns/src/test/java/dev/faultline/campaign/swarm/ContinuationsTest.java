package dev.faultline.campaign.swarm;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.faultline.scenario.Fault;
import dev.faultline.scenario.Protocols;
import dev.faultline.scenario.Scenario;
import dev.faultline.scenario.ScenarioException;
import dev.faultline.scenario.file.ScenarioLoader;
import dev.faultline.service.KvOperation;
import dev.faultline.workload.PlannedOperation;
import java.util.List;
import java.util.function.LongFunction;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ContinuationsTest {
  private static final Protocols PROTOCOLS = Protocols.installed();

  private static Scenario base(String... overrides) {
    return new ScenarioLoader(PROTOCOLS)
        .parse(
            """
            duration: 3s
            system: { protocol: raft, nodes: 3 }
            workload: { service: kv, clients: 2, rate: 50/s, mix: { put: 100% } }
            faults: [{ at: 500ms, crash: { target: n1 } }, { at: 2s, pause: { target: n2 } }]
            prefix: { until: 1s }
            """,
            "base", List.of(overrides));
  }

  @Test
  void noSeedRepeatsAValueOfThePrefixOrAStatedFaultAfterIt() {
    LongFunction<Scenario> scenarios = new Swarm(PROTOCOLS).scenarios(base());
    for (long seed = 1; seed <= 3; seed++) {
      Scenario scenario = scenarios.apply(seed);

      assertThat(scenario.operations())
          .map(PlannedOperation::operation)
          .filteredOn(KvOperation.Put.class::isInstance)
          .map(put -> ((KvOperation.Put) put).value())
          .hasSizeGreaterThan(60)
          .doesNotHaveDuplicates();
      assertThat(scenario.faults())
          .map(Fault::id)
          .contains("crash-500ms")
          .doesNotContain("pause-2s");
    }
  }

  @ParameterizedTest
  @CsvSource({
    "prefix.until=3s, prefix.until: expected a time before",
    "fuzz.keep=[faults], fuzz.keep"
  })
  void aContradictionIsRefused(String setting, String message) {
    assertThatThrownBy(() -> new Swarm(PROTOCOLS).scenarios(base(setting)))
        .isInstanceOf(ScenarioException.class)
        .hasMessageContaining(message);
  }
}
