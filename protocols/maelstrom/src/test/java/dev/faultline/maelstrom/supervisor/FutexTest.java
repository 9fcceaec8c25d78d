package dev.faultline.maelstrom.supervisor;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("system")
class FutexTest {
  private static final String FUTEX =
      """
      import ctypes
      WAIT, WAKE, WAIT_BITSET, REALTIME = 0, 1, 9, 256
      word = ctypes.c_int()
      def futex(operation, value, seconds=None):
          timeout = seconds and (ctypes.c_long * 2)(seconds, 0)
          return ctypes.CDLL(None).syscall(202, ctypes.byref(word), operation, value, timeout, 0, -1)
      """;

  @Test
  void aWakeUpEndsAsManyWaitsAsItAsksFor() {
    String script =
        """
        for _ in range(3): threading.Thread(target=futex, args=[WAIT, 0]).start()
        time.sleep(1)
        print(futex(WAKE, 1), futex(WAKE, 9))
        """;

    assertThat(printed(script)).containsExactly("1 2");
  }

  @Test
  void aWaitEndsAtItsTimeOnTheWallClockAndIsThenNotWoken() {
    String script =
        """
        start = int(time.time())
        print(futex(WAIT_BITSET | REALTIME, 0, start + 5), round(time.time() - start), futex(WAKE, 1))
        """;

    assertThat(printed(script)).containsExactly("-1 5 0");
  }

  private static List<String> printed(String script) {
    return ProcessRun.python(FUTEX + script).run().printed();
  }
}
