package dev.faultline.scenario;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import dev.faultline.check.CheckResult;
import dev.faultline.check.Verdict;
import dev.faultline.check.Violation;
import dev.faultline.scenario.file.ScenarioLoader;
import dev.faultline.simulation.RunResult;
import dev.faultline.simulation.Simulation;
import dev.faultline.testkit.LockingTestProtocol;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** A rule about what is left when nothing is under way, asked for by scenarios. */
class AtRestTest {
  private static final String LOST =
      """
      duration: 1s
      seed: 3
      workload: { service: register, clients: 1, rate: 10/s, mix: { write: 100% } }
      faults: [{ at: 500ms, drop: { message: Free } }]
      """;

  private static final String FOR_GOOD = "system: { protocol: locks }\n";
  private static final String LEASED = "system: { protocol: locks, config: { lease: 500ms } }\n";

  @Test
  void aLockThatIsNeverFreedIsFoundAtRest() {
    RunResult result = run(LOST + FOR_GOOD);

    assertThat(result.violations())
        .extracting(Violation::check, Violation::message, Violation::needsRecovery)
        .containsExactly(tuple("locks/nothing-held", "n1 still holds locks: 1", true));
  }

  @Test
  void aLockThatIsFreedInTimeIsNot() {
    assertThat(run(LOST + LEASED).verdict()).isEqualTo(Verdict.PASS);
  }

  @Test
  void withoutARecoveryOnlyWhoNamesTheRuleMissesIt() {
    String noRecovery = LOST + LEASED + "recovery: false\n";
    RunResult result = run(noRecovery + "checks: [linearizable, locks/nothing-held]\n");

    assertThat(run(noRecovery).checks())
        .extracting(CheckResult::name)
        .doesNotContain("locks/nothing-held");

    assertThat(result.verdict()).isEqualTo(Verdict.UNDECIDED);
    assertThat(result.checks())
        .contains(
            new CheckResult(
                "locks/nothing-held",
                Verdict.UNDECIDED,
                0,
                Optional.of("the run has no recovery phase, or ended before quiescence")));
  }

  private static RunResult run(String text) {
    Protocols protocols = Protocols.of(List.of(new LockingTestProtocol()));
    PreparedRun run =
        new ScenarioLoader(protocols).parse(text, "locks.yaml", List.of()).prepare(protocols);
    return new Simulation(run.deployment(), run.settings(), run.options()).run();
  }
}
