package dev.faultline.reports.plot;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.faultline.reports.plot.ParallelTasks.Task;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(60)
class ParallelTasksTest {
  private final CompletableFuture<Thread> blocked = new CompletableFuture<>();
  private final AtomicInteger calls = new AtomicInteger();

  private boolean blockUntilInterrupted() {
    blocked.complete(Thread.currentThread());
    try {
      new CountDownLatch(1).await();
      return false;
    } catch (InterruptedException e) {
      return true;
    }
  }

  @Test
  void theCallerRunsATaskForWhichNoThreadIsFree() {
    try (ParallelTasks tasks = new ParallelTasks(1, () -> true)) {
      tasks.start(this::blockUntilInterrupted);
      assertThat(blocked.join()).isNotSameAs(Thread.currentThread());

      assertThat(tasks.start(Thread::currentThread).get()).isSameAs(Thread.currentThread());
    }
  }

  @Test
  void anInterruptedCallerLeavesNoThreadAndNoTaskBehind() {
    try (ParallelTasks tasks = new ParallelTasks(1, () -> true)) {
      Task<Boolean> endless = tasks.start(this::blockUntilInterrupted);
      blocked.join();
      tasks.start(calls::incrementAndGet);
      Thread.currentThread().interrupt();

      assertThatThrownBy(endless::get).isInstanceOf(CancellationException.class);
    }

    assertThat(Thread.interrupted()).isTrue();
    assertThat(blocked.join().isAlive()).isFalse();
    assertThat(calls).hasValue(0);
  }

  @Test
  void aTaskThrowsWhereItsResultIsNeeded() {
    RuntimeException failure = new IllegalStateException();
    try (ParallelTasks tasks = new ParallelTasks(1, () -> true)) {
      Task<Object> task =
          tasks.start(() -> {
            throw failure;
          });

      assertThatThrownBy(task::get).isSameAs(failure);
    }
  }

  @Test
  void aTaskThatRanOutOfMemoryIsRepeated() {
    try (ParallelTasks tasks = new ParallelTasks(1, () -> true)) {
      Task<Integer> task =
          tasks.start(() -> {
            if (calls.incrementAndGet() == 1) {
              throw new OutOfMemoryError();
            }
            return calls.get();
          });

      assertThat(task.get()).isEqualTo(2);
    }
  }
}
