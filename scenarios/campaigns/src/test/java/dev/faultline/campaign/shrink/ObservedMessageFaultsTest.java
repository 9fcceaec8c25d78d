package dev.faultline.campaign.shrink;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.fault.FaultAction;
import dev.faultline.scenario.Scenario;
import dev.faultline.trace.EventKind;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ObservedMessageFaultsTest {
  private static final long LATENCY = Duration.ofMillis(11).toNanos();

  private static Scenario scenario(String noise, String faults) {
    return Failing.text(
        """
        duration: 2s
        system: { protocol: raft }
        network: { latency: 11ms, %s }
        faults: [%s]
        """
            .formatted(noise, faults));
  }

  private static RunTrace trace(Scenario scenario) {
    return RunTrace.of(Failing.run(scenario), Failing.anyRunner());
  }

  private static ObservedMessageFaults observed(Scenario scenario) {
    return new ObservedMessageFaults(Failing.run(scenario), trace(scenario));
  }

  @Test
  void theRecoveryPhaseIsLeftOut() {
    Scenario lossy =
        scenario("loss: 20%", "")
            .edited(draft -> {
              draft.workload = Failing.library("raft/flaw-r13-match-set-back").workload();
            });

    assertThat(trace(lossy).messages().getLast().time()).isGreaterThan(lossy.duration().toNanos());
    assertThat(observed(lossy).lowestLatency()).isEqualTo(LATENCY);
    assertThat(observed(lossy).faults(0, 0))
        .isNotEmpty()
        .allMatch(fault -> ScenarioEditor.time(fault).compareTo(lossy.duration()) < 0);
  }

  /** The node answers its whole queue at one instant, and only some of the answers are lost. */
  @ParameterizedTest
  @ValueSource(longs = {1, 2, 3, 4, 5})
  void aPausedNodeHandlesItsQueueInTheSameOrderAndTheSameAnswersArrive(long seed) {
    String pause = "{ at: 1s, for: 800ms, pause: { target: n2 } }";
    Scenario lossy = scenario("loss: 20%", pause).withSeed(seed);
    Scenario reliable = scenario("loss: 0%", pause).withSeed(seed);
    List<FaultAction> faults = new ArrayList<>(observed(lossy).faults(LATENCY, 0));
    faults.addAll(ScenarioEditor.actions(reliable));

    assertThat(untilTheAnswers(ScenarioEditor.withActions(reliable, faults)))
        .isEqualTo(untilTheAnswers(lossy));
  }

  /** Lists the events of each node, in the order in which it handled them. */
  private static List<String> untilTheAnswers(Scenario scenario) {
    return trace(scenario).events().stream()
        .filter(event -> event.kind() == EventKind.MESSAGE || event.kind() == EventKind.TIMER)
        .filter(event -> event.time() < Duration.ofMillis(1_812).toNanos())
        .sorted((one, other) -> one.node().compareTo(other.node()))
        .map(event -> event.node() + " " + event.type() + " " + event.content())
        .toList();
  }
}
