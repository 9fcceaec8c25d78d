package dev.faultline.debugger;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.check.Verdict;
import dev.faultline.execution.Execution;
import dev.faultline.execution.Progress;
import dev.faultline.scenario.file.ScenarioLoader;
import dev.faultline.simulation.RunResult;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Tag("system")
class InterventionCommandsTest {
  private static final Talk COUNTING = Talk.about(Talk.COUNTING);

  @TempDir private Path folder;

  @Test
  @DisplayName("a message that is delivered comes first, and only once")
  void deliver() {
    assertThat(COUNTING.answerTo("goto #700", "inflight")).contains("571  Answer n3 → c2, arrives");
    assertThat(COUNTING.answerTo("goto #700", "deliver 571"))
        .contains("c2 handles Answer from n3")
        .doesNotContain("handles AppendEntries");
    assertThat(COUNTING.answerTo("goto #700", "deliver 571", "inflight"))
        .doesNotContain("571  ")
        .contains("572  ");
  }

  @Test
  @DisplayName("a message that cannot arrive is lost at once, with the reason and nothing old")
  void undeliverable() {
    assertThat(COUNTING.answerTo("goto #849", "crash n4", "deliver 705"))
        .isEqualTo("message 705 is lost, because n4 is down: AppendEntries n5 → n4\n");
    assertThat(COUNTING.answerTo("goto #849", "deliver 702", "deliver 704"))
        .isEqualTo("message 704 is lost, because the link is cut: AppendEntries n5 → n3\n");
    assertThat(COUNTING.answerTo("goto #849", "deliver 704"))
        .startsWith("message 704 is lost, because the link is cut: AppendEntries n5 → n3\n");
  }

  @Test
  @DisplayName("a message for a node that is paused waits there")
  void paused() {
    Talk paused =
        Talk.about(
            """
            name: paused
            duration: 2s
            system: { protocol: raft, nodes: 3 }
            network: { latency: 5ms..30ms }
            workload: { service: kv, clients: 1, rate: 20/s }
            faults:
              - { at: 1s, for: 500ms, pause: { target: n2 } }
            """);
    assertThat(paused.answerTo("goto 1100ms", "inflight")).contains("158  AppendEntries n3 → n2");
    assertThat(paused.answerTo("goto 1100ms", "deliver 158"))
        .isEqualTo("message 158 waits until n2 can handle it\n");
  }

  @Test
  @DisplayName("a message that is due at this very moment can be delivered")
  void due() {
    Talk even =
        Talk.about(
            """
            name: even
            duration: 1s
            system: { protocol: raft, nodes: 3 }
            network: { latency: 5ms }
            """);
    assertThat(even.answerTo("next BecameLeader", "inflight")).startsWith("4  Vote n2 → n3");
    assertThat(even.answerTo("next BecameLeader", "deliver 4")).contains("n3 handles Vote from n2");
  }

  @Test
  @DisplayName("a message that is dropped never comes, and the run stands where it stood")
  void drop() {
    assertThat(COUNTING.answerTo("goto #700", "drop 571"))
        .isEqualTo("message 571 is lost: Answer n3 → c2\n");
    assertThat(COUNTING.answerTo("goto #700", "drop 571", "inflight"))
        .doesNotContain("571  ")
        .contains("572  ");
    assertThat(COUNTING.answerTo("goto #700", "drop 571", "show")).startsWith("n1 handles Client");
  }

  @Test
  @DisplayName("a node is down from its crash to its restart")
  void crash() {
    assertThat(COUNTING.answerTo("goto #700", "crash n3", "view n3")).isEqualTo("n3 is down\n");
    assertThat(COUNTING.answerTo("goto #700", "crash n3", "step 9", "restart n3"))
        .contains("n3 starts");
    assertThat(COUNTING.answerTo("goto #700", "crash n3", "step 9", "restart n3", "view n3"))
        .startsWith("role");
  }

