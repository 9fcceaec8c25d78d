package dev.faultline.maelstrom.supervisor;

import static dev.faultline.maelstrom.supervisor.ProcessRun.python;
import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.maelstrom.process.EndCause;
import dev.faultline.maelstrom.process.ProcessOutput;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Tag("system")
class NodeEndTest {
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          sys.exit(7)                                             | EXIT        | exited with status 7
          os.abort()                                              | EXIT        | was killed by SIGABRT
          os.kill(os.getpid(), 9)                                 | EXIT        | was killed by SIGKILL
          import ctypes; ctypes.string_at(8)                      | EXIT        | was killed by SIGSEGV
          import _socket; _socket.socket().listen()               | UNSUPPORTED | called listen on a socket
          import _socket; _socket.socket().sendto(b"", ("", 0))   | UNSUPPORTED | called sendto on a socket
          import _socket; _socket.socket(2, 2).recv(1)            | UNSUPPORTED | called recvfrom on a socket
          os.mkfifo("pipe")                                       | UNSUPPORTED | called mknod
          import ctypes; ctypes.CDLL(None).syscall(500)           | UNSUPPORTED | made system call 500
          while True: os.write(2, b"\\\\n" * 1000)                | LIMIT       | more than 100,000 lines
          while True: os.write(1, b"x" * 10**6)                   | LIMIT       | a line of more than 16 MiB
          while True: os.write(2, b"x" * 10**6 + b"\\\\n")        | LIMIT       | more than 64 MiB
          while os.fork(): pass                                   | LIMIT       | more than 64 processes
          """)
  void endsWithItsCause(String script, EndCause cause, String reason) {
    ProcessOutput end = python(script.replace("\\\\", "\\") + "\ninput()").run().end();

    assertThat(end)
        .isInstanceOfSatisfying(
            ProcessOutput.Ended.class,
            ended -> {
              assertThat(ended.reason()).contains(reason);
              assertThat(ended.cause()).isEqualTo(cause);
            });
  }

  @Test
  @Tag("nightly")
  void aLoopOfSystemCallsReachesTheirLimit() {
    ProcessOutput end = python("while True: os.getpid()").run().end();

    assertThat(end).extracting("cause").isEqualTo(EndCause.LIMIT);
  }

  @Test
  @Tag("nightly")
  void aProgramThatAllocatesWithoutEndIsKilled() {
    ProcessOutput end = python("kept = []\nwhile True: kept.append(b'x' * 10**7)").run().end();

    assertThat(end).isEqualTo(MemoryLimit.EXCEEDED);
  }

  @Test
  void probesForTheNetworkAndSocketPairsAreAllowed() {
    ProcessRun program =
        python(
            """
            import _socket, uuid
            _socket.socket(_socket.AF_INET6).close()
            uuid.uuid1()
            try: _socket.socket(_socket.AF_UNIX)
            except OSError as error: print(error.errno)
            left, right = _socket.socketpair()
            threading.Timer(1, left.send, [b"ping"]).start()
            print(right.recv(10))
            """);

    assertThat(program.run().printed()).containsExactly("97", "b'ping'");
  }

  @Test
  void aLimitAppliesToEachSecondAnew() {
    ProcessRun program = python("for _ in range(2): os.write(2, b'\\n' * 60_000); time.sleep(1)");

    assertThat(program.run().end()).isEqualTo(ProcessRun.exited(0));
  }
}
