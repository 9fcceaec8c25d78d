package dev.faultline.maelstrom.system;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.faultline.execution.Execution;
import dev.faultline.execution.FirstDifference;
import dev.faultline.execution.FirstRun;
import dev.faultline.execution.Progress;
import dev.faultline.maelstrom.message.Json;
import dev.faultline.maelstrom.testing.FakeCluster;
import dev.faultline.maelstrom.testing.FakeNode;
import java.util.concurrent.CancellationException;
import org.junit.jupiter.api.Test;

/** A process that is left open keeps its memory, and keeps its run's thread on one processor. */
class ProcessReleaseTest {
  private final FakeCluster cluster =
      new FakeCluster(
          node -> node.answer("echo", in -> Json.body("echo_ok").set("echo", in.get("echo"))));

  private final Execution execution =
      new Execution(
          cluster.load(
              """
              workload: { service: echo }
              faults: [{ at: 8s, for: 1s, pause: { target: n1 } }]
              """),
          cluster.protocols(),
          /* keepGoing= */ false);

  @Test
  void aRunThatIsNoLongerNeededClosesItsProcesses() {
    execution.runUntil(() -> !cluster.launched().isEmpty(), entry -> {}, Progress.NONE);

    assertThat(cluster.launched()).isNotEmpty().allMatch(FakeNode::isClosed);
  }

  @Test
  void anInterruptedRunLeavesNoProcessOfItselfOrOfItsBaseline() {
    Progress interrupted =
        share -> {
          if (share > 0.9) {
            throw new CancellationException();
          }
        };

    assertThatThrownBy(() -> FirstRun.unrecorded(execution.ofBuiltInCode(), interrupted))
        .isInstanceOf(CancellationException.class);

    assertThat(cluster.launched()).isNotEmpty().allMatch(FakeNode::isClosed);
  }

  @Test
  void theSearchForAFirstDifferenceClosesTheProcessesOfBothRuns() {
    FirstDifference.between(
        execution.scenario(), execution.scenario(), /* keepGoing= */ false, cluster.protocols());

    assertThat(cluster.launched()).hasSize(6).allMatch(FakeNode::isClosed);
  }
}
