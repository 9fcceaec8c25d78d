package dev.faultline.reports;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.metrics.Availability;
import dev.faultline.simulation.RunResult;
import java.util.List;
import org.junit.jupiter.api.Test;

class ChartTimeWindowsTest {
  private static final long SECOND = 1_000_000_000;

  @Test
  void operationsThatWaitOutAnOutageDoNotShowServiceBackEarly() {
    RunResult run =
        new SampleRun(20 * SECOND, 20 * SECOND).stall(5 * SECOND, 3 * SECOND).load(100).result();
    ChartTimeWindows timeline = ChartTimeWindows.ofFaultPhase(run);
    List<Availability.Counts> counts = timeline.counts(run);
    int during = timeline.windows().indexOf(7 * SECOND + SECOND / 2);
    int after = timeline.windows().indexOf(9 * SECOND);

    List<Availability.Counts> served = timeline.withoutWaitsInOutages(run, counts);

    assertThat(counts.get(during).succeeded()).isPositive();
    assertThat(served.get(during).succeeded()).isZero();
    assertThat(served.get(after)).isEqualTo(counts.get(after));
  }
}
