package dev.faultline.scenario;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.faultline.check.Linearizability;
import dev.faultline.check.LinearizabilityValidation;
import dev.faultline.check.Validation;
import dev.faultline.check.Verdict;
import dev.faultline.diagnostic.Diagnostic;
import dev.faultline.execution.CompletedRun;
import dev.faultline.execution.Execution;
import dev.faultline.execution.Expectations;
import dev.faultline.execution.Progress;
import dev.faultline.scenario.file.ScenarioLoader;
import dev.faultline.scenario.file.ScenarioWriter;
import dev.faultline.service.KvModel;
import dev.faultline.simulation.Options;
import dev.faultline.simulation.RunResult;
import dev.faultline.simulation.Simulation;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CheckSelectionTest {
  private static final Protocols PROTOCOLS = Protocols.installed();

  private static final String GATED =
      """
      duration: 1s
      system: { protocol: raft }
      workload: { clients: 2, rate: 50/s }
      checks: [{ availability: { atLeast: 50% } }]
      """;

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          about=gated                                 | availability linearizable raft
          expect=violation                            | availability linearizable raft
          expect={ violation: availability }          | availability linearizable raft
          expect={ violation: liveness }              | availability
          found={ check: availability, version: 1.1.0, witness: [missed] } | availability
          skipChecks=[linearizable]                   | availability raft
          skipChecks=[availability]                   | linearizable raft
          checks=[sequential]                         | sequential linearizable raft
          checks=[raft/election-safety, linearizable] | raft/election-safety linearizable raft
          checks=[{ latency: { p50: '< 1s' } }]       | latency.p50 linearizable raft
          checks=null                                 | linearizable raft
          """)
  void theListAddsToTheDefaultsAndSurvivesPrinting(String override, String checks) {
    Scenario scenario = load(GATED, override);

    assertThat(scenario.checks()).map(Check::name).containsExactly(checks.split(" ", -1));
    assertThat(load(print(scenario)).checks()).isEqualTo(scenario.checks());
  }

  @Test
  void aStrongerModelReplacesTheDefaultButNotTheFinalReads() {
    String transactions = "{ system: { protocol: two-phase-commit }, workload: { clients: 1 } }";
    String gossip =
        "{ system: { protocol: counter, config: { kind: g-counter } }, workload: { clients: 1 } }";

    assertThat(load(transactions, "checks=[strict-serializable]").checks())
        .map(Check::name)
        .containsExactly("strict-serializable", "two-phase-commit");
    assertThat(load(gossip, "checks=[linearizable]").checks())
        .map(Check::name)
        .contains("linearizable", "eventual");
  }

  @Test
  void theKeyOfAGateSkipsIt() {
    assertThat(
            load(GATED, "checks=[{ latency: { p50: '< 1s' } }]", "skipChecks=[latency]").checks())
        .map(Check::name)
        .containsExactly("linearizable", "raft");
  }

  @Test
  void whatCodeHasRemovedIsPrintedAsSkipped() {
    Scenario gateOnly = load(GATED).edited(draft -> draft.checks = draft.checks.subList(0, 1));

    assertThat(print(gateOnly)).contains("skipChecks: [linearizable, raft]");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          linearisable        | did you mean 'linearizable'?
          raft/election-safty | did you mean 'raft/election-safety'?
          latency.p99         | a gate in 'checks'
          liveness            | set 'recovery: false'
          """)
  void aSkippedCheckMustExist(String name, String advice) {
    assertThatThrownBy(() -> load(GATED, "skipChecks=[" + name + "]"))
        .isInstanceOf(ScenarioException.class)
        .hasMessageContaining(advice);
  }

  @Test
  void aViolatedDefaultSaysHowToSkipIt() {
    String[] staleRead = {
      "system.flaw=R24", "faults=[{ at: 500ms, partition: { isolate: leader } }]", "duration=3s"
    };
    CompletedRun gated = run(load(GATED, staleRead));
    CompletedRun plain = run(load(GATED.replaceFirst("checks: .*", ""), staleRead));

    assertThat(gated.diagnostics().lines())
        .anyMatch(line -> line.contains("raft/reads-current") && line.contains("skipChecks"));
    assertThat(plain.diagnostics().all()).map(Diagnostic::id).doesNotContain("checks/unlisted");
  }

  @Test
  void anExpectedMissDoesNotHideAStaleRead() {
    Scenario scenario =
        load(
            GATED.replace("50%", "100%"),
            "system.flaw=R24",
            "faults=[{ every: 3s, from: 1s, for: 2s, partition: { isolate: leader } }]",
            "duration=20s",
            "workload={ clients: 6, rate: 60/s, keys: { count: 2 }, timeout: 150ms }",
            "expect={ violation: availability }");
    CompletedRun run = run(scenario);

    assertThat(scenario.expect().metBy(run.result())).isTrue();
    assertThat(Expectations.areMet(scenario, run.result())).isFalse();
    assertThat(run.diagnostics().all()).map(Diagnostic::id).contains("checks/unlisted");
  }

  @Test
  void aLoadTooLargeForMemoryIsNotCheckedUnlessThatIsAsked() {
    String large = GATED.replace("rate: 50/s", "rate: 275/s, open: unlimited");
    String longer = "duration=1000s";
    Check history = new Check.Linearizable();

    assertThat(load(large, "duration=800s").checks()).contains(history);
    assertThat(load(large, longer).checks()).doesNotContain(history);
    assertThat(load(large, longer, "checks=null").checks()).contains(history);
    assertThat(load(large, longer, "checks=[linearizable]").checks()).contains(history);
    assertThat(load(large, longer, "history=full").checks()).contains(history);

    String closed = GATED.replace("clients: 2, rate: 50/s", "clients: 50");
    assertThat(load(closed, "history=summary", "duration=15s").checks()).contains(history);
    assertThat(load(closed, "history=summary", "duration=30s").checks()).doesNotContain(history);

    CompletedRun beginning =
        run(load(large, longer).edited(draft -> draft.duration = Duration.ofSeconds(1)));
    assertThat(beginning.caveat().orElseThrow()).contains("linearizable was not checked");
    assertThat(print(beginning.scenario().recording(beginning.result(), "1")))
        .contains("skipChecks: [linearizable]");
  }

  @Test
  void aDefaultThatGivesUpIsNotCheckedAndItsRecordingPassesToo() {
    Scenario gated = load(GATED);
    RunResult result = runWithSmallSearchLimit(gated);

    assertThat(runWithSmallSearchLimit(load(GATED, "checks=null")).verdict())
        .isEqualTo(Verdict.UNDECIDED);
    assertThat(runWithSmallSearchLimit(load(GATED, "checks=[linearizable]")).verdict())
        .isEqualTo(Verdict.UNDECIDED);
    assertThat(new Execution(gated, PROTOCOLS, false).completed(result).caveat().orElseThrow())
        .contains("linearizable was not checked");
    RunResult replayed = runWithSmallSearchLimit(load(print(gated.recording(result, "1"))));
    assertThat(replayed.verdict()).isEqualTo(Verdict.PASS);
    assertThat(replayed.fingerprint()).isEqualTo(result.fingerprint());
  }

  private static RunResult runWithSmallSearchLimit(Scenario scenario) {
    PreparedRun run = scenario.prepare(PROTOCOLS);
    Validation limited =
        new LinearizabilityValidation(new Linearizability<>(new KvModel(), 1, 1_000_000));
    List<Validation> checks =
        run.validations().stream()
            .map(check -> check.name().equals(limited.name()) ? limited : check)
            .toList();
    Options options = Options.DEFAULT.checking(Optional.of(run.invariants()), checks);
    return new Simulation(run.deployment(), run.settings(), options).run();
  }

  private static CompletedRun run(Scenario scenario) {
    return new Execution(scenario, PROTOCOLS, false).run(Progress.NONE);
  }

  private static String print(Scenario scenario) {
    return new ScenarioWriter(PROTOCOLS).print(scenario, Optional.empty());
  }

  private static Scenario load(String yaml, String... overrides) {
    return new ScenarioLoader(PROTOCOLS).parse(yaml, "test", List.of(overrides));
  }
}
