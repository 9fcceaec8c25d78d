package dev.faultline.program.kernel;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.check.Violation;
import dev.faultline.program.GuestTest;
import dev.faultline.program.ProgramRun;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.LockSupport;
import java.util.concurrent.locks.ReentrantLock;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("system")
class DeadlockTest {

  /** Two threads take two locks in opposite orders; the arguments name the kinds of the locks. */
  static final class Inversion {
    private static void holding(Object lock, Runnable action) {
      if (lock instanceof ReentrantLock explicit) {
        explicit.lock();
        try {
          action.run();
        } finally {
          explicit.unlock();
        }
      } else {
        synchronized (lock) {
          action.run();
        }
      }
    }

    private static void takeBoth(Object first, Object second) {
      holding(
          first,
          () -> {
            pause();
            holding(second, () -> {});
          });
    }

    public static void main(String[] arguments) {
      Object[] locks =
          Stream.of(arguments)
              .map(kind -> kind.equals("lock") ? new ReentrantLock() : new Object())
              .toArray();
      new Thread(() -> takeBoth(locks[1], locks[0]), "other").start();
      takeBoth(locks[0], locks[1]);
    }
  }

  static final class Left {
    static final String NAME = pause() + Right.NAME;
  }

  static final class Right {
    static final String NAME = pause() + Left.NAME;
  }

  static final class InitializationCycle {
    public static void main(String[] arguments) {
      new Thread(() -> System.out.println(Left.NAME), "other").start();
      System.out.println(Right.NAME);
    }
  }

  private static String pause() {
    LockSupport.parkNanos(2_000_000_000);
    return "paused";
  }

  @Test
  void findsADeadlockOfMonitorsAndLocks() {
    for (String kinds : List.of("lock, lock", "lock, monitor", "monitor, monitor")) {
      Violation deadlock =
          ProgramRun.once(Inversion.class, "system.config.args=[" + kinds + "]").violation();
      assertThat(deadlock.check()).isEqualTo("program/deadlock");
      assertThat(deadlock.toString())
          .contains("thread \"main\"", "thread \"other\"", "Inversion.takeBoth(DeadlockTest.java:");
    }
  }

  @Test
  void findsADeadlockInClassInitialization() {
    assertThat(ProgramRun.of(InitializationCycle.class).violation().toString())
        .contains("program/deadlock", "Left.<clinit>", "Right.<clinit>");
  }

  @GuestTest
  void aLongWaitForALockIsNoDeadlock() throws InterruptedException {
    Object monitor = new Object();
    long begin = System.nanoTime();
    List<Thread> threads =
        Stream.generate(() ->
                Thread.ofPlatform().start(() -> Inversion.holding(monitor, DeadlockTest::pause)))
            .limit(4)
            .toList();
    for (Thread thread : threads) {
      thread.join();
    }
    assertThat(Duration.ofNanos(System.nanoTime() - begin).toSeconds()).isEqualTo(8);
  }

  @GuestTest
  void anInterruptibleCycleThatIsBrokenIsNoDeadlock() throws Exception {
    ReentrantLock one = new ReentrantLock();
    ReentrantLock two = new ReentrantLock();
    AtomicBoolean wasInterrupted = new AtomicBoolean();
    Thread victim =
        Thread.ofPlatform()
            .start(() ->
                Inversion.holding(
                    two,
                    () -> {
                      pause();
                      try {
                        one.lockInterruptibly();
                      } catch (InterruptedException e) {
                        wasInterrupted.set(true);
                      }
                    }));
    CompletableFuture.delayedExecutor(10, TimeUnit.SECONDS).execute(victim::interrupt);
    Inversion.takeBoth(one, two);
    assertThat(wasInterrupted).isTrue();
  }
}
