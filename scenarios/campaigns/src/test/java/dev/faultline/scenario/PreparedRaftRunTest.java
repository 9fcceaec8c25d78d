package dev.faultline.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.check.Invariant;
import dev.faultline.check.Verdict;
import dev.faultline.scenario.file.ScenarioWriter;
import dev.faultline.simulation.RunResult;
import dev.faultline.testkit.scenario.Scenarios;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Preparing a run, where it takes a real protocol: inner logs, upgrades and recordings. */
class PreparedRaftRunTest {
  @ParameterizedTest
  @CsvSource({"two-phase-commit,PASS", "raft/snapshots-agree,UNDECIDED"})
  void aRuleOfAnInnerLogMayBeIdleUnlessItIsNamed(String check, Verdict verdict) {
    String text =
        """
        duration: 1s
        system: { protocol: two-phase-commit, nodes: 4, config: { coordinator: raft } }
        workload: { service: txn, clients: 1, rate: 20/s }
        checks: [%s]
        """
            .formatted(check);
    PreparedRun run = prepare(text);
    assertThat(Scenarios.run(run).verdict()).isEqualTo(verdict);
  }

  @Test
  void bothVersionsAreJudged() {
    String raft = "system: { protocol: raft, nodes: 3, ";
    String slow = "electionTimeout: 5s..10s, heartbeat: 100ms, snapshotEvery: 20";
    PreparedRun plain = prepare(raft + "config: {} }");
    PreparedRun slower = prepare(raft + "config: { " + slow + " } }");
    PreparedRun upgraded = prepare(raft + "upgrade: { " + slow + " } }");
    PreparedRun downgraded =
        prepare(
            raft
                + "config: { "
                + slow
                + " }, upgrade: { electionTimeout: 150ms..300ms, heartbeat: 50ms,"
                + " snapshotEvery: 0 } }");
    assertThat(rules(plain)).doesNotContain("raft/snapshots-agree");
    for (PreparedRun run : List.of(upgraded, downgraded)) {
      assertThat(rules(run)).containsExactlyInAnyOrderElementsOf(rules(slower));
      assertThat(run.deployment().recovery().bound())
          .isEqualTo(slower.deployment().recovery().bound())
          .isGreaterThan(plain.deployment().recovery().bound());
    }
  }

  @Test
  void noCauseEndsARunBeforeWhatIsExpectedOfIt() {
    String raft = "system: { protocol: raft, nodes: 3 }\n";
    String cause = "raft/one-vote-per-term";
    String expected = "expect: { violation: raft/election-safety }\n";
    assertThat(rules(prepare(raft))).contains(cause, "raft/election-safety");
    assertThat(rules(prepare(raft + expected)))
        .contains("raft/election-safety", "raft/commit-own-term")
        .doesNotContain(cause);
    assertThat(rules(prepare(raft + "expect: { violation: " + cause + " }\n")))
        .contains(cause)
        .doesNotContain("raft/executed-once");
    assertThat(rules(prepare(raft + "expect: violation\n"))).contains(cause);
    assertThat(rules(prepare(raft + expected + "checks: [raft, " + cause + "]\n"))).contains(cause);
  }

  @Test
  void aRecordingRunsAsItWasRecorded() {
    Scenario scenario =
        Scenarios.parse(
            """
            system: { protocol: raft, nodes: 3 }
            duration: 4s
            network: { latency: 1ms..9ms, loss: 2%, duplicate: 2% }
            workload: { rate: 50/s, clients: 3 }
            faults:
              - { random: 30/m, for: 100ms..400ms, crash: { target: leader } }
              - { on: { disk: before-sync, nth: 9 }, for: 300ms, pause: { target: follower } }
            """);
    RunResult result = Scenarios.run(scenario.withSeed(77));
    assertThat(result.actions()).as("faults that happened").hasSizeGreaterThan(1);

    String printed =
        new ScenarioWriter(Scenarios.PROTOCOLS)
            .print(scenario.recording(result, "1.2"), Optional.empty());
    Scenario recording = Scenarios.parse(printed);
    assertThat(recording.seed()).isEqualTo(77);
    assertThat(recording.recorded()).contains(new Recording("1.2", result.fingerprint()));

    RunResult replay = Scenarios.run(recording);
    assertThat(replay.fingerprint()).isEqualTo(result.fingerprint());
    assertThat(replay.history()).isEqualTo(result.history());
  }

  private static List<String> rules(PreparedRun run) {
    return run.invariants().stream().map(Invariant::name).toList();
  }

  private static PreparedRun prepare(String text) {
    return Scenarios.parse(text).prepare(Scenarios.PROTOCOLS);
  }
}
