package dev.faultline.campaign.shrink;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.check.Sighting;
import dev.faultline.check.Violation;
import dev.faultline.execution.Progress;
import dev.faultline.execution.SimulationStartListener;
import dev.faultline.scenario.Scenario;
import dev.faultline.simulation.Options;
import dev.faultline.testkit.scenario.Scenarios;
import dev.faultline.trace.Crashed;
import dev.faultline.values.NodeId;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

class FailureWitnessBuilderTest {
  /**
   * An entry of term 5 is committed; n4 leads in term 9, and in term 10 n1, who lacks the entry.
   */
  private static final String LOST_ENTRY =
      """
      seed: 43
      duration: 1s
      system: { protocol: raft, nodes: 5, config: { electionTimeout: 15ms..30ms, heartbeat: 5ms }, flaw: R06 }
      network: { latency: { lognormal: { median: 3.2ms, p99: 64ms } }, loss: 2.5%, duplicate: 0.46%, fifo: true }
      checks: [raft/leader-completeness]
      """;

  @Test
  @DisplayName("of what a run without the flaw reaches in another order, not all is asked for")
  void keepsTheOrder() {
    List<String> reached = List.of("b", "a", "x", "c", "b");

    assertThat(FailureWitnessBuilder.inOrder(List.of("a", "b", "c"), reached))
        .containsExactly("a", "b");
    assertThat(FailureWitnessBuilder.inOrder(List.of("a", "y", "c"), reached))
        .containsExactly("a", "c");
    assertThat(FailureWitnessBuilder.inOrder(List.of("c", "c"), reached)).containsExactly("c");
  }

  @Test
  @DisplayName("who comes to lead between the facts that contradict each other is not asked for")
  void theLastFactsMayBeDueToTheBug() {
    Scenario scenario = Failing.text(LOST_ENTRY);
    ShrinkCandidateRunner runner =
        new ShrinkCandidateRunner(
            Failing.PROTOCOLS,
            new FailureToPreserve("raft/leader-completeness", "", Optional.empty(), false),
            candidate -> true,
            candidate -> true,
            Failing.EFFORT,
            Progress.NONE,
            SimulationStartListener.NONE,
            () -> false,
            CpuTimeClock::ofThread);
    ScenarioWithResult sample =
        new ScenarioWithResult(scenario, runner.run(scenario, Options.DEFAULT));

    assertThat(new FailureWitnessBuilder(sample, runner).words())
        .containsExactly(
            "n4 became leader of term 2",
            "n1 became leader of term 4",
            "n5 became leader of term 5",
            "n5 committed entry 3 of term 5 in term 5",
            "n1 became leader of term 10");
  }

  @Test
  void withoutConflictingFactsTheElectionsLeadToTheMessageOfTheCheck() {
    ScenarioWithResult sample =
        Failing.run(
            Scenarios.parse(
                "{ duration: 1s, recovery: false, system: { protocol: raft, nodes: 1 },"
                    + " checks: [{ facts: { BecameLeader: '>= 2' } }] }"));

    assertThat(new FailureWitnessBuilder(sample, Failing.runner(sample, any -> true)).words())
        .containsExactly("n1 became leader of term 1", sample.violation().claim());
  }

  @Test
  void noSingleFactIsForbiddenByACheckOfTheQuiescentState() {
    Sighting crash = new Sighting(new Crashed(), NodeId.of("n2"), 0, 0);
    Violation violation =
        new Violation("toy/rule", "stale", 0, 0, List.of(crash), Optional.empty());

    assertThat(FailureWitnessBuilder.last(violation)).isEqualTo("n2 " + crash.fact().describe());
    assertThat(FailureWitnessBuilder.last(violation.foundInRecovery())).isEqualTo("stale");
  }
}
