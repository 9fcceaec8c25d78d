package dev.faultline.diagnostics;

import static dev.faultline.testkit.scenario.Scenarios.PROTOCOLS;
import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.comparison.ComparedScenarios;
import dev.faultline.diagnostic.Diagnostic;
import dev.faultline.execution.Execution;
import dev.faultline.execution.ScenarioDiagnostics;
import dev.faultline.scenario.Scenario;
import dev.faultline.scenario.file.ScenarioLoader;
import dev.faultline.testkit.scenario.Scenarios;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Common diagnostics appear under their ids, and one more override removes each. */
@Tag("system")
class CommonDiagnosticIdsTest {
  enum Base {
    RAFT("protocol: raft, nodes: 1"),
    QUORUM("protocol: quorum-store, nodes: 3"),
    MQTT("protocol: mqtt");

    private final String yaml;

    Base(String system) {
      yaml =
          "{ duration: 2s, system: { %s }, workload: { clients: 1, rate: 20/s }, recovery: false }"
              .formatted(system);
    }
  }

  @ParameterizedTest(name = "{0}: {2}")
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          checks/guarantees           | QUORUM   | checks=[linearizable] | system.protocol=raft
          checks/no-effect            | RAFT     | history=summary checks=[linearizable] | skipChecks=[linearizable] checks=[raft]
          checks/uncovered-problem    | RAFT     | faults=[{ at: 1s, crash: { target: n1 } }] workload.timeout=50ms | checks=[{ availability: { atLeast: 10% } }]
          checks/worst-case           | RAFT     | checks=[{ availability: { atLeast: 10% } }] faults=[{ at: 1s, for: 800ms, pause: { target: n1 } }] workload.timeout=300ms | faults[0].for=50ms
          faults/failed-command       | RAFT     | system.spares=1 faults=[{ at: 1s, add: { target: n1 } }] | faults[0].add.target=n2
          faults/no-leader            | QUORUM   | faults=[{ at: 1s, crash: { target: leader } }] | system.protocol=raft
          faults/restart-timing       | RAFT     | faults=[{ at: 1s, for: 500ms, stop: { target: n1, grace: 501ms } }] | faults[0].stop.grace=500ms
          load/coarse-arrivals        | RAFT     | workload={ clients: 1, arrivals: { times: [0s, 0s, 0s, 0s, 0s, 1s, 1s, 1s, 1s, 1s] } } | workload.arrivals.times[9]=1001ms
          load/long-start-up          | RAFT     | system.nodes=3 duration=500ms workload.rate=100/s | duration=2s
          load/no-effect              | RAFT     | workload={ clients: 1, arrivals: { times: [1s, 2s] } } | duration=2001ms
          network/implausible-latency | RAFT     | network={ regions: { eu: [n1], us: [c1] }, matrix: { eu: { us: 900us } } } | network.matrix.eu.us=1ms
          network/no-effect           | RAFT     | network={ tcp: true, fifo: true } | network.tcp=false
          network/no-effect           | RAFT     | network.links=[{ from: n1, latency: 2ms }, { from: n1, to: c1, loss: 1% }] | network.links[1].from=[n1, c1]
          network/no-effect           | RAFT     | network.delays=[{ messages: [AppendEntries, RequestVote], by: 1ms }] | system.nodes=3
          network/too-slow            | RAFT     | system.nodes=3 network.latency=150ms | network.latency=140ms
          settings/no-effect          | RAFT     | system.upgrade={ heartbeat: 20ms } | faults=[{ at: 1s, for: 100ms, upgrade: { target: n1 } }]
          settings/unsuitable         | MQTT     | network.loss=1% | network.tcp=true
          settings/unsuitable-default | MQTT     | network.loss=1% | system.config.cleanSession=false
          settings/unsuitable-default | MQTT     | network.loss=1% | network.tcp=true
          """)
  void aRunReportsItUntilItsCauseIsRemoved(String id, Base base, String cause, String remedy) {
    assertThat(ofRun(base, cause)).map(Diagnostic::id).contains(id);
    assertThat(ofRun(base, cause + " " + remedy)).map(Diagnostic::id).doesNotContain(id);
  }

  /** The bound ends the run before the first election. */
  @Test
  void aRunThatEndsEarlyDoesNotCallADelayIdle() {
    String cutShort =
        "system.nodes=3 network.delays=[{ messages: [AppendEntries], by: 1ms }] bounds.events=5";

    assertThat(ofRun(Base.RAFT, cutShort)).map(Diagnostic::id).doesNotContain("network/no-effect");
  }

  @Test
  void aComparisonReportsWhatAnotherProtocolDrops() {
    String id = "settings/replaced";

    assertThat(ofSwitchToPaxos("system.flaw=R01")).map(Diagnostic::id).contains(id);
    assertThat(ofSwitchToPaxos("system.flaw=null")).map(Diagnostic::id).doesNotContain(id);
  }

  @ParameterizedTest
  @CsvSource({
    "two-phase-commit/flaw-t05-voted-early, faults/beyond-budget",
    "raft/flaw-r14-stuck-commit, load/clients-behind",
    "raft/session-expiry, load/clients-behind",
    "saga/flaw-t10-late-step, workflow/timed-out-step",
    "sharded-store/flaw-h03-empty-new-owner, sharded-store/move-cost"
  })
  void oneThatSaysNothingAboutTheResultIsReportedOnlyAsAnError(String name, String id) {
    assertThat(ofLibrary(name, /* keepGoing= */ false)).doesNotContain(id);
    assertThat(ofLibrary(name, /* keepGoing= */ false, "diagnostics.error=[" + id + "]"))
        .contains(id);
  }

  @Test
  void aRunThatKeepsGoingHasTheWarningsAboutItsFigures() {
    assertThat(ofLibrary("raft/flaw-r14-stuck-commit", /* keepGoing= */ true))
        .contains("load/clients-behind");
  }

  @Test
  void blockedClientsAreNamedForANotableShareOfTheLosses() {
    assertThat(ofLibrary("raft/lost-unsynced-writes", /* keepGoing= */ false, "duration=10s"))
        .contains("load/clients-behind");
  }

  @Test
  void theBudgetExplainsAMissedGateWithoutClaimingWhenARandomFaultBegins() {
    String faults = "faults=[{ random: 10/s, from: 1s, for: 1s, crash: { target: n1 } }]";

    assertThat(ofRun(Base.RAFT, faults + " checks=[{ availability: { atLeast: 100% } }]"))
        .map(Diagnostic::text)
        .contains("the faults can stop 1 of 1 nodes from 1 s on; raft may not tolerate that");
  }

  private static List<String> ofLibrary(String name, boolean keepGoing, String... overrides) {
    Scenario scenario =
        new ScenarioLoader(PROTOCOLS).load(Scenarios.file(name), List.of(overrides));
    return new Execution(scenario, PROTOCOLS, keepGoing)
        .completed(Scenarios.run(scenario)).diagnostics().all().stream()
            .map(Diagnostic::id)
            .toList();
  }

  private static List<Diagnostic> ofRun(Base base, String overrides) {
    List<Diagnostic> ofInput = new ArrayList<>();
    Scenario scenario =
        new ScenarioLoader(PROTOCOLS)
            .reportingTo(ofInput::add)
            .parse(base.yaml, "test", ComparedScenarios.settingsOf(overrides));
    return new Execution(scenario, PROTOCOLS, /* keepGoing= */ false)
        .withDiagnostics(ScenarioDiagnostics.of(scenario, PROTOCOLS, ofInput))
        .completed(Scenarios.run(scenario))
        .diagnostics()
        .all();
  }

  private static List<Diagnostic> ofSwitchToPaxos(String override) {
    return new ComparedScenarios(Scenarios::file, PROTOCOLS)
        .load(
            List.of("raft/calm"),
            List.of(override),
            List.of("system.protocol=multi-paxos"),
            Optional.empty())
        .lastEntry()
        .getValue()
        .diagnostics();
  }
}
