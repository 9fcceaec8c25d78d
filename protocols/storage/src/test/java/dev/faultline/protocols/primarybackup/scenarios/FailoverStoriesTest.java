package dev.faultline.protocols.primarybackup.scenarios;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.faultline.check.Verdict;
import dev.faultline.check.Violation;
import dev.faultline.history.LeaderSpan;
import dev.faultline.scenario.Scenario;
import dev.faultline.scenario.ScenarioException;
import dev.faultline.scenario.budget.FaultBudgetCheck;
import dev.faultline.simulation.RunResult;
import dev.faultline.testkit.scenario.Scenarios;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What docs/systems/failover.md says of the library's scenarios. */
@Tag("system")
class FailoverStoriesTest {

  private static Scenario load(String story, String... overrides) {
    return Scenarios.load("primary-backup/" + story, overrides);
  }

  private static RunResult run(String story, String... overrides) {
    return Scenarios.run(load(story, overrides));
  }

  private static long lost(RunResult result) {
    return result.readings().symptoms().writesLost().orElseThrow().total();
  }

  private static long level(RunResult result, String name, int second) {
    return result.levels().stream()
        .filter(level -> level.name().equals(name))
        .flatMap(level -> level.changes().stream())
        .filter(change -> change.time() < second * 1_000_000_000L)
        .toList()
        .getLast()
        .value();
  }

  @Test
  void aNarrowLinkMakesTheLagAndTheLagIsLost() {
    RunResult narrow = run("narrow-link");
    long lag = level(narrow, "lag", 8);
    assertThat(lost(narrow)).isBetween(lag * 8 / 10, lag).isGreaterThan(100);
    assertThat(lost(run("narrow-link", "network.bandwidth=100MB/s"))).isLessThan(3);
  }

  @Test
  void aCrashLosesWritesThatNoBackupWasAwaitedFor() {
    assertThat(lost(run("asynchronous"))).isPositive();
    assertThat(lost(run("semi-synchronous"))).isZero();
  }

  @Test
  void theWaitForQuiescenceLastsUntilSlowServersHaveDeliveredTheirHints() {
    RunResult result = runWithSlowHandoff();
    assertThat(result.verdict()).as("%s", result.checks()).isEqualTo(Verdict.PASS);
    assertThat(result.readings().symptoms().writesUnsettled()).isZero();
  }

  @Test
  void theWaitForQuiescenceLastsUntilASlowBackupHasCaughtUp() {
    RunResult result =
        run(
            "calm",
            "duration=200s",
            "system.serviceTime=6ms",
            "system.config={ mode: asynchronous, batch: 1, logLength: 1000000 }",
            "workload={ service: kv, clients: 4, rate: 20/s, mix: { put: 1 } }",
            "faults=[{ at: 2s, crash: { target: n3 } }]",
            "checks=[primary-backup/convergence]");
    assertThat(result.verdict()).isEqualTo(Verdict.PASS);
  }

  private static RunResult runWithSlowHandoff() {
    return run(
        "cap-available",
        "duration=200s",
        "faults=[{ at: 2s, partition: [eu, us] }]",
        "system.config.batch=1",
        "system.serviceTime=6ms");
  }

  @Test
  void phiAccrualDeposesNoHealthyPrimary() {
    Predicate<LeaderSpan> beforeCrash = span -> span.from() < 25_000_000_000L;
    assertThat(run("phi-accrual").leaders()).filteredOn(beforeCrash).hasSize(1);
    assertThat(run("phi-accrual", "system.config.detector=fixed").leaders())
        .filteredOn(beforeCrash)
        .hasSizeGreaterThan(3);
  }

  @Test
  void capacityAndRequestsComeBack() {
    RunResult result = run("cluster");
    assertThat(Stream.of(2, 9, 15).map(second -> level(result, "capacity", second)))
        .containsExactly(3L, 2L, 3L);
    assertThat(level(result, "diverged", 9)).isPositive();
    assertThat(level(result, "diverged", 15)).isZero();
  }

  @Test
  void thePairDiffersInOneSettingAndAvailabilityCostsLinearizability() {
    RunResult available = run("cap-available", "checks=[linearizable, primary-backup]");
    assertThat(available.violations()).extracting(Violation::check).containsExactly("linearizable");
    assertThat(run("cap-consistent", "system.config.whenUnreachable=diverge").fingerprint())
        .isEqualTo(available.fingerprint());
  }

  @ParameterizedTest
  @CsvSource({
    "synchronous, n1 n2 m1, true",
    "synchronous, n1 n2 n3, false",
    "synchronous, m1 m2, false",
    "semi-synchronous, n1 m1, true",
    "semi-synchronous, n1 n2, false"
  })
  void serversAndMonitorsHaveBudgetsOfTheirOwn(String mode, String dead, boolean tolerated) {
    Scenario scenario =
        load(
            "calm",
            "system.nodes.servers=5",
            "system.config.mode=" + mode,
            "faults=[{ at: 1s, crash: { target: [" + dead.replace(" ", ", ") + "] } }]");
    assertThat(FaultBudgetCheck.permits(scenario, Scenarios.PROTOCOLS)).isEqualTo(tolerated);
  }

  @Test
  void withoutFencingServersNeverConverge() {
    String rule = "primary-backup/convergence";
    assertThat(
            run(
                    "flaw-a02-no-fencing",
                    "checks=[" + rule + "]",
                    "skipChecks=[primary-backup, linearizable]",
                    "expect=pass")
                .violations())
        .extracting(Violation::check)
        .containsExactly(rule);
  }

  @ParameterizedTest
  @CsvSource({
    "groups=4, groups must be at most",
    "minInSync=4, minInSync must be at most",
    "silence=150ms, two heartbeats",
    "phi.threshold=17, 1 to 16",
    "mode=asynchronus, asynchronous"
  })
  void badSettingsAreRefused(String setting, String message) {
    assertThatThrownBy(() -> load("calm", "system.config." + setting))
        .isInstanceOf(ScenarioException.class)
        .hasMessageContaining(message);
  }

  @Test
  void aSystemThatOverloadKeepsFromRestSaysSo() {
    assertThat(run("cluster", "system.serviceTime=20ms").violations())
        .filteredOn(violation -> violation.check().equals("primary-backup/convergence"))
        .singleElement()
        .extracting(Violation::message)
        .asString()
        .contains("; overload kept the system from coming to rest: n");
  }

  @Test
  void anAcceptablePauseDelaysTheFailoverBySoMuch() {
    long prompt = run("phi-accrual", "duration=30s").leaders().get(1).from();
    long patient =
        run("phi-accrual", "duration=30s", "system.config.phi.acceptablePause=1s")
            .leaders()
            .get(1)
            .from();
    assertThat(patient - prompt).isBetween(700_000_000L, 1_300_000_000L);
  }
}
