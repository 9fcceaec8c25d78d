package dev.faultline.campaign;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.scenario.Protocols;
import dev.faultline.scenario.Scenario;
import dev.faultline.scenario.ScenarioLoader;
import dev.faultline.testkit.ProbeProtocol;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** No time passes here: each look is one of the watch's own, and the pulse is a script. */
class WatchTest {
  private static final Duration PATIENCE = Duration.ofSeconds(10);
  private static final long LOOKS = PATIENCE.dividedBy(Watch.LOOK);

  private final Scenario scenario =
      new ScenarioLoader(Protocols.of(List.of(new ProbeProtocol())))
          .parse("system: { protocol: probe, nodes: 1 }\n", "probe.yaml", List.of());
  private final Watch.Glance glance =
      new Watch.Glance(new Thread(() -> {}), scenario, Optional.empty());

  /** A thread that gets so much of a processor between two looks. */
  private static final class Script implements Pulse {
    private final Duration share;
    private final boolean waiting;
    private long worked;

    Script(Duration share, boolean waiting) {
      this.share = share;
      this.waiting = waiting;
    }

    @Override
    public long workedNanos(Thread thread) {
      worked += share.toNanos();
      return worked;
    }

    @Override
    public boolean waits(Thread thread) {
      return waiting;
    }
  }

  /** The number of the look that finds it; empty when so many do not. */
  private Optional<Long> found(Pulse pulse, long looks, Hang.Cause cause) {
    Watch watch = new Watch(pulse, PATIENCE);
    for (long look = 1; look <= looks; look++) {
      Optional<Hang> hang = watch.look(glance);
      if (hang.isPresent()) {
        assertThat(hang.get().cause()).isEqualTo(cause);
        return Optional.of(look);
      }
    }
    return Optional.empty();
  }

  @Test
  void whoWorksForLongerNeverReturns() {
    assertThat(found(new Script(Watch.LOOK, false), 2 * LOOKS, Hang.Cause.WORKS))
        .hasValueSatisfying(look -> assertThat(look).isBetween(LOOKS, LOOKS + 30));
  }

  @Test
  void onABusyMachineTheSameWorkMayTakeTenTimesAsLong() {
    Script starved = new Script(Watch.LOOK.dividedBy(10), false);

    assertThat(found(starved, 9 * LOOKS, Hang.Cause.WORKS)).isEmpty();
    assertThat(found(starved, 11 * LOOKS, Hang.Cause.WORKS)).isPresent();
  }

  @Test
  void whoGetsNoProcessorAtAllIsNotToBlame() {
    assertThat(found(new Script(Duration.ZERO, false), 100 * LOOKS, Hang.Cause.WORKS)).isEmpty();
  }

  @Test
  void whoSleepsOrWaitsThroughoutNeverReturns() {
    assertThat(found(new Script(Duration.ZERO, true), 2 * LOOKS, Hang.Cause.WAITS))
        .hasValueSatisfying(look -> assertThat(look).isBetween(LOOKS, LOOKS + 30));
  }
}
