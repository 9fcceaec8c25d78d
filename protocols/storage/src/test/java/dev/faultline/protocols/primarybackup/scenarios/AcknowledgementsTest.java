package dev.faultline.protocols.primarybackup.scenarios;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.faultline.check.Verdict;
import dev.faultline.scenario.Scenario;
import dev.faultline.scenario.budget.FaultBudgetCheck;
import dev.faultline.simulation.RunResult;
import dev.faultline.testkit.scenario.InlineTestScenario;
import dev.faultline.testkit.scenario.Scenarios;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A semi-synchronous primary that waits for k of its backups. */
class AcknowledgementsTest {
  /** The backups are 1, 20, 30 and 40 ms from the primary. */
  private static final InlineTestScenario GROUP =
      new InlineTestScenario(
          """
          duration: 6s
          system:
            protocol: primary-backup
            nodes: { servers: 5, monitors: 3 }
            config: { mode: semi-synchronous, acknowledgements: 2, failback: { enabled: false } }
          network:
            links:
              - { from: [n1], to: [n3], latency: 39ms }
              - { from: [n1], to: [n4], latency: 59ms }
              - { from: [n1], to: [n5], latency: 79ms }
          workload: { service: kv, clients: 6, rate: 5/s, keys: { count: 2 }, timeout: 1s }
          """);

  private static final String BUSY = "workload.rate=60/s";

  @ParameterizedTest
  @CsvSource({"1, 4", "2, 42", "3, 62", "4, 82"})
  void anAnswerWaitsForTheKthNearestBackup(int k, double millis) {
    RunResult result = GROUP.run("system.config.acknowledgements=" + k);

    assertThat(result.verdict()).isEqualTo(Verdict.PASS);
    assertThat(InlineTestScenario.medianMillis(result)).isBetween(millis, millis + 4);
  }

  @ParameterizedTest
  @CsvSource({
    "1, n1, true",
    "1, n1..n2, false",
    "2, n1..n2, true",
    "2, n1..n3, false",
    "3, n1..n3, true",
    "3, n1..n4, false"
  })
  void aPromotionNeedsABackupOfEverySetThatCanAcknowledge(int k, String cutOff, boolean promotes) {
    RunResult result =
        GROUP.run(
            BUSY,
            "system.config.acknowledgements=" + k,
            "system.config.minInSync=2",
            "faults=[{ at: 2s, for: 3s, partition: { isolate: [" + cutOff + ", c1..c3] } }]");

    assertThat(result.violations()).isEmpty();
    assertThat(
            result.leaders().stream()
                .anyMatch(span -> span.from() > 2_000_000_000L && span.from() < 5_000_000_000L))
        .isEqualTo(promotes);
  }

  @ParameterizedTest
  @CsvSource({"1, false", "2, true"})
  void asManyServersMayStopAsAWriteHasBackups(int k, boolean tolerated) {
    Scenario scenario =
        GROUP.load(
            "system.config.acknowledgements=" + k,
            "faults=[{ at: 2s, crash: { target: [n1, n2] } }]");

    assertThat(FaultBudgetCheck.permits(scenario, Scenarios.PROTOCOLS)).isEqualTo(tolerated);
  }

  @Test
  void theRosterKeepsEnoughBackupsUnlessMinInSyncSaysOtherwise() {
    String three = "system.config.acknowledgements=3";
    String fault = "faults=[{ at: 1s, for: 5s, crash: { target: [n4, n5] } }]";

    assertThat(GROUP.run(BUSY, three, fault).availability().share()).isLessThan(0.3);
    assertThat(GROUP.run(BUSY, three, fault, "system.config.minInSync=3").availability().share())
        .isGreaterThan(0.8);
  }

  @Test
  void thereHaveToBeSoManyBackups() {
    assertThatThrownBy(() -> GROUP.load("system.config.acknowledgements=5"))
        .hasMessageContaining(
            "acknowledgements must be at most the number of backups in a group, 4, got 5");
  }
}
