package dev.faultline.work;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import dev.faultline.engine.Engine;
import dev.faultline.engine.Event;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class ContainerCpuTest {

  private static final long MILLI = 1_000_000;
  private static final double NO_LIMIT = Double.POSITIVE_INFINITY;

  private final Engine engine = new Engine();
  private final CpuUsageAccumulator meter =
      new CpuUsageAccumulator(new Period(0, 1000 * MILLI, MILLI));
  private final List<Long> finishedMillis = new ArrayList<>();
  private double slowness = 1;
  private boolean isPaused;

  private final WorkHost machine =
      new WorkHost() {
        @Override
        public long currentEvent() {
          return 0;
        }

        @Override
        public double slowness() {
          return slowness;
        }

        @Override
        public boolean isPaused() {
          return isPaused;
        }

        @Override
        public void workDone(Event event, Runnable handler) {
          handler.run();
        }
      };

  private ContainerCpu container(HostCpu host, double weight, double limit, int parallelism) {
    return new ContainerCpu(
        machine, engine, host, new CpuLimits(weight, limit, parallelism), meter, 0);
  }

  private void submit(ContainerCpu cpu, long... millis) {
    for (long work : millis) {
      cpu.run(work * MILLI, () -> finishedMillis.add(Math.round((double) engine.now() / MILLI)));
    }
  }

  private List<Long> finishAll() {
    while (!engine.isIdle()) {
      engine.step();
    }
    return finishedMillis;
  }

  @Test
  void jobsRunSideBySideWhileThereAreCores() {
    submit(container(new HostCpu(2), 1, NO_LIMIT, 8), 10, 30);
    assertThat(finishAll()).containsExactly(10L, 30L);
  }

  @Test
  void jobsShareTheCoresThatTheProcessCanUse() {
    submit(container(new HostCpu(4), 1, NO_LIMIT, 1), 10, 30);
    assertThat(finishAll()).containsExactly(20L, 40L);
  }

  @Test
  void aJobThatUsesUpTheQuotaWaitsForTheNextPeriod() {
    ContainerCpu cpu = container(new HostCpu(4), 1, 0.2, 8);
    submit(cpu, 50);
    assertThat(finishAll()).containsExactly(210L);
    assertThat(cpu.usedNanos()).isEqualTo(50 * MILLI);
    assertThat(meter.usage(1000 * MILLI).throttledShare()).isCloseTo(160.0 / 210, within(1e-6));
    assertThat(meter.usage(1000 * MILLI).meanCores()).isCloseTo(0.05, within(1e-6));
  }

  @Test
  void parallelJobsUseUpTheQuotaTogether() {
    submit(container(new HostCpu(4), 1, 1, 8), 30, 30, 30, 30);
    assertThat(finishAll()).containsExactly(105L, 105L, 105L, 105L);
  }

  @Test
  void aSaturatedHostDividesItsCoresByWeight() {
    HostCpu host = new HostCpu(1);
    submit(container(host, 3, NO_LIMIT, 8), 30);
    submit(container(host, 1, NO_LIMIT, 8), 30);
    assertThat(finishAll()).containsExactly(40L, 60L);
  }

  @Test
  void whatAHeavyContainerDoesNotNeedGoesToTheOthers() {
    HostCpu host = new HostCpu(2);
    submit(container(host, 100, NO_LIMIT, 8), 100);
    submit(container(host, 1, NO_LIMIT, 8), 10, 10);
    assertThat(finishAll()).containsExactly(20L, 20L, 100L);
  }

  @Test
  void workStopsInAPauseAndStretchesOnASlowMachine() {
    ContainerCpu cpu = container(new HostCpu(1), 1, NO_LIMIT, 8);
    submit(cpu, 10);
    engine.schedule(4 * MILLI, event -> change(cpu, true, 1));
    engine.schedule(50 * MILLI, event -> change(cpu, false, 3));
    assertThat(finishAll()).containsExactly(68L);
  }

  @Test
  void anEndedProcessLeavesItsCoresToTheOthers() {
    HostCpu host = new HostCpu(1);
    ContainerCpu ended = container(host, 1, NO_LIMIT, 8);
    submit(ended, 100);
    submit(container(host, 1, NO_LIMIT, 8), 10);
    engine.schedule(10 * MILLI, event -> ended.clear());
    assertThat(finishAll()).containsExactly(15L);
  }

  @Test
  void theUsageIncludesAJobThatIsStillRunning() {
    ContainerCpu cpu = container(new HostCpu(1), 1, NO_LIMIT, 8);
    List<Long> readings = new ArrayList<>();
    submit(cpu, 100);
    engine.schedule(40 * MILLI, event -> readings.add(cpu.usedNanos()));
    finishAll();

    assertThat(readings).containsExactly(40 * MILLI);
  }

  private void change(ContainerCpu cpu, boolean paused, double factor) {
    isPaused = paused;
    slowness = factor;
    cpu.paceChanged();
  }
}
