package dev.faultline.campaign.shrink;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.execution.Progress;
import dev.faultline.execution.SimulationStartListener;
import dev.faultline.scenario.Scenario;
import dev.faultline.simulation.Options;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

class ViolationStepListerTest {
  /** The leader of term 1 is cut off, a second one takes a write, the first one answers a read. */
  private static final String STALE_READ =
      """
      seed: 277
      system: { protocol: raft, flaw: R24 }
      operations:
        - { at: 170ms, client: c2, put: { key: k2, value: v1 } }
        - { at: 400ms, client: c1, get: { key: k2 } }
      faults:
        - { at: 170ms, partition: { isolate: n2 } }
      """;

  @Test
  @DisplayName("a read that is answered in the calm after the faults takes steps of that calm")
  void stepsOfTheRecoveryCount() {
    List<Step> early = steps(STALE_READ + "duration: 420ms\nskipChecks: [raft]\n");
    List<Step> late = steps(STALE_READ + "duration: 401ms\nskipChecks: [raft]\n");

    assertThat(early.getLast().facts()).containsExactly("got k2 absent");
    assertThat(late.getLast()).isEqualTo(early.getLast());
    assertThat(late.getLast().time()).isGreaterThan(Duration.ofMillis(401).toNanos());
  }

  @Test
  @DisplayName("what happens after the wrong answer is no step")
  void nothingAfterTheViolationCounts() {
    List<Step> steps = steps(STALE_READ + "duration: 2s\nskipChecks: [raft]\n");

    assertThat(steps.getLast().facts()).containsExactly("got k2 absent");
  }

  @Test
  @DisplayName("each fault has its own words; one that does nothing is no step")
  void faults() {
    String faults =
        """
          - { at: 0s, drop: { message: TimeoutNow, count: 2 } }
          - { at: 200ms, for: 3ms, crash: { target: n3 } }
          - { at: 200ms, delay: { message: AppendEntries, by: 2ms, count: 1 } }
        """;
    List<Step> steps = steps(STALE_READ + faults + "duration: 2s\nskipChecks: [raft]\n");

    assertThat(steps.stream().filter(step -> step.who().equals("fault")).map(Step::what))
        .containsExactly(
            "isolate n2 (clients connected) for 1.83s",
            "crash n3 for 3ms",
            "delay AppendEntries all → all by 2ms");
  }

  @Test
  @DisplayName("what a server tells itself is a step where something came of it")
  void whatItTellsItself() {
    List<Step> steps =
        steps(
            """
            duration: 1s
            seed: 1
            system: { protocol: paxos, nodes: 1, flaw: P01 }
            operations:
              - { at: 0s, client: c1, propose: { key: k1, value: v1 } }
              - { at: 500ms, client: c2, propose: { key: k1, value: v2 } }
            faults: [{ at: 500ms, for: 3ms, crash: { target: n1 } }]
            checks: [paxos/promises-grow]
            """);

    assertThat(steps).extracting(Step::what).contains("Prepare to itself arrives", "starts again");
    assertThat(steps.getLast().facts()).hasSize(1).first().asString().startsWith("promised ballot");
  }

  private static List<Step> steps(String text) {
    Scenario scenario = Failing.text(text);
    ShrinkCandidateRunner runner =
        new ShrinkCandidateRunner(
            Failing.PROTOCOLS,
            new FailureToPreserve("linearizable", "", Optional.empty(), false),
            candidate -> true,
            candidate -> true,
            Failing.EFFORT,
            Progress.NONE,
            SimulationStartListener.NONE,
            () -> false,
            CpuTimeClock::ofThread);
    return ViolationStepLister.of(
            new ScenarioWithResult(scenario, runner.run(scenario, Options.DEFAULT)), runner)
        .steps();
  }
}
