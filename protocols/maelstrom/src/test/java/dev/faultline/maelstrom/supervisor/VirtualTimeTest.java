package dev.faultline.maelstrom.supervisor;

import static dev.faultline.maelstrom.supervisor.ProcessRun.python;
import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("system")
class VirtualTimeTest {
  @Test
  void everyWayToWaitTakesItsTimeInSimulatedTime() {
    ProcessRun.Result result =
        python(
                """
                import ctypes
                libc = ctypes.CDLL(None)
                def interrupt(arm):
                    signal.signal(signal.SIGALRM, lambda *_: None)
                    arm()
                    signal.pause()
                def timerfd():
                    fd = libc.timerfd_create(1, 0)
                    libc.timerfd_settime(fd, 0, (ctypes.c_long * 4)(50, 0, 50, 0), None)
                    time.sleep(100)
                    assert int.from_bytes(os.read(fd, 8), "little") == 2
                    os.close(fd)
                def posix_timer():
                    timer = ctypes.c_void_p()
                    libc.timer_create(1, None, ctypes.byref(timer))
                    libc.timer_settime(timer, 0, (ctypes.c_long * 4)(0, 0, 100, 0), None)
                for wait in [
                    lambda: time.sleep(100),
                    lambda: threading.Event().wait(100),
                    lambda: select.select([0], [], [], 100),
                    lambda: select.poll().poll(100_000),
                    lambda: select.epoll().poll(100),
                    lambda: signal.sigtimedwait([signal.SIGUSR1], 100),
                    lambda: interrupt(lambda: signal.alarm(100)),
                    lambda: interrupt(lambda: signal.setitimer(signal.ITIMER_REAL, 100)),
                    lambda: interrupt(posix_timer),
                    timerfd,
                ]:
                    start = time.monotonic()
                    wait()
                    print(round(time.monotonic() - start, 3))
                print(int(time.time()), libc.time(None))
                """)
            .run();

    long end = ProcessRun.EPOCH_SECONDS + 1000;
    assertThat(result.printed()).hasSize(11).endsWith(end + " " + end);
    assertThat(result.printed().subList(0, 10)).containsOnly("100.0");
    assertThat(result.timeOf(end + " " + end)).isBetween(ofSeconds(1000), ofMillis(1_000_010));
  }

  @Test
  void inputEndsEveryWaitForIt() {
    ProcessRun run =
        python(
            """
            poll, epoll = select.poll(), select.epoll()
            poll.register(0, select.POLLIN)
            epoll.register(0, select.EPOLLIN)
            for wait, ready in [
                (lambda: 0, 0),
                (lambda: select.select([0], [], [], 100), ([0], [], [])),
                (poll.poll, [(0, select.POLLIN)]),
                (epoll.poll, [(0, select.EPOLLIN)]),
            ]:
                assert wait() == ready
                print(os.read(0, 100).decode().strip())
            """);
    IntStream.rangeClosed(1, 4).forEach(second -> run.input(ofSeconds(second), "at " + second));

    ProcessRun.Result result = run.run();

    assertThat(result.printed()).containsExactly("at 1", "at 2", "at 3", "at 4");
    assertThat(result.timeOf("at 3")).isEqualTo(ofSeconds(3));
  }

