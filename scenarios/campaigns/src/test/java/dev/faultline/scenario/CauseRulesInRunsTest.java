package dev.faultline.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.check.Verdict;
import dev.faultline.check.Violation;
import dev.faultline.scenario.file.ScenarioLoader;
import dev.faultline.simulation.RunResult;
import dev.faultline.simulation.Simulation;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Rules that see causes get what they need from whole runs, and change none that they pass. */
class CauseRulesInRunsTest {
  private static final Protocols PROTOCOLS = Protocols.installed();

  private static RunResult run(String system, String more) {
    String text =
        "duration: 1s\nsystem: { " + system + " }\nworkload: { clients: 3, rate: 20/s }\n" + more;
    Scenario scenario = new ScenarioLoader(PROTOCOLS).parse(text, "test.yaml", List.of());
    PreparedRun run = scenario.prepare(PROTOCOLS);
    return new Simulation(run.deployment(), run.settings(), run.options()).run();
  }

  @Test
  void aVoteBeforeTheSyncIsFoundWithoutAFault() {
    String flawed = "protocol: two-phase-commit, flaw: T05";
    assertThat(run(flawed, "").violations())
        .map(Violation::check)
        .containsOnly("two-phase-commit/durable-first");
  }

  @Test
  void aServerThatForgetsItsLeasesIsFound() {
    String restart = "faults: [{ every: 100ms, for: 1ms, crash: { target: n1 } }]";
    String system = "protocol: redlock, nodes: 1, flaw: L21";
    Scenario scenario =
        new ScenarioLoader(PROTOCOLS)
            .parse(
                "duration: 1s\nsystem: { "
                    + system
                    + " }\nworkload: { clients: 3, keys: { count: 1 }, work: 300ms }\n"
                    + restart,
                "test.yaml",
                List.of());
    PreparedRun run = scenario.prepare(PROTOCOLS);
    assertThat(new Simulation(run.deployment(), run.settings(), run.options()).run().violations())
        .map(Violation::check)
        .containsOnly("redlock/leases-kept");
  }

  @Test
  void eachFamilyHasItsAcknowledgementsJudged() {
    for (String protocol :
        List.of(
            "saga",
            "saga-by-events",
            "try-confirm-cancel",
            "two-phase-commit",
            "three-phase-commit",
            "primary-backup",
            "file-lock",
            "redlock",
            "lock")) {
      assertThat(run("protocol: " + protocol, "").checks())
          .as(protocol)
          .anyMatch(check ->
              check.name().equals(protocol + "/durable-first") && check.verdict() == Verdict.PASS);
    }
  }

  @Test
  void watchingChangesNoFingerprint() {
    assertThat(run("protocol: saga", "").fingerprint())
        .isEqualTo(
            run("protocol: saga", "checks: [saga/all-end, saga/conserved, saga/nothing-held]")
                .fingerprint());
  }
}
