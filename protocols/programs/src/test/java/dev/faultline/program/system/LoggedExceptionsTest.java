package dev.faultline.program.system;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.values.NodeId;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

class LoggedExceptionsTest {
  private final LoggedExceptions exceptions = new LoggedExceptions();

  private void log(String node, int second, String text) {
    text.lines().forEach(line -> exceptions.add(NodeId.of(node), second * 1_000_000_000L, line));
  }

  @Test
  void theRootCauseDecidesWhetherAnExceptionIsUnusual() {
    log(
        "n1",
        1,
        """
        WARN cannot send: com.example.SendException: no peer
        com.example.SendException: no peer
        \tat com.example.Sender.send(Sender.java:1)
        Caused by: java.net.ConnectException: Connection refused
        \tat com.example.Link.open(Link.java:2)
        """);
    log(
        "n2",
        2,
        """
        com.example.JoinTimeoutException: no answer
        \tat com.example.Joiner.join(Joiner.java:3)
        Caused by: java.io.NotSerializableException: com.example.State
        \tat java.base/java.io.ObjectOutputStream.writeObject0(ObjectOutputStream.java:1)
        \tat java.base/java.io.ObjectOutputStream.writeObject(ObjectOutputStream.java:2)
        \tat com.example.Codec.write(Codec.java:4) ~[app.jar:1.0]
        \tSuppressed: java.io.IOException: cannot close
        \t\tat com.example.Codec.close(Codec.java:5)
        \tCaused by: java.io.EOFException
        """);
    assertThat(exceptions.describe(Set.of()))
        .isEqualTo(
            """
            first unusual exception: n2 at 2.000 s
              java.io.NotSerializableException: com.example.State
              at java.base/java.io.ObjectOutputStream.writeObject(ObjectOutputStream.java:2)
              at com.example.Codec.write(Codec.java:4)
            """);
  }

  @Test
  void repetitionsAreCountedAcrossNodesAndNumbers() {
    log("n2", 1, "java.lang.IllegalStateException: no entry 7");
    log("n1", 2, "java.lang.IllegalStateException: no entry 8");
    log("n1", 3, "java.lang.IllegalStateException: no entry 9");
    assertThat(exceptions.describe(Set.of()))
        .startsWith("first unusual exception: n2 at 1.000 s; 3 times in all logs until 3.000 s\n")
        .hasLineCount(2);
  }

  @Test
  void theMostFrequentExceptionIsShownEvenIfItIsLate() {
    for (String message : List.of("a", "b", "c", "d", "dead", "dead")) {
      log(
          "n1",
          1,
          "java.sql.SQLException: " + message + "\n\tat com.example.Pool.get(Pool.java:1)");
    }
    assertThat(exceptions.describe(Set.of()).lines().filter(line -> line.contains("SQLException")))
        .extracting(line -> line.substring(line.lastIndexOf(' ') + 1))
        .containsExactly("a", "b", "c", "dead");
  }

  @Test
  void whatAHealthyRunLogsIsLeftOut() {
    LoggedExceptions healthy = new LoggedExceptions();
    healthy.add(NodeId.of("n1"), 0, "java.lang.UnsatisfiedLinkError: no epoll");
    log("n1", 0, "java.lang.UnsatisfiedLinkError: no epoll");
    assertThat(exceptions.describe(healthy.kinds())).isEmpty();
  }
}