  @Test
  @DisplayName("what was done can be taken back, and is forgotten by another way from before")
  void undone() {
    String untouched = COUNTING.answerTo("goto #700", "inflight");

    assertThat(COUNTING.answerTo("goto #700", "drop 571", "undo", "inflight")).isEqualTo(untouched);
    assertThat(COUNTING.answerTo("goto #700", "crash n3", "goto #600", "crash n1", "goto 1.3s"))
        .isEqualTo(COUNTING.answerTo("goto #600", "crash n1", "goto 1.3s"));
  }

  @Test
  @DisplayName("a saved scenario ends as the session does")
  void saved() {
    String file = folder.resolve("by-hand.yaml").toString();
    String[] hands = {
      "goto #700", "deliver 569", "drop 571", "crash n3", "step 20", "restart n3", "run"
    };
    String end = COUNTING.answerTo(hands);
    String saved =
        COUNTING.answerTo(
            hands[0], hands[1], hands[2], hands[3], hands[4], hands[5], "save " + file);

    RunResult run =
        new Execution(
                new ScenarioLoader(Talk.PROTOCOLS).load(Path.of(file), List.of()),
                Talk.PROTOCOLS,
                false)
            .run(Progress.NONE)
            .result();
    assertThat(run.verdict()).isEqualTo(Verdict.VIOLATION);
    assertThat(saved)
        .contains("run " + file, "ends with VIOLATION of " + run.violations().getFirst().check());
    assertThat(end)
        .startsWith("#" + run.events() + " ")
        .contains(run.violations().getFirst().message());
    assertThat(end).isNotEqualTo(COUNTING.answerTo("run"));
  }

  @ParameterizedTest(name = "{0}")
  @CsvSource(
      delimiter = '|',
      value = {
        "deliver | expected the number of a message; 'inflight' lists them",
        "drop 1 | message 1 is not in flight; 'inflight' lists those that are",
        "crash n7 | there is no node 'n7'; did you mean 'n1'?",
        "restart n2 | n2 is up; 'crash n2' stops it",
        "undo | there is nothing to undo",
      })
  @DisplayName("a mistake is answered in one line")
  void mistakes(String typed, String answer) {
    assertThat(COUNTING.answerTo(typed)).isEqualTo(answer + "\n");
  }

  @Test
  @DisplayName("on a connection no message can be made to overtake another, but any can be lost")
  void inOrder() {
    Talk connected =
        Talk.about(
            """
            name: connected
            duration: 2s
            system: { protocol: three-phase-commit, nodes: 3 }
            network: { links: [{ from: n1, to: n3, latency: 5ms }], fifo: true }
            operations:
              - { at: 1s, client: c1, update: { write: [k1, k2], value: v1 } }
              - { at: 1s, client: c2, update: { write: [k3, k4, k5, k6], value: v2 } }
            """);
    assertThat(connected.answerTo("goto 1001ms", "inflight"))
        .containsSubsequence("130  Prepare n1 → n3", "132  Prepare n1 → n3");
    assertThat(connected.answerTo("goto 1001ms", "deliver 132"))
        .startsWith("no fault can do that to message 132 alone");
    assertThat(connected.answerTo("goto 1001ms", "deliver 132", "inflight"))
        .isEqualTo(connected.answerTo("goto 1001ms", "inflight"));
    assertThat(connected.answerTo("goto 1001ms", "drop 132", "inflight"))
        .contains("130  Prepare n1 → n3")
        .doesNotContain("132");
  }

  @Test
  @DisplayName("nothing can be done by hand when the faults, or the run, are over")
  void tooLate() {
    Talk calm = Talk.about(Talk.CALM);
    assertThat(calm.answerTo("goto 1001ms", "crash n1")).startsWith("the fault phase is over");
    assertThat(calm.answerTo("run", "crash n1")).startsWith("the run ended with event");
  }
}
