package dev.faultline.scenario;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.faultline.check.Anomaly;
import dev.faultline.check.ConsistencyModel;
import dev.faultline.check.Ending;
import dev.faultline.check.LinearizabilityValidation;
import dev.faultline.check.Validation;
import dev.faultline.check.Verdict;
import dev.faultline.check.Violation;
import dev.faultline.consistency.Staleness;
import dev.faultline.diagnostic.Diagnostic;
import dev.faultline.execution.CompletedRun;
import dev.faultline.execution.Execution;
import dev.faultline.execution.Progress;
import dev.faultline.execution.RunRequest;
import dev.faultline.execution.ScenarioDiagnostics;
import dev.faultline.history.Operation;
import dev.faultline.scenario.file.Glossary;
import dev.faultline.scenario.file.ScenarioLoader;
import dev.faultline.scenario.file.ScenarioWriter;
import dev.faultline.service.ConsistencyCheckLookup;
import dev.faultline.service.Service;
import dev.faultline.simulation.Deployment;
import dev.faultline.simulation.RunResult;
import dev.faultline.simulation.Upgradable;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class ConsistencyChecksTest {
  private static final Protocols PROTOCOLS = Protocols.installed();
  private static final Check EVENTUAL = Check.of(ConsistencyModel.EVENTUAL);

  private static final String GOSSIP =
      """
      duration: 1s
      system: { protocol: counter, nodes: 3, config: { kind: g-counter } }
      workload: { clients: 6, rate: 100/s, keys: { count: 1 } }
      """;

  private static final String LOST_WRITE =
      """
      duration: 5s
      system: { protocol: primary-backup, nodes: 3, config: { mode: asynchronous } }
      workload: { clients: 2, timeout: 3s }
      operations:
        - { at: 2.05s, client: c1, put: { key: a, value: x } }
        - { at: 4s, client: c1, get: { key: a } }
      faults: [{ at: 2s, partition: [[n1], [n2, n3, m1, m2, m3]] }]
      """;

  private static final String TRANSACTIONS =
      """
      duration: 1s
      system: { protocol: two-phase-commit, nodes: 3 }
      workload: { clients: 8, rate: 200/s, keys: { count: 3 } }
      """;

  @Test
  void theDefaultChecksFollowTheConfiguration() {
    assertThat(load(GOSSIP).checks()).containsExactly(EVENTUAL, new Check.Rules("counter"));
    assertThat(load(GOSSIP, "recovery=false").checks()).doesNotContain(EVENTUAL);
    assertThat(load(GOSSIP, "system.config.kind=replicated").checks())
        .containsExactly(new Check.Linearizable(), new Check.Rules("counter"));
  }

  @Test
  void anUpgradeGuaranteesWhatBothVersionsDo() {
    Deployment<?> weak = PROTOCOLS.deploy(load(GOSSIP).system());
    Deployment<?> strong = PROTOCOLS.deploy(load(GOSSIP, "system.config.kind=replicated").system());
    assertThat(Upgradable.of(strong, weak).guarantees("counters"))
        .containsExactly(ConsistencyModel.EVENTUAL);
    assertThat(Upgradable.of(weak, strong).isLinearizable("counters")).isFalse();
    assertThat(Upgradable.of(strong, strong).isLinearizable("counters")).isTrue();
  }

  @Test
  void finalReadsLeaveTheFingerprintAndTheFiguresUnchanged() {
    RunResult with = run(load(GOSSIP)).result();
    RunResult without = run(load(GOSSIP, "skipChecks=[eventual]")).result();
    assertThat(with.verdict()).isEqualTo(Verdict.PASS);
    assertThat(with.history()).hasSize(without.history().size() + 6);
    assertThat(with.fingerprint()).isEqualTo(without.fingerprint());
    assertThat(with.latency()).isEqualTo(without.latency());
  }

  @Test
  void finalReadsShowLostIncrements() {
    Scenario flawed = load(GOSSIP, "system.flaw=N22", "skipChecks=[counter]");
    assertThat(run(flawed).result().violations()).map(Violation::check).containsExactly("eventual");
    assertThat(run(load(GOSSIP, "checks=[eventual]", "recovery=false")).result().verdict())
        .isEqualTo(Verdict.UNDECIDED);
  }

  @Test
  void probeWritesDoNotHideALostWrite() {
    Scenario neverRead =
        load(
            LOST_WRITE,
            "operations=[{ at: 2.05s, client: c1, put: { key: k1, value: x } }]",
            "checks=[eventual, primary-backup]");
    assertThat(run(neverRead).result().violations())
        .map(Violation::check)
        .containsExactly("eventual");
  }

  @Test
  void probeWritesToTheOnlyValueGetAWarning() {
    String raft = "{ system: { protocol: raft }, workload: { clients: 2 }, checks: [eventual] }";
    assertThat(
            ScenarioDiagnostics.of(load(raft, "workload.service=register"), PROTOCOLS).stream()
                .map(Diagnostic::sentence)
                .toList())
        .anyMatch(warning -> warning.contains("probe writes"));
    assertThat(
            ScenarioDiagnostics.of(load(raft), PROTOCOLS).stream()
                .map(Diagnostic::sentence)
                .toList())
        .isEmpty();
  }

  @Test
  void theDeterminismCheckCoversFinalReads() {
    assertThat(fingerprintWithContents(load(GOSSIP)))
        .isEqualTo(fingerprintWithContents(load(GOSSIP)))
        .isNotEqualTo(fingerprintWithContents(load(GOSSIP, "skipChecks=[eventual]")));
  }

  @Test
  void aCheckThatOverridesHistorySummaryGetsAWarning() {
    assertThat(
            ScenarioDiagnostics.of(load(GOSSIP, "history=summary"), PROTOCOLS).stream()
                .map(Diagnostic::sentence)
                .toList())
        .containsExactly(
            "history: summary saves no memory, because these checks need every operation: eventual");
    assertThat(
            ScenarioDiagnostics.of(
                    load(GOSSIP, "history=summary", "skipChecks=[eventual]"), PROTOCOLS)
                .stream()
                .map(Diagnostic::sentence)
                .toList())
        .containsExactly("skipChecks leaves out eventual");
  }

  @Test
  void finalReadsWaitForQuiescenceWithoutInvariants() {
    String partitioned =
        """
        duration: 4s
        system: { protocol: primary-backup, nodes: 3, config: { whenUnreachable: diverge } }
        workload: { clients: 2, rate: 20/s, keys: { count: 2 }, mix: { put: 100% } }
        faults: [{ at: 1s, partition: [[n1, n2, m1, m2, c1], [n3, m3, c2]] }]
        checks: [eventual]
        """;
    assertThat(run(load(partitioned)).result().verdict()).isEqualTo(Verdict.PASS);
  }

  @Test
  void aDemandBeyondTheGuaranteeFailsWithAWarning() {
    Scenario demanding = load(LOST_WRITE, "checks=[read-your-writes]");
    List<Violation> violations = run(demanding).result().violations();
    assertThat(violations).map(Violation::check).containsExactly("read-your-writes");
    assertThat(violations.getFirst().anomaly().flatMap(Anomaly::report)).isPresent();
    assertThat(
            ScenarioDiagnostics.of(demanding, PROTOCOLS).stream()
                .map(Diagnostic::sentence)
                .toList())
        .anyMatch(warning ->
            warning.matches(".*demand read-your-writes, but .* guarantees no consistency model"));
  }

  @Test
  void linearizabilityOfTransactionsNamesTheAnomalyAndKeepsTheMessageOfTheSearch() {
    RunResult result =
        run(load(TRANSACTIONS, "system.config.isolation=read-committed", "checks=[linearizable]"))
            .result();
    Validation search =
        new LinearizabilityValidation(PROTOCOLS.service("txn").model().orElseThrow());
    Violation violation = result.violations().getFirst();
    assertThat(violation.anomaly().flatMap(Anomaly::report)).isPresent();
    assertThat(search.judge(new Ending(result.history(), 0, 0, 0, 0)).why())
        .contains(violation.message());
  }

  @Test
  void aPassNamesTheAllowedAnomalies() {
    assertThat(
            run(load(
                    TRANSACTIONS,
                    "system.config.isolation=read-committed",
                    "checks=[read-committed]"))
                .result()
                .checks()
                .getLast()
                .why()
                .orElseThrow())
        .startsWith("Seen and allowed: ");
  }

  @Test
  void duplicateWritesAreUndecidedUnlessTheSearchApplies() {
    List<Operation> history = new ArrayList<>(run(load(TRANSACTIONS)).result().history());
    Operation probe = history.getLast();
    long later = probe.completed() + 1;
    history.add(
        new Operation(
            history.size(),
            probe.client(),
            probe.process(),
            probe.operation(),
            probe.outcome(),
            later,
            later,
            later));
    Ending ending = new Ending(history, 0, 0, 0, 0);
    Service txn = PROTOCOLS.service("txn");
    assertThat(
            ConsistencyCheckLookup.of(txn, ConsistencyModel.SERIALIZABLE).judge(ending).verdict())
        .isEqualTo(Verdict.UNDECIDED);
    assertThat(
            ConsistencyCheckLookup.of(txn, ConsistencyModel.LINEARIZABLE).judge(ending).verdict())
        .isNotEqualTo(Verdict.UNDECIDED);
  }

  @Test
  void stalenessIsTheTimeSinceTheMissedWriteWasAcknowledged() {
    CompletedRun run =
        run(
            load(
                LOST_WRITE,
                "checks=[{ staleness: { max: '< 2s' } }, { staleness: { p99: '< 1.9s' } }, { staleness: { share: '< 50%' } }]"));
    List<Operation> history = run.result().history();
    assertThat(run.result().measurements().details(Staleness.class).orElseThrow().ageNanos().max())
        .isEqualTo(history.get(1).invoked() - history.get(0).completed());
    assertThat(run.result().violations())
        .map(Violation::check)
        .containsExactly("staleness.p99", "staleness.share");
  }

  @Test
  void stalenessOmitsTheWarmUpFinalReadsAndLinearizableSystems() {
    assertThat(
            run(load(LOST_WRITE, "measure.from=4.5s"))
                .result()
                .measurements()
                .details(Staleness.class))
        .isEmpty();
    assertThat(
            run(load(GOSSIP, "system.config.kind=replicated"))
                .result()
                .measurements()
                .details(Staleness.class))
        .isEmpty();
  }

  @Test
  void unsupportedChecksAreRejected() {
    assertThatThrownBy(() -> load(GOSSIP, "checks=[serializable]"))
        .hasMessageContaining(
            "the service counters has no checker for serializable, only for linearizable");
    assertThatThrownBy(() -> load(TRANSACTIONS, "checks=[{ staleness: { max: '< 1s' } }]"))
        .hasMessageContaining("staleness needs");
    assertThatThrownBy(() ->
            load(
                "{ system: { protocol: coordination }, workload: { service: tree }, checks: [sequential] }"))
        .hasMessageEndingWith("only for linearizable, which implies it");
  }

  @Test
  void theChecksSurvivePrinting() {
    Scenario scenario =
        load(
            LOST_WRITE,
            "checks=[causal, { staleness: { share: '< 1%' } }]",
            "expect={ violation: causal }");
    assertThat(load(new ScenarioWriter(PROTOCOLS).printBriefly(scenario))).isEqualTo(scenario);
  }

  @Test
  void theGlossaryListsTheSettingsThatChangeAGuarantee() {
    assertThat(Glossary.guarantees(PROTOCOLS.guarded("primary-backup"), PROTOCOLS.service("kv")))
        .containsOnlyKeys("", "mode: asynchronous", "whenUnreachable: diverge")
        .containsEntry("", List.of(ConsistencyModel.LINEARIZABLE));
  }

  private static Scenario load(String text, String... settings) {
    return new ScenarioLoader(PROTOCOLS).parse(text, "consistency.yaml", List.of(settings));
  }

  private static long fingerprintWithContents(Scenario scenario) {
    return new Execution(scenario, PROTOCOLS, false)
        .run(RunRequest.withContents(), Progress.NONE)
        .result()
        .fingerprint();
  }

  private static CompletedRun run(Scenario scenario) {
    return new Execution(scenario, PROTOCOLS, false).run(Progress.NONE);
  }
}
