package dev.faultline.maelstrom.supervisor;

import static dev.faultline.maelstrom.supervisor.ProcessRun.python;
import static dev.faultline.maelstrom.supervisor.ProcessRun.shell;
import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.maelstrom.process.LaunchSpec;
import dev.faultline.maelstrom.process.NodeProcess;
import dev.faultline.maelstrom.process.ProcessRequest;
import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Supplier;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("system")
class ChildProcessesTest {
  @ParameterizedTest
  @ValueSource(strings = {"/bin/sh", "/bin/bash"})
  void aWrapperScriptCanUsePipelinesJobsAndSignals(String shell) {
    ProcessRun program =
        new ProcessRun(
            shell,
            "-c",
            """
            echo "$(echo one | tr a-z A-Z)"
            seq 100000 | wc -l
            sleep 5 & sleep 3; wait
            sleep 1000 & kill $!; wait $!; echo $?
            sleep 1000 & kill -9 $!; wait $!; echo $?
            (exit 3); echo $?
            trap 'echo caught' USR1; kill -USR1 $$
            date +%s
            exec head -n 1
            """);

    ProcessRun.Result result = program.input(Duration.ofSeconds(9), "input").run();

    String date = Long.toString(ProcessRun.EPOCH_SECONDS + 5);
    assertThat(result.printed())
        .containsExactly("ONE", "100000", "143", "137", "3", "caught", date, "input");
    assertThat(program.run()).isEqualTo(result);
  }

  @Test
  void aProgramCanStartAndAwaitChildren() {
    ProcessRun program =
        python(
            """
            import subprocess
            echoed = subprocess.run(["cat"], input=b"x" * 300_000, capture_output=True).stdout
            print(len(echoed))
            child = os.posix_spawn("/bin/sh", ["sh", "-c", "sleep 1; exit 4"], {})
            print(os.waitpid(child, os.WNOHANG))
            status = os.waitid(os.P_PID, child, os.WEXITED)
            print(status.si_pid == child, status.si_status)
            try: os.wait()
            except ChildProcessError: print("no more")
            """);

    assertThat(program.run().printed()).containsExactly("300000", "(0, 0)", "True 4", "no more");
  }

  @Test
  void aSignalInterruptsTheMainThreadWhereverItWaits() {
    ProcessRun program =
        python(
            """
            def fail(*_): raise TimeoutError
            signal.signal(signal.SIGALRM, fail)
            threading.Thread(target=time.sleep, args=[999], daemon=True).start()
            child = os.posix_spawn("/bin/sleep", ["sleep", "999"], {})
            for wait in [input, os.wait, threading.Event().wait, lambda: time.sleep(9),
                         lambda: select.select([], [], [])]:
                signal.alarm(1)
                try: wait()
                except TimeoutError: print(int(time.time()) % 10)
            threading.Timer(1, os.kill, [os.getpid(), signal.SIGALRM]).start()
            try: time.sleep(50)
            except TimeoutError: print(int(time.time()) % 10)
            """);

    assertThat(program.run().printed()).containsExactly("1", "2", "3", "4", "5", "6");
  }

  @Test
  void aProgramCannotSignalAProcessOutsideItsNode() throws IOException, InterruptedException {
    Process bystander = new ProcessBuilder("cat").start();
    try {
      ProcessRun.Result result = shell("kill -9 " + bystander.pid()).processNumber(9000).run();

      assertThat(result.end()).isEqualTo(ProcessRun.exited(1));
      bystander.getOutputStream().close();
      assertThat(bystander.waitFor()).isZero();
    } finally {
      bystander.destroyForcibly();
    }
  }

  @Test
  void closingAProcessKillsItsChildren() {
    String marker = "86400.0" + ProcessHandle.current().pid();
    Supplier<Long> sleepers =
        () ->
            ProcessHandle.allProcesses()
                .filter(each -> each.info().commandLine().orElse("").endsWith("sleep " + marker))
                .count();
    LaunchSpec spec = shell("(sleep %1$s &); sleep %1$s & read line".formatted(marker)).spec();

    try (NodeProcess process = new PtraceLauncher().launch(spec)) {
      process.handle(new ProcessRequest(0, 1, 1, Optional.empty()));
      assertThat(sleepers.get()).isEqualTo(2);
    }

    assertThat(sleepers.get()).isZero();
  }

  @Test
  void aThreadIsNotSentTheSignalWithWhichGoPreempts() {
    ProcessRun program =
        python(
            """
            for number in signal.SIGURG, signal.SIGUSR1:
                signal.signal(number, lambda number, _: print(signal.Signals(number).name))
                signal.pthread_kill(threading.get_ident(), number)
            """);

    assertThat(program.run().printed()).containsExactly("SIGUSR1");
  }

  @Test
  void aSignalHandlerSeesTheSimulatedIdOfTheSender() {
    ProcessRun program =
        python(
            """
            import ctypes
            @ctypes.CFUNCTYPE(None, ctypes.c_int, ctypes.POINTER(ctypes.c_int), ctypes.c_void_p)
            def handler(number, info, context): print(info[4] == os.getpid())
            action = (ctypes.c_long * 19)(ctypes.cast(handler, ctypes.c_void_p).value)
            action[17] = 4  # SA_SIGINFO
            libc = ctypes.CDLL(None)
            libc.sigaction(signal.SIGUSR1, action, None)
            libc.kill(os.getpid(), signal.SIGUSR1)
            """);

    assertThat(program.run().printed()).containsExactly("True");
  }
}
