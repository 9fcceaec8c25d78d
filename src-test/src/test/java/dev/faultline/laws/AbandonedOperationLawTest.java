package dev.faultline.laws;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.scenario.PreparedRun;
import dev.faultline.scenario.Scenario;
import dev.faultline.simulation.Simulation;
import dev.faultline.trace.TraceEntry;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Operations that have timed out cause no more traffic, however long the servers stay down. */
@Tag("system")
class AbandonedOperationLawTest {
  /**
   * Their transport or producer retransmits by its own specification, whoever waits for the result.
   */
  private static final Set<String> RETRANSMITTING = Set.of("coap", "link", "kafka", "stream");

  /**
   * Their session finishes its one open command, as well as its heartbeats, or it could leak a lock
   * or an ephemeral node.
   */
  private static final Set<String> WITH_SESSIONS =
      Set.of("controller", "coordination", "discovery", "lock");

  private static final Duration ALL_TIMED_OUT = Duration.ofSeconds(5);

  static Stream<ProtocolSample> samples() {
    return ProtocolSample.all().filter(sample -> !RETRANSMITTING.contains(sample.protocol()));
  }

  @ParameterizedTest
  @MethodSource("samples")
  void clientsSendNoMoreThanWithoutThoseOperations(ProtocolSample sample) {
    double background =
        lateMessages(sample, "1s") * (WITH_SESSIONS.contains(sample.protocol()) ? 2 : 1);

    // The margin is for the phases of periodic timers.
    assertThat((double) lateMessages(sample, "4s")).isLessThanOrEqualTo(background * 1.1);
  }

  /** Counts messages after all operations have timed out. The servers crash at 3 s. */
  private static long lateMessages(ProtocolSample sample, String loadUntil) {
    Scenario scenario =
        sample.load(
            "duration=15s",
            "recovery=false",
            "checks=null",
            "faults=[{at: 3s, crash: {target: all}}]",
            "workload.timeout=500ms",
            "workload.rate=null",
            "workload.think=null",
            "workload.arrivals={curve: [{at: 0s, rate: 20/s}, {at: %1$s, rate: 20/s}, {at: %1$s, rate: 0/s}]}"
                .formatted(loadUntil));
    PreparedRun run = scenario.prepare(ProtocolSample.PROTOCOLS);
    AtomicLong late = new AtomicLong();
    new Simulation(
            run.deployment(),
            run.settings(),
            run.options()
                .tracing(entry -> {
                  if (entry instanceof TraceEntry.Sent && entry.time() > ALL_TIMED_OUT.toNanos()) {
                    late.incrementAndGet();
                  }
                }))
        .run();
    return late.get();
  }
}
