package dev.faultline.maelstrom.supervisor;

import static dev.faultline.maelstrom.supervisor.ProcessRun.python;
import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.maelstrom.process.EndCause;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Tag("system")
class SpinLoopTest {
  @Test
  void aThreadThatSpinsLetsOthersRunAndTheRunRepeats() {
    ProcessRun program =
        python(
                """
                lines = []
                threading.Thread(target=lambda: lines.append(input())).start()
                while not lines: pass
                print(lines[0], time.time_ns())
                work = list(range(5000))
                while work: work.pop()
                print("done")
                """)
            .input(ofSeconds(1), "hello");

    ProcessRun.Result result = program.run();

    assertThat(result.printed().getFirst()).startsWith("hello");
    assertThat(result.timeOf("done")).isBetween(ofSeconds(1), ofMillis(1250));
    assertThat(program.run()).isEqualTo(result);
  }

  @Test
  void lookingForSpinLoopsDoesNotChangeARun() {
    ProcessRun program =
        python(
            """
            signal.signal(signal.SIGUSR1, lambda *_: None)
            time.sleep(1)
            pipes = [os.pipe() for _ in range(3)]
            def relay(index):
                for _ in range(150):
                    signal.raise_signal(signal.SIGUSR1)
                    os.write(pipes[index - 1][1], os.read(pipes[index][0], 1))
            os.write(pipes[0][1], b"x")
            threads = [threading.Thread(target=relay, args=[i]) for i in range(3)]
            for thread in threads: thread.start()
            for thread in threads: thread.join()
            print(os.urandom(8), time.time_ns())
            """);

    List<String> undisturbed = program.run().printed();

    assertThat(program.runProbed().printed()).isEqualTo(undisturbed);
  }

  @Test
  void aProbeOfABlockedThreadDoesNotCountAsASignal() {
    // After a signal, the scheduler prefers each thread for which one is still pending.
    ProcessRun program =
        python(
                """
                signal.signal(signal.SIGUSR1, lambda *_: None)
                reader, writer = os.pipe()
                order = []
                def take(index):
                    os.read(reader, 1)
                    order.append(index)
                threads = [threading.Thread(target=take, args=[i]) for i in range(8)]
                for thread in threads: thread.start()
                input()
                signal.raise_signal(signal.SIGUSR1)
                input()
                os.write(writer, bytes(len(threads)))
                for thread in threads: thread.join()
                print(order)
                """)
            .input(ofSeconds(1), "signal")
            .input(ofSeconds(2), "write");

    List<String> undisturbed = program.run().printed();

    assertThat(program.runWithPendingProbes().printed()).isEqualTo(undisturbed);
  }

  @ParameterizedTest
  @CsvSource({
    // again: pushf; mov ecx, 1000; inner: dec ecx; jnz inner; popf; dec rdi; jnz again; return 0
    "9c b9e8030000 ffc9 75fc 9d 48ffcf 75f0 31c0 c3, 200000",
    // edx = 0; again: getuid; or edx, r11d; dec rdi; jnz again; return edx & the trap flag
    "31d2 b866000000 0f05 4409da 48ffcf 75f1 89d0 2500010000 c3, 400000"
  })
  void aProbeHidesTheTrapFlag(String machineCode, int iterations) {
    ProcessRun program =
        python(
            """
            import ctypes, mmap
            code = mmap.mmap(-1, 4096, prot=7)
            code.write(bytes.fromhex("%s"))
            address = ctypes.addressof(ctypes.c_char.from_buffer(code))
            time.sleep(1)
            print(ctypes.CFUNCTYPE(ctypes.c_int, ctypes.c_long)(address)(%d))
            """
                .formatted(machineCode, iterations));

    assertThat(program.runProbed().printed()).containsExactly("0");
  }

  @Test
  void aLoopThatChangesOnlyMemoryIsAComputation() {
    // again: dec qword [rdi]; jz end; xor eax, eax; jmp again; end: ret
    ProcessRun.Result result =
        python(
                """
                import ctypes, mmap
                code = mmap.mmap(-1, 4096, prot=7)
                code.write(bytes.fromhex("48ff0f 7404 31c0 ebf7 c3"))
                address = ctypes.addressof(ctypes.c_char.from_buffer(code))
                count = ctypes.c_long(600_000_000)
                ctypes.CFUNCTYPE(None, ctypes.c_void_p)(address)(ctypes.addressof(count))
                print("done")
                """)
            .run();

    assertThat(result.timeOf("done")).isZero();
  }

  @Test
  void aProgramThatSpinsInsteadOfReadingItsInputHangs() {
    ProcessRun.Result result = python("while True: pass").input(ofSeconds(1), "unread").run();

    assertThat(result.end()).extracting("cause").isEqualTo(EndCause.HANG);
    assertThat(result.outputs().getLast().time()).isBetween(ofMillis(3500), ofMillis(4500));
  }
}
