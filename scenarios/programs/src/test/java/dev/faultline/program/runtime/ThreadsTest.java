package dev.faultline.program.runtime;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.faultline.program.GuestTest;
import java.time.Duration;
import java.time.Instant;
import java.util.TimerTask;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.FutureTask;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.LongSupplier;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;

@Tag("system")
class ThreadsTest {

  @GuestTest
  void timeoutsTakeVirtualTime() throws Exception {
    long begin = System.nanoTime();
    Instant wall = Instant.now();
    LongSupplier reference = System::nanoTime;
    Thread.sleep(Duration.ofMinutes(1));
    Object monitor = new Object();
    synchronized (monitor) {
      monitor.wait(2_000);
    }
    new LinkedBlockingQueue<>().poll(3, TimeUnit.SECONDS);
    assertThat(reference.getAsLong() - begin).isEqualTo(65_000_000_000L);
    assertThat(Duration.between(wall, Instant.now())).hasSeconds(65);
  }

  @GuestTest
  void threadLooksLikeAPlatformThread() throws Exception {
    CompletableFuture<Thread> seen = new CompletableFuture<>();
    CompletableFuture<Boolean> interrupted = new CompletableFuture<>();
    Thread thread =
        new Thread(() -> {
          seen.complete(Thread.currentThread());
          LockSupport.park();
          interrupted.complete(Thread.currentThread().isInterrupted());
        });
    thread.start();
    thread.join(10);
    assertThat(seen.get()).isSameAs(thread);
    assertThat(thread.getName()).isEqualTo("Thread-0");
    assertThat(thread.getState()).isEqualTo(Thread.State.WAITING);
    assertThat(thread.isDaemon()).isFalse();
    assertThat(Thread.getAllStackTraces()).containsOnlyKeys(thread, Thread.currentThread());
    thread.interrupt();
    thread.join();
    assertThat(interrupted.get()).isTrue();
    assertThat(thread.getState()).isEqualTo(Thread.State.TERMINATED);
    assertThatThrownBy(thread::start).isInstanceOf(IllegalThreadStateException.class);
    assertThat(Thread.currentThread().getStackTrace()[1].getMethodName())
        .isEqualTo("threadLooksLikeAPlatformThread");
  }

  @GuestTest
  void poolsFuturesAndTimers() throws Exception {
    Callable<String> name = () -> Thread.currentThread().getName();
    try (ScheduledExecutorService pool = Executors.newScheduledThreadPool(1);
        ExecutorService virtual = Executors.newVirtualThreadPerTaskExecutor()) {
      assertThat(pool.schedule(name, 1, TimeUnit.MINUTES).get()).isEqualTo("pool-1-thread-1");
      assertThat(virtual.submit(() -> Thread.currentThread().isVirtual()).get()).isTrue();
    }
    assertThat(IntStream.rangeClosed(1, 100).parallel().peek(System.out::println).sum())
        .isEqualTo(5050);
    assertThat(
            new CompletableFuture<String>()
                .completeOnTimeout("late", 1, TimeUnit.MINUTES)
                .thenApplyAsync(String::length)
                .get())
        .isEqualTo(4);
    CompletableFuture<String> fired = new CompletableFuture<>();
    new java.util.Timer()
        .schedule(
            new TimerTask() {
              @Override
              public void run() {
                fired.complete(Thread.currentThread().getName());
              }
            },
            60_000);
    assertThat(fired.get()).isEqualTo("Timer-0");
  }

  @GuestTest
  void threadLocalsAreInherited() throws Exception {
    InheritableThreadLocal<String> local = new InheritableThreadLocal<>();
    local.set("parent");
    FutureTask<String> child = new FutureTask<>(local::get);
    new Thread(child).start();
    assertThat(child.get()).isEqualTo("parent");
  }
}
