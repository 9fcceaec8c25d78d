package dev.faultline.program.kernel;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.program.GuestTest;
import dev.faultline.program.ProgramRun;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.IntSupplier;
import java.util.stream.IntStream;
import net.bytebuddy.description.type.TypeDescription;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("system")
class RacesTest {

  /** Two threads increment a counter without atomicity, in the way that the argument names. */
  static final class LostUpdates {
    private static final AtomicInteger ATOMIC = new AtomicInteger();
    private static final ReentrantLock LOCK = new ReentrantLock();
    private static volatile int shared;
    private static int guarded;

    private static synchronized int get() {
      return guarded;
    }

    private static synchronized void set(int value) {
      guarded = value;
    }

    private static int locked(IntSupplier action) {
      LOCK.lock();
      try {
        return action.getAsInt();
      } finally {
        LOCK.unlock();
      }
    }

    private static void increment(String kind) {
      switch (kind) {
        case "volatile" -> {
          int seen = shared;
          shared = seen + 1;
        }
        case "atomic" -> ATOMIC.set(ATOMIC.get() + 1);
        case "monitor" -> set(get() + 1);
        case "lock" -> {
          int seen = locked(() -> guarded);
          locked(() -> guarded = seen + 1);
        }
        default -> {
          synchronized (LostUpdates.class) {
            set(get() + 1);
          }
        }
      }
    }

    public static void main(String[] arguments) throws InterruptedException {
      Runnable task = () -> IntStream.range(0, 1000).forEach(i -> increment(arguments[0]));
      Thread other = Thread.ofPlatform().start(task);
      task.run();
      other.join();
      System.out.println(shared + guarded + ATOMIC.get());
      new Semaphore(0).acquire();
    }
  }

  private static int total(String kind, String override) {
    return Integer.parseInt(
        ProgramRun.of(LostUpdates.class, "system.config.args=[" + kind + "]", override)
            .withoutViolation()
            .log()
            .getFirst()
            .substring("n1 ".length()));
  }

  @Test
  void threadsSwitchAtEachKindOfSynchronization() {
    assertThat(List.of("volatile", "atomic", "monitor", "lock"))
        .allSatisfy(kind -> assertThat(total(kind, "seed=1")).isLessThan(2000));
  }

  @Test
  void theSeedDecidesTheOrder() {
    assertThat(IntStream.rangeClosed(1, 4).map(seed -> total("atomic", "seed=" + seed)).distinct())
        .hasSizeGreaterThan(1);
  }

  @Test
  void correctLockingLosesNothing() {
    assertThat(total("correct", "system.config.preemption=100%")).isEqualTo(2000);
  }

  @Test
  void preemptionCanBeTurnedOff() {
    assertThat(total("atomic", "system.config.preemption=0%")).isEqualTo(2000);
  }

  @GuestTest({"system.config.preemption=100%", "system.config.preemptionDelay=1ms"})
  void aPreemptedThreadIsDelayed() {
    long begin = System.nanoTime();
    assertThat(System.nanoTime() - begin).isBetween(1L, 1_000_000L);
  }

  @GuestTest({"system.config.preemption=100%", "system.config.preemptionDelay=1ms"})
  void aMonitorsOwnerIsPreemptedAfterByteBuddyIsLoaded() {
    assertThat(delayOfAMonitorsOwnerWithByteBuddy()).isPositive();
  }

  private static long delayOfAMonitorsOwnerWithByteBuddy() {
    assertThat(TypeDescription.ForLoadedType.of(String.class).isRecord()).isFalse();
    synchronized (RacesTest.class) {
      long begin = System.nanoTime();
      return System.nanoTime() - begin;
    }
  }

  @GuestTest
  void spinningOnTheClockOrAnAtomicLetsTimePass() {
    AtomicBoolean done = new AtomicBoolean();
    CompletableFuture.delayedExecutor(5, TimeUnit.MILLISECONDS).execute(() -> done.set(true));
    long begin = System.nanoTime();
    while (!done.get()) {
      Thread.onSpinWait();
    }
    assertThat(System.nanoTime() - begin).isBetween(4_000_000L, 7_000_000L);
  }

  @GuestTest("system.config.preemption=100%")
  void threadsSwitchAfterAnObjectIsHandedOver() throws Exception {
    List<Integer> seen = new ArrayList<>();
    for (int i = 0; i < 30; i++) {
      int[] box = {0};
      Thread reader = new Thread(() -> seen.add(box[0]));
      reader.start();
      box[0] = 1;
      reader.join();
    }
    assertThat(seen).contains(0, 1);
  }

  @GuestTest
  void waitingWorksOnTheMonitorOfAString() throws Exception {
    Object lock = String.valueOf(7).intern();
    synchronized (lock) {
      TimeUnit.SECONDS.timedWait(lock, 1);
      lock.notifyAll();
      assertThat(Thread.holdsLock(lock)).isTrue();
    }
  }
}
