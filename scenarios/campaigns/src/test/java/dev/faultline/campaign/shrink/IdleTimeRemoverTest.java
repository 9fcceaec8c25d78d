package dev.faultline.campaign.shrink;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.fault.Effect;
import dev.faultline.fault.FaultAction;
import dev.faultline.scenario.Scenario;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

class IdleTimeRemoverTest {
  private static final Duration OPERATION = Duration.ofMillis(5_200);

  private static List<Scenario> candidates(String fault) {
    ScenarioWithResult sample =
        Failing.run(
            Failing.text(
                """
                duration: 5.3s
                system: { protocol: raft, config: { heartbeat: 37ms } }
                operations: [{ at: 5.2s, client: c1, get: { key: k1 } }]
                faults: [%s]
                """
                    .formatted(fault)));
    return IdleTimeRemover.neighbours(sample, Failing.anyRunner());
  }

  private static Duration removed(Scenario candidate) {
    return OPERATION.minus(candidate.operations().getFirst().at());
  }

  private static FaultAction fault(Scenario candidate) {
    return ScenarioEditor.actions(candidate).getFirst();
  }

  @Test
  void aFaultThatSpansTheIntervalEndsAsLongBeforeTheNextOperationAsItDid() {
    Scenario shortest = candidates("{ at: 100ms, for: 5s, crash: { target: n1 } }").getFirst();

    assertThat(removed(shortest)).isGreaterThan(Duration.ofSeconds(4));
    assertThat(fault(shortest).duration()).contains(Duration.ofSeconds(5).minus(removed(shortest)));
    assertThat(shortest.duration()).isEqualTo(Duration.ofMillis(5_300).minus(removed(shortest)));
  }

  @Test
  void aDelayThatSpansTheIntervalIsShortened() {
    Scenario shortest =
        candidates("{ at: 0s, delay: { message: RequestVote, count: 1, by: 4.8s } }").getFirst();

    assertThat(removed(shortest)).isGreaterThan(Duration.ofSeconds(4));
    assertThat(((Effect.MessageFault) fault(shortest).effect()).fate())
        .isInstanceOfSatisfying(
            Effect.Fate.Delay.class,
            delay -> assertThat(delay.by()).isLessThan(Duration.ofSeconds(1)));
  }

  @Test
  void someIntervalsAreWholePeriodsOfATimer() {
    assertThat(candidates(""))
        .map(candidate -> removed(candidate).toNanos())
        .anyMatch(nanos -> nanos > 4e9 && nanos % Duration.ofMillis(37).toNanos() == 0);
  }
}
