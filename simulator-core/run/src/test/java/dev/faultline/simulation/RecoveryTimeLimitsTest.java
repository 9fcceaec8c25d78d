package dev.faultline.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.clock.ClockSettings;
import dev.faultline.fixtures.Runs;
import dev.faultline.fixtures.Stage;
import dev.faultline.network.LinkSettings;
import dev.faultline.random.Distribution;
import dev.faultline.values.Drift;
import dev.faultline.values.Share;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Two clients with a timeout of 1 s have begun ten operations. */
class RecoveryTimeLimitsTest {
  private static final long MILLI = 1_000_000;
  private static final Recovery RECOVERY =
      new Recovery(millis(1), Duration.ofMillis(700), 2)
          .withCatchUp(Duration.ofMillis(2))
          .withTurn(Duration.ofMillis(30))
          .restingWithin(Duration.ofMillis(500))
          .provenBy(Recovery.Proof.GOODPUT_AFTER_BACKLOG);

  private final Stage stage = new Stage();
  private final Runs runs = new Runs().workload(Runs.kv(2, Optional.empty())).replayed();

  @ParameterizedTest
  @CsvSource({"0, 1", "500000000, 2"})
  void theDeclaredTimesAreMeasuredOnTheSlowestClock(long drift, long factor) {
    RecoveryTimeLimits limits =
        new RecoveryTimeLimits(
            stage.play(runs.clock(new ClockSettings(new Drift(drift), Duration.ZERO))));

    assertThat(limits.forProbes(RECOVERY, 10))
        .isEqualTo((factor * (700 + 10 * 2 + 2 * 30) + 1000) * MILLI);
    assertThat(limits.forGoodput(RECOVERY)).isEqualTo((factor * 700 + 1000) * MILLI);
    assertThat(limits.forGoodput(RECOVERY.provenBy(Recovery.Proof.GOODPUT))).isEqualTo(700 * MILLI);
    assertThat(limits.forQuiescence(RECOVERY, 10)).isEqualTo(factor * (500 + 10 * 2) * MILLI);
  }

  /** Three messages arrive on an ordered link in 300 ms, and then take 10 ms each. */
  @Test
  void messagesInFlightAndThreeTimesTheirWorkAddToThem() {
    Simulation simulation =
        stage.play(
            runs.serviceTime(millis(10))
                .link(
                    new LinkSettings(
                        millis(400),
                        Share.NONE,
                        Share.NONE,
                        Share.NONE,
                        Optional.empty(),
                        true,
                        Optional.empty())));
    stage.say("n2", "n1", "measures the service time");
    simulation.runFor(Duration.ofMillis(500));
    List.of("a", "b", "c").forEach(text -> stage.say("n2", "n1", text));
    simulation.runFor(Duration.ofMillis(100));
    RecoveryTimeLimits limits = new RecoveryTimeLimits(simulation);

    assertThat(limits.backlog()).isEqualTo(30 * MILLI);
    assertThat(limits.forProbes(RECOVERY, 10) / MILLI).isEqualTo(1780 + 2 * 300 + 3 * 30);
    assertThat(limits.forGoodput(RECOVERY) / MILLI).isEqualTo(1700 + 300);
    assertThat(limits.forQuiescence(RECOVERY, 10) / MILLI).isEqualTo(520 + 300 + 3 * 30);
  }

  @Test
  void aLimitBeyondVirtualTimeIsACentury() {
    Recovery endless = RECOVERY.restingWithin(Duration.ofDays(365_000));

    assertThat(new RecoveryTimeLimits(stage.play(runs)).forQuiescence(endless, 0))
        .isEqualTo(Duration.ofDays(36_500).toNanos());
  }

  private record Impatient(Stage delegate, Duration timeout)
      implements ForwardingDeployment<Stage.Message> {
    @Override
    public List<Timeout> timeouts() {
      return List.of(new Timeout("timeout", timeout, Timeout.Waiting.SERVERS, 1, ""));
    }
  }

  /** The declared round trip of 10 ms and two syncs of 0.1 ms take 10.2 ms. */
  @ParameterizedTest
  @CsvSource({"10200, 1", "10201, 5"})
  void aTimeoutThatIsTooShortForTheDeclaredNetworkKeepsTheFasterOne(
      long timeoutMicros, long latency) {
    Distribution sync = new Distribution.Constant(Duration.ofNanos(100_000));
    Simulation simulation =
        new Simulation(
            new Impatient(stage, Duration.ofNanos(1000 * timeoutMicros)),
            runs.settings(),
            Options.DEFAULT);

    assertThat(
            RecoveryPhaseLatencies.of(
                simulation, new Recovery(millis(5), Duration.ofSeconds(1), 2).withSync(sync)))
        .isEqualTo(new RecoveryPhaseLatencies(millis(latency), sync));
  }

  private static Distribution millis(long time) {
    return new Distribution.Constant(Duration.ofMillis(time));
  }
}
