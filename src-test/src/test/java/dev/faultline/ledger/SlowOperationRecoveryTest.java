package dev.faultline.ledger;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import dev.faultline.metrics.FaultImpact;
import dev.faultline.metrics.TimeSinceFault;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The time to recover where operations take long, so that many are always in progress. */
@Tag("system")
class SlowOperationRecoveryTest {
  /** Each request takes 4 s from the slowdown on, and none waits for a worker. */
  private static final String SLOWED =
      """
      duration: 30s
      system: { protocol: balancer, nodes: { servers: 2, balancers: 0 }, config: { workers: 500 } }
      workload: { clients: 2, rate: 50/s, work: 400ms, timeout: 20s }
      faults: [{ at: %s, slow: { target: servers, factor: 10x } }%s]
      """;

  @Test
  void aLateSlowdownIsNoGrowingBacklog() {
    assertThat(recoveries(SLOWED.formatted("20s", ""))).containsExactly(TimeSinceFault.NO_DIP);
  }

  /** The last requests that a pause holds up end 4 s after it. */
  @ParameterizedTest
  @CsvSource({
    "'at: 15s, for: 1500ms', MEASURED, 5.5",
    "'at: 15s, for: 3s', MEASURED, 7",
    "'at: 27500ms', NEVER, 2.5"
  })
  void theBacklogOfAPauseIsNotChargedToAnEarlierSlowdown(
      String when, TimeSinceFault.Kind kind, double seconds) {
    List<TimeSinceFault> times =
        recoveries(SLOWED.formatted("5s", ", { " + when + ", pause: { target: servers } }"));

    assertThat(times.getFirst()).isEqualTo(TimeSinceFault.NO_DIP);
    assertThat(times.getLast().kind()).isEqualTo(kind);
    assertThat(times.getLast().nanos() / 1e9).isCloseTo(seconds, within(0.1));
  }

  @Test
  void twoPausesDoNotMakeASlowdownAGrowingBacklog() {
    String pauses =
        ", { at: 15s, for: 1500ms, pause: { target: servers } }, { at: 30s, for: 2s, pause: { target: servers } }";
    Run run = Run.of(SLOWED.formatted("5s", pauses), "duration=40s", "workload.rate=100/s");

    assertThat(run.completed().result().impacts().getFirst().recover())
        .isEqualTo(TimeSinceFault.NO_DIP);
  }

  /** The orders in flight end just after the restart, and the first new one 670 ms after it. */
  @Test
  void aFewSuccessesBetweenTwoOutagesAreNoRecovery() {
    String saga =
        """
        duration: 20s
        system:
          protocol: saga
          nodes: 4
          config:
            services: [stock, bank, ship]
            initialBalance: 100000
            timeout: 2s
            steps:
              - { do: reserve, undo: release, at: stock, take: 1 seat, duration: 600ms }
              - { do: charge, undo: refund, at: bank, take: 5 money, of: customer, duration: 20ms }
              - { do: send, at: ship, refuses: 20%, duration: 50ms, pivot: true }
        workload: { service: orders, clients: 10, rate: 50/s, arrivals: constant, open: unlimited, timeout: 10s, keys: { count: 1000 } }
        faults: [{ at: 5s, for: 4s, crash: { target: orchestrator } }]
        """;

    assertThat(recoveries(saga).getFirst().nanos() / 1e9).isCloseTo(4.67, within(0.05));
  }

  private static List<TimeSinceFault> recoveries(String yaml) {
    return Run.of(yaml).completed().result().impacts().stream().map(FaultImpact::recover).toList();
  }
}
