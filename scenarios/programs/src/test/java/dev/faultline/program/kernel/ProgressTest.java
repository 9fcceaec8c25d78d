package dev.faultline.program.kernel;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.program.GuestTest;
import dev.faultline.program.InGuest;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.Tag;

/** Code that makes progress on a JVM also does so in a guest. */
@Tag("system")
class ProgressTest {

  private static final class Flag extends AtomicBoolean {
    private static final long serialVersionUID = 1;
  }

  @GuestTest(InGuest.TWO_NODES)
  void nodesDoNotShareTheMonitorOfAnInternedString() throws Exception {
    Thread.sleep(InGuest.host().equals("n1") ? 500 : 0);
    long millis =
        InGuest.millisOf(() -> {
          synchronized (String.valueOf(42).intern()) {
            Thread.sleep(1000);
          }
        });
    assertThat(millis).isBetween(999L, 1001L);
  }

  @GuestTest
  void theShortestParkTakesTheTimerSlackOfLinux() throws Exception {
    long millis =
        InGuest.millisOf(() -> {
          for (int i = 0; i < 100; i++) {
            LockSupport.parkNanos(1);
          }
        });
    assertThat(millis).isGreaterThanOrEqualTo(5);
  }

  @GuestTest
  void aLoopMayPollAConcurrentSet() {
    Set<String> done = ConcurrentHashMap.newKeySet();
    afterAMillisecond(() -> done.add("task"));
    while (done.isEmpty()) {}
  }

  @GuestTest
  void aLoopMayPollASubclassOfAnAtomic() {
    Flag done = new Flag();
    afterAMillisecond(() -> done.set(true));
    while (!done.get()) {}
  }

  @GuestTest("system.config.preemption=50%")
  void threadsSwitchBetweenCheckingAndChangingAMap() throws Exception {
    Map<Integer, Integer> claims = new ConcurrentHashMap<>();
    InGuest.Action claim =
        () -> {
          for (int key = 0; key < 200; key++) {
            Thread.sleep(1);
            if (!claims.containsKey(key)) {
              claims.merge(key, 1, Integer::sum);
            }
          }
        };
    Thread other = InGuest.inBackground(claim);
    claim.run();
    other.join();
    assertThat(Set.copyOf(claims.values())).contains(2);
  }

  private static void afterAMillisecond(Runnable action) {
    InGuest.inBackground(() -> {
      Thread.sleep(1);
      action.run();
    });
  }
}
