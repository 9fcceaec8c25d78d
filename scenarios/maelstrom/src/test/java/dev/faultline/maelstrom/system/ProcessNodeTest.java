package dev.faultline.maelstrom.system;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.check.Violation;
import dev.faultline.maelstrom.message.Json;
import dev.faultline.maelstrom.process.EndCause;
import dev.faultline.maelstrom.testing.FakeCluster;
import dev.faultline.maelstrom.testing.FakeNode;
import dev.faultline.simulation.RunResult;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class ProcessNodeTest {
  private static RunResult afterInit(Consumer<FakeNode> action) {
    return new FakeCluster(node -> node.after(Duration.ofSeconds(1), () -> action.accept(node)))
        .run("", "system.nodes=1");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          starting up                                | not JSON
          ``                                         | an empty line
          [1]                                        | expected an object
          {'dest':'n0','body':{}}                    | src is missing
          {'src':'n0','dest':null,'body':{}}         | dest must be a string
          {'src':'n0','dest':'n0','type':'a'}        | 'type' must be inside body
          {'src':'n0','dest':'n0','body':3}          | body must be an object
          {'src':'n0','dest':'n0','id':null}         | id must be an integer
          {'src':'n0','dest':'n1','body':{}}         | dest is 'n1', which is no node
          {'src':'','dest':'n0','body':{}}           | src is '', which is no node
          """)
  void reportsALineThatMaelstromRejects(String line, String reason) {
    Violation violation =
        afterInit(node -> node.print(line.replace('\'', '"'))).violations().getFirst();

    assertThat(violation.check()).isEqualTo("maelstrom/output");
    assertThat(violation.message()).startsWith("n0 ").contains(reason);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "{'src':'n0','dest':'lin-kv'}",
        "{'id':7,'src':'n0','dest':'c0','body':null} and more"
      })
  void acceptsALineThatMaelstromAccepts(String line) {
    assertThat(afterInit(node -> node.print(line.replace('\'', '"'))).violations()).isEmpty();
  }

  @Test
  void limitsNesting() {
    Function<Integer, RunResult> nested =
        depth ->
            afterInit(node ->
                node.print(
                    "{\"src\":\"n0\",\"dest\":\"seq-kv\",\"body\":{\"type\":\"write\",\"key\":"
                        + "[".repeat(depth)
                        + "]".repeat(depth)
                        + "}}"));

    assertThat(nested.apply(998).violations()).isEmpty();
    assertThat(nested.apply(100_000).violations().getFirst().message())
        .contains("more than 1000 levels");
  }

  @Test
  void reportsTheEndOfAProcessWithItsLastLogLines() {
    Violation violation =
        afterInit(
                node -> {
                  IntStream.rangeClosed(1, 40).forEach(i -> node.log("line " + i + "."));
                  node.end(EndCause.EXIT, "exited with status 2");
                })
            .violations()
            .getFirst();

    assertThat(violation.check()).isEqualTo("maelstrom/exit");
    assertThat(violation.message()).isEqualTo("n0 exited with status 2");
    assertThat(violation.stack().orElseThrow())
        .contains("line 9.", "line 40.")
        .doesNotContain("line 8.");
  }

  @Test
  void theFingerprintCoversStdoutButNotStderr() {
    BiFunction<Integer, String, Long> fingerprint =
        (value, log) ->
            afterInit(
                    node -> {
                      node.log(log);
                      node.send("lin-kv", Json.body("write").put("value", value));
                    })
                .fingerprint();

    assertThat(fingerprint.apply(1, "a"))
        .isEqualTo(fingerprint.apply(1, "b"))
        .isNotEqualTo(fingerprint.apply(2, "a"));
  }

  @Test
  void aClockFaultMovesTheWallClock() {
    List<Long> readings = new ArrayList<>();
    new FakeCluster(
            node -> node.every(Duration.ofSeconds(4), () -> readings.add(node.wallClockNanos())))
        .run("faults: [{ at: 5s, clock: { target: n0, jump: 1m } }]", "system.nodes=1");

    assertThat(readings.get(1) - readings.get(0)).isEqualTo(Duration.ofSeconds(64).toNanos());
  }
}
