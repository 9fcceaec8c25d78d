package dev.faultline.fault;

import static dev.faultline.fixtures.Faults.fault;
import static dev.faultline.fixtures.Faults.pause;
import static dev.faultline.fixtures.Testbed.MILLI;
import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.fixtures.Stage;
import dev.faultline.fixtures.Testbed;
import dev.faultline.trace.Fact;
import dev.faultline.values.NodeId;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Rolling restarts that wait. A server is down for 10 ms, and turns are at least 30 ms apart. */
class GatedRestartSchedulerTest {
  private static final Effect.RollingRestart TIMED =
      new Effect.RollingRestart(
          new Effect.Kill(new Target.All()), Duration.ofMillis(10), Duration.ofMillis(30), 1);
  private static final Effect GATED = new GatedRollingRestart(TIMED);

  private final Testbed bed = new Testbed();

  /** A restarted server is ready once it has reported any fact. */
  private static final class Probe implements ReadinessProbe {
    private final Set<NodeId> missing = new HashSet<>();

    @Override
    public void on(Fact fact, NodeId node) {
      missing.remove(node);
    }

    @Override
    public void restarting(List<NodeId> servers) {
      missing.addAll(servers);
    }

    @Override
    public boolean isReady() {
      return missing.isEmpty();
    }
  }

  @BeforeEach
  void supportGatedRestarts() {
    bed.faults().supportGatedRestarts(new Probe());
  }

  /** Returns the times, in nanoseconds, at which a restart that begins now says that it is over. */
  private List<Long> begin(long duration, Effect effect) {
    List<Long> over = new ArrayList<>();
    bed.faults()
        .begin(fault("r", 0, duration, effect), 0, () -> over.add(bed.world().engine().now()));
    return over;
  }

  private void rejoin(long time, String node) {
    bed.at(time).report(node, new Stage.Seen("in sync"));
  }

  @Test
  void aTurnWaitsForBothItsTimeAndTheProbe() {
    List<Long> over = begin(500, GATED);
    rejoin(20, "n1");
    rejoin(70, "n3");
    rejoin(100, "n2");

    assertThat(bed.injected())
        .containsExactly(
            "r.1 kill n1 0.000001..10.000001",
            "r.2 kill n2 30.000002..40.000002",
            "r.3 kill n3 100.000001..110.000001");
    assertThat(bed.faults().spans()).hasSize(3);
    assertThat(over).containsExactly(110 * MILLI + 1);
  }

  @ParameterizedTest
  @CsvSource({"20, cut short", "50, still waited"})
  void noTurnBeginsOnceTheTimeIsUpAndTheRestIsReported(long duration, String why) {
    bed.at(100);
    List<Long> over = begin(duration, GATED);
    rejoin(200, "n1");

    assertThat(bed.injected()).hasSize(1);
    assertThat(bed.faults().spans().getLast().skipped()).contains(why).endsWith("restart n2 n3");
    assertThat(over).containsExactly((100 + duration) * MILLI - 1);
  }

  @Test
  void aTimedRestartIsOverWhenItsLastTurnEnds() {
    List<Long> over = begin(500, TIMED);

    assertThat(bed.injected())
        .containsExactly("r.1 kill n1 0..10", "r.2 kill n2 30..40", "r.3 kill n3 60..70");
    assertThat(over).containsExactly(70 * MILLI);
  }

  @Test
  void bothFormsAreRecognizedAsRollingRestarts() {
    assertThat(List.of(TIMED, GATED))
        .extracting(RollingRestarts::stepOf)
        .containsOnly(TIMED.each());
    assertThat(RollingRestarts.stepOf(pause("n1"))).isEqualTo(pause("n1"));
  }
}
