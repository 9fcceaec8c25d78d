package dev.faultline.protocols.leaderless.metrics;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.figures.Metric;
import dev.faultline.figures.MetricUnit;
import dev.faultline.protocols.leaderless.QuorumFact.RingChanged;
import dev.faultline.protocols.leaderless.ring.RingState;
import dev.faultline.protocols.leaderless.ring.RingState.Phase;
import dev.faultline.values.NodeId;
import java.util.List;
import org.junit.jupiter.api.Test;

class RangeMovementDurationTrackerTest {
  private static final Metric TIME = new Metric("moveTime", "time", MetricUnit.NANOSECONDS);

  private final RangeMovementDurationTracker tracker = new RangeMovementDurationTracker(100);

  private void enter(Phase phase, long time) {
    tracker.on(
        new RingChanged(new RingState(time, phase, List.of(), List.of())), NodeId.of("n1"), time);
  }

  @Test
  void theLongestMovementIsTimedOverAllItsPhases() {
    enter(Phase.STREAMING, 10);
    enter(Phase.SWITCHING, 30);
    enter(Phase.STABLE, 40);
    enter(Phase.STREAMING, 60);
    enter(Phase.STABLE, 70);

    assertThat(tracker.longest(TIME, 200)).isEqualTo(TIME.exactly(30));
  }

  @Test
  void aMovementThatOutlastsTheLoadGivesALowerBound() {
    enter(Phase.STREAMING, 60);
    enter(Phase.STABLE, 150);

    assertThat(tracker.longest(TIME, 200))
        .isEqualTo(
            TIME.atLeast(
                40, "a range movement had not finished when the load ended; raise duration"));
  }

  @Test
  void aMovementInTheRecoveryPhaseIsNotTimed() {
    enter(Phase.STREAMING, 100);
    enter(Phase.STABLE, 150);

    assertThat(tracker.hasMoved()).isFalse();
    assertThat(tracker.longest(TIME, 200))
        .isEqualTo(TIME.unmeasured("no server joined or left during the load"));
  }
}
