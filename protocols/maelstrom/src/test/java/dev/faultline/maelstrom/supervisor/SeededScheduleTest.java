package dev.faultline.maelstrom.supervisor;

import static dev.faultline.maelstrom.supervisor.ProcessRun.python;
import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("system")
class SeededScheduleTest {
  @Test
  void everySourceOfRandomnessFollowsTheSeed() {
    ProcessRun program =
        python(
            """
            import ctypes
            getauxval = ctypes.CDLL(None).getauxval
            getauxval.restype = ctypes.c_void_p
            print(os.urandom(8).hex())
            print(open("/dev/urandom", "rb").read(8).hex())
            print(ctypes.string_at(getauxval(25), 16).hex())
            print(hash("text"))
            print(ctypes.CDLL(None)._ZNSt13random_device9_M_getvalEv())
            """);

    List<String> first = program.seed(1).run().printed();

    assertThat(program.seed(1).run().printed()).hasSize(5).isEqualTo(first);
    assertThat(program.seed(2).run().printed()).doesNotContainAnyElementsOf(first);
  }

  @Test
  void whatAProgramLearnsOfItsMachineIsTheSameInEveryRun() {
    ProcessRun program =
        python(
            """
            import ctypes, mmap, resource
            code = mmap.mmap(-1, 4096, prot=7)
            code.write(bytes.fromhex("0f31c3"))  # rdtsc; ret
            address = ctypes.addressof(ctypes.c_char.from_buffer(code))
            ids = []
            thread = threading.Thread(target=lambda: ids.append(threading.get_native_id()))
            thread.start(); thread.join()
            print(os.getpid(), ids)
            print(len(os.sched_getaffinity(0)), os.cpu_count(), os.path.exists("/proc/uptime"))
            print(address, id(object()), ctypes.CFUNCTYPE(ctypes.c_uint32)(address)())
            print(time.process_time_ns(), os.times(), resource.getrusage(0), os.fstat(0))
            log = open("log", "w")
            print(os.stat("log").st_ino, os.readlink("/dev/fd/%d" % log.fileno()))
            print(os.path.realpath("/dev/stdout"))
            """);

    List<String> first = program.run().printed();

    assertThat(program.run().printed()).isEqualTo(first).contains("3 3 False");
    assertThat(program.processNumber(1).run().printed()).doesNotContain(first.getFirst());
  }

  @Test
  void theSeedDecidesTheOrderOfThreads() {
    ProcessRun program =
        python(
            """
            def work(name):
                for _ in range(10): os.write(1, name)
            threads = [threading.Thread(target=work, args=[b"%d\\n" % i]) for i in range(3)]
            for thread in threads: thread.start()
            for thread in threads: thread.join()
            """);

    List<String> first = program.seed(1).run().printed();

    assertThat(program.seed(1).run().printed()).hasSize(30).isEqualTo(first);
    assertThat(program.seed(2).run().printed()).isNotEqualTo(first);
  }

  @Test
  void preemptionDelaysAThreadByUpToItsLimit() {
    ProcessRun program = python("for i in range(20): os.write(1, b'%d\\n' % i)");

    assertThat(program.run().timeOf("19")).isZero();
    assertThat(program.preemption(1).run().timeOf("19"))
        .isBetween(Duration.ofMillis(2), Duration.ofMillis(100));
  }

  @Test
  void theEnvironmentHasWhatWasConfiguredAndLittleElse() {
    List<String> variables =
        new ProcessRun("env")
            .environment(Map.of("TZ", "Asia/Tokyo", "MODE", "a b"))
            .run()
            .printed();

    assertThat(variables).contains("TZ=Asia/Tokyo", "MODE=a b", "LANG=C.UTF-8");
    assertThat(variables).noneMatch(entry -> entry.matches("(PWD|SHLVL|_)=.*"));
  }

  @Test
  void aProgramInheritsOnlyItsStandardStreams() {
    ProcessRun program = python("print([n for n in range(99) if os.path.exists(f'/dev/fd/{n}')])");

    assertThat(program.run().printed()).containsExactly("[0, 1, 2]");
  }

  @Test
  void addressSanitizerFindsItsOptionsWhereItReadsThem() {
    ProcessRun program = python("print(open('/proc/self/environ').read().replace('\\0', '\\n'))");

    assertThat(program.run().printed()).contains("ASAN_OPTIONS=verify_asan_link_order=0");
  }

  @Test
  void preemptionBeginsWithTheFirstMessage() {
    ProcessRun program =
        python("for _ in range(20): os.write(2, b'log\\n')\nos.write(1, b'up\\n')");

    assertThat(program.preemption(1).run().timeOf("up")).isZero();
  }
}