  @Test
  void clocksNeverGoBackAndNoLineLeavesBeforeItsTimestamp() {
    ProcessRun.Result result =
        python(
                """
                import ctypes
                libc, timeval, last = ctypes.CDLL(None), (ctypes.c_long * 2)(), 0
                for i in range(300):
                    now = time.time_ns()
                    libc.gettimeofday(timeval, None)
                    assert last // 1000 <= now // 1000 <= timeval[0] * 10**6 + timeval[1]
                    last = timeval[0] * 10**9 + timeval[1] * 1000
                    time.sleep(0.00001)
                    print(time.time_ns())
                time.sleep(1)
                """)
            .run();

    assertThat(result.printed()).hasSize(300).isSorted();
    for (String stamp : result.printed()) {
      Duration printedAt = Duration.ofSeconds(-ProcessRun.EPOCH_SECONDS, Long.parseLong(stamp));
      assertThat(result.timeOf(stamp)).isGreaterThan(printedAt.minusNanos(86_000));
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"pass", "select.select([0], [], [], 0)", "os.sched_yield()"})
  void aThreadThatPollsIsParkedAndMeetsItsDeadlineWithinTenMilliseconds(String poll) {
    ProcessRun.Result result =
        python(
                "end = time.monotonic() + 2\nwhile time.monotonic() < end: %s\nprint('due')"
                    .formatted(poll))
            .run();

    assertThat(result.timeOf("due")).isBetween(ofMillis(1999), ofMillis(2011));
    assertThat(result.events()).isLessThan(600);
  }

  @Test
  void inputWakesAParkedThreadAtOnce() {
    Duration arrival = Duration.ofNanos(1_234_567_890);

    ProcessRun.Result result =
        python("while not select.select([0], [], [], 0)[0]: pass\nprint(input())")
            .input(arrival, "hello")
            .run();

    assertThat(result.timeOf("hello")).isEqualTo(arrival);
  }

  @Test
  void aComputationThatReadsTheClockOftenTakesLittleTime() {
    ProcessRun.Result result =
        python("time.sleep(1)\nfor _ in range(100_000): time.time()\nprint('done')").run();

    assertThat(result.timeOf("done")).isBetween(ofMillis(1001), ofMillis(1010));
  }

  @Test
  void shortSleepsAreProlongedOnlyByTheTimerSlack() {
    ProcessRun.Result result =
        python("for _ in range(1000): time.sleep(0.0001)\nprint('done')").run();

    assertThat(result.timeOf("done")).isBetween(ofMillis(100), ofMillis(155));
  }

  @Test
  void aThreadThatHasBlockedNoLongerCountsAsPolling() {
    ProcessRun.Result result =
        python(
                """
                while time.time() % 10 < 0.1: os.sched_yield()
                time.sleep(1 - time.time() % 1)
                for _ in range(1000): time.time()
                print("done")
                """)
            .run();

    assertThat(result.timeOf("done")).isBetween(ofMillis(999), ofMillis(1001));
  }

  @Test
  void aLineThatWaitsForItsTimeLeavesThoughTheProgramIsBlocked() {
    ProcessRun.Result result = python("time.sleep(1)\ntime.sleep(1e-5)\nprint('a')\ninput()").run();

    assertThat(result.timeOf("a")).isBetween(ofMillis(1000), ofMillis(1001));
  }

  @Test
  void aTimerThatIsCancelledOrSetAgainDoesNotFire() {
    ProcessRun program =
        python(
            """
            import ctypes
            libc = ctypes.CDLL(None)
            signal.setitimer(signal.ITIMER_REAL, 1)
            signal.setitimer(signal.ITIMER_REAL, 0)
            fd = libc.timerfd_create(1, 0)
            for seconds in 1, 100:
                libc.timerfd_settime(fd, 0, (ctypes.c_long * 4)(0, 0, seconds, 0), None)
                time.sleep(2)
                print(len(select.select([fd], [], [], 0)[0]))
            """);

    assertThat(program.run().printed()).containsExactly("1", "0");
  }

  @Test
  void callsThatMustNotWaitReturnAtOnce() {
    ProcessRun program =
        python(
            """
            import ctypes
            os.set_blocking(0, False)
            try: os.read(0, 1)
            except BlockingIOError: print("empty")
            unused_entry = (ctypes.c_int * 2)(-1, select.POLLIN)
            print(ctypes.CDLL(None).poll(unused_entry, 1, 0))
            """);

    assertThat(program.run().printed()).containsExactly("empty", "0");
  }
}
