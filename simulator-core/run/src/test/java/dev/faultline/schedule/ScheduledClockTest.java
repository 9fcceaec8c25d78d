package dev.faultline.schedule;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.faultline.node.StaleAwareTimer;
import dev.faultline.node.Timer;
import dev.faultline.values.NodeId;
import java.time.Instant;
import java.util.List;
import java.util.OptionalLong;
import org.junit.jupiter.api.Test;

class ScheduledClockTest {
  private static final NodeId N1 = NodeId.of("n1");

  private final ScheduledClock clock = new ScheduledClock(0, () -> 0);

  @Test
  void firingAdvancesTheClockButNeverBackwards() {
    start("early", 10);
    start("late", 30);

    fire("late", 1);
    fire("early", 1);

    assertThat(clock.nanoTime()).isEqualTo(30);
    assertThat(clock.running()).isEmpty();
  }

  @Test
  void aStaleTimerKeepsRunningButLeavesTheClockIdle() {
    Timer timer = start("retry", 10);

    StaleAwareTimer.setStale(timer, true);
    assertThat(timer.isRunning()).isTrue();
    assertThat(clock.isIdle()).isTrue();

    timer.restart(10);
    assertThat(clock.isIdle()).isFalse();
  }

  @Test
  void anOperationIsOverdueOnceATimerOfItsTimeoutFires() {
    clock.beginOperation(100);
    start("retry", 99);
    start("time limit", 100);
    clock.endHandler();

    fire("retry", 1);
    assertThat(clock.isOperationOverdue()).isFalse();
    fire("time limit", 1);
    assertThat(clock.isOperationOverdue()).isTrue();
    clock.endOperation();
    assertThat(clock.isOperationOverdue()).isFalse();
  }

  @Test
  void timersOfOneNameCountInTheOrderOfTheirStart() {
    Timer first = start("retry", 10);
    start("other", 10);
    Timer second = start("retry", 5);

    fire("retry", 2);

    assertThat(first.isRunning()).isTrue();
    assertThat(second.isRunning()).isFalse();
    assertThat(clock.find(new Action.Fire(N1, "retry", 2))).isEmpty();
  }

  @Test
  void deadlinesAreForgottenOnlyUntilTheClockIsRead() {
    start("unnoticed", 10);
    clock.endHandler();
    fire("unnoticed", 1);
    assertThat(clock.nanoTime()).isZero();

    clock.noteRead();
    start("noticed", 10);
    clock.endHandler();
    fire("noticed", 1);
    assertThat(clock.nanoTime()).isEqualTo(10);
  }

  @Test
  void theWallClockFollowsTheMonotonicOne() {
    clock.set(new HandlerInputs(List.of(), 0, OptionalLong.of(5), OptionalLong.of(100)));
    clock.pause();

    assertThat(clock.nanoTime()).isEqualTo(5 + ScheduledClock.PAUSE.toNanos());
    assertThat(clock.instant()).isEqualTo(Instant.ofEpochSecond(0, 100).plus(ScheduledClock.PAUSE));
  }

  @Test
  void aRestartDoesNotTurnTheWallClockBack() {
    clock.pause();

    assertThat(new ScheduledClock(1, () -> 0).instant()).isAfter(clock.instant());
  }

  @Test
  void aNegativeDelayIsRefused() {
    assertThatThrownBy(() -> start("timer", -1)).hasMessageContaining("must not be negative");
  }

  private Timer start(String name, long delayNanos) {
    Timer timer = clock.timer(name, () -> {});
    timer.restart(delayNanos);
    return timer;
  }

  private void fire(String name, int nth) {
    clock.find(new Action.Fire(N1, name, nth)).orElseThrow().expire().run();
  }
}
