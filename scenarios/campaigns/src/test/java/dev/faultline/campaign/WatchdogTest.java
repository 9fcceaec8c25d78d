package dev.faultline.campaign;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.execution.SimulationFactory;
import dev.faultline.scenario.Protocols;
import dev.faultline.scenario.Scenario;
import dev.faultline.scenario.file.ScenarioLoader;
import dev.faultline.simulation.Options;
import dev.faultline.testkit.ProbeProtocol;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** No time passes here: each look is one of the watch's own, and the pulse is a script. */
class WatchdogTest {
  private static final Duration PATIENCE = Duration.ofSeconds(10);
  private static final long LOOKS = PATIENCE.dividedBy(Watchdog.POLL_INTERVAL);

  private final Scenario scenario =
      new ScenarioLoader(Protocols.of(List.of(new ProbeProtocol())))
          .parse("system: { protocol: probe, nodes: 1 }\n", "probe.yaml", List.of());
  private final Watchdog.ActiveRun glance =
      new Watchdog.ActiveRun(new Thread(() -> {}), scenario, Optional.empty());

  /** A thread that gets so much of a processor between two looks. */
  private static class Script implements ThreadInspector {
    private final Duration share;
    private final boolean waiting;
    private long worked;

    Script(Duration share, boolean waiting) {
      this.share = share;
      this.waiting = waiting;
    }

    @Override
    public long cpuNanos(Thread thread) {
      worked += share.toNanos();
      return worked;
    }

    @Override
    public boolean isBlocked(Thread thread) {
      return waiting;
    }
  }

  /** The number of the look that finds it; empty when so many do not. */
  private Optional<Long> found(ThreadInspector probe, long looks, Hang.Cause cause) {
    Watchdog watchdog = new Watchdog(probe, PATIENCE);
    for (long poll = 1; poll <= looks; poll++) {
      Optional<Hang> hang = watchdog.check(glance);
      if (hang.isPresent()) {
        assertThat(hang.get().cause()).isEqualTo(cause);
        return Optional.of(poll);
      }
    }
    return Optional.empty();
  }

  @Test
  void whoWorksForLongerNeverReturns() {
    assertThat(found(new Script(Watchdog.POLL_INTERVAL, false), 2 * LOOKS, Hang.Cause.WORKS))
        .hasValueSatisfying(poll -> assertThat(poll).isBetween(LOOKS, LOOKS + 30));
  }

  @Test
  void onABusyMachineTheSameWorkMayTakeTenTimesAsLong() {
    Script starved = new Script(Watchdog.POLL_INTERVAL.dividedBy(10), false);

    assertThat(found(starved, 9 * LOOKS, Hang.Cause.WORKS)).isEmpty();
    assertThat(found(starved, 11 * LOOKS, Hang.Cause.WORKS)).isPresent();
  }

  @Test
  void whoGetsNoProcessorAtAllIsNotToBlame() {
    assertThat(found(new Script(Duration.ZERO, false), 100 * LOOKS, Hang.Cause.WORKS)).isEmpty();
  }

  private static Script workingIn(String... classes) {
    return new Script(Watchdog.POLL_INTERVAL, false) {
      @Override
      public List<StackTraceElement> stack(Thread thread) {
        return Stream.of(classes).map(name -> new StackTraceElement(name, "run", null, 1)).toList();
      }
    };
  }

  @Test
  void builtInCodeMayWorkFarLongerThanTheTimeoutButNotForever() {
    Script loading =
        workingIn(
            "dev.faultline.protocols.cache.CacheServer",
            "dev.faultline.node.Machine",
            "com.example.StoreTest");
    long limit = Watchdog.BUILT_IN_TIMEOUT.dividedBy(Watchdog.POLL_INTERVAL);

    assertThat(found(loading, 2 * limit, Hang.Cause.WORKS))
        .hasValueSatisfying(poll -> assertThat(poll).isBetween(limit, limit + 30));
  }

  @ParameterizedTest
  @ValueSource(strings = {"com.example.Node", "dev.faultline.testkit.ProbeProtocol"})
  void aUsersLoopIsReportedWhileItCallsBuiltInCode(String handler) {
    Script looping = workingIn("dev.faultline.values.Hash", handler, "dev.faultline.node.Machine");

    assertThat(found(looping, 2 * LOOKS, Hang.Cause.WORKS)).isPresent();
  }

  @Test
  void theSetUpReportsProgressForEachServer() {
    Protocols protocols = Protocols.of(List.of(new ProbeProtocol()));
    Scenario four =
        new ScenarioLoader(protocols)
            .parse("system: { protocol: probe, nodes: 4 }\n", "probe.yaml", List.of());
    List<Boolean> isSetUp = new ArrayList<>();

    new SimulationFactory(
            four, protocols, (seen, simulation) -> isSetUp.add(simulation.isPresent()))
        .start(Options.DEFAULT);

    assertThat(isSetUp).endsWith(true).filteredOn(done -> !done).hasSizeGreaterThan(2 * 4);
  }

  @Test
  void whoSleepsOrWaitsThroughoutNeverReturns() {
    assertThat(found(new Script(Duration.ZERO, true), 2 * LOOKS, Hang.Cause.WAITS))
        .hasValueSatisfying(poll -> assertThat(poll).isBetween(LOOKS, LOOKS + 30));
  }
}
