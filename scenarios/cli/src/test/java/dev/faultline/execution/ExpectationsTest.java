package dev.faultline.execution;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.check.Verdict;
import dev.faultline.check.Violation;
import dev.faultline.scenario.Protocols;
import dev.faultline.scenario.Scenario;
import dev.faultline.scenario.file.ScenarioLoader;
import dev.faultline.simulation.RunResult;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ExpectationsTest {
  private static final Protocols PROTOCOLS = Protocols.installed();

  private static final String EXPECTED_MISS =
      """
      duration: 1s
      system: { protocol: raft }
      workload: { clients: 2, rate: 50/s }
      checks: [{ latency: { p50: "< 1us" } }, { availability: { atLeast: 50% } }]
      expect: { violation: latency.p50 }
      """;

  @ParameterizedTest
  @CsvSource({
    "exception, false",
    "determinism, false",
    "linearizable, false",
    "raft/election-safety, false",
    "writesLost, false",
    "executedTwice, false",
    "availability, true"
  })
  void anExpectedMissExcusesAnotherMissButNoBug(String check, boolean isExcused) {
    Scenario scenario = new ScenarioLoader(PROTOCOLS).parse(EXPECTED_MISS, "test", List.of());
    RunResult missed = new Execution(scenario, PROTOCOLS, false).run(Progress.NONE).result();
    Violation other =
        new Violation(check, "violated", 0, Violation.AT_THE_END, List.of(), Optional.empty());
    RunResult both =
        RunResult.builder(missed.seed(), Verdict.VIOLATION, missed.ending())
            .findings(List.of(missed.violations().getFirst(), other), missed.checks(), List.of())
            .build();

    assertThat(Expectations.areMet(scenario, missed)).isTrue();
    assertThat(Expectations.areMet(scenario, both)).isEqualTo(isExcused);
  }
}
