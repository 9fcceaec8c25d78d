package dev.faultline.debugger;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class InspectCommandsTest {
  private static final Talk COUNTING = Talk.about(Talk.COUNTING);

  @Test
  @DisplayName("a node says who it is, and shows how the last move changed that state")
  void views() {
    assertThat(COUNTING.answerTo("next BecameLeader", "view n3"))
        .contains("role          LEADER\n", "term          1\n");
    assertThat(
            COUNTING
                .answerTo("next BecameLeader", "view")
                .lines()
                .filter(l -> l.matches("n\\d .*")))
        .hasSize(5);
    assertThat(COUNTING.answerTo("next BecameLeader", "back", "diff"))
        .contains("n3  role LEADER → CANDIDATE\n")
        .doesNotContain("n1");
    assertThat(COUNTING.answerTo("next BecameLeader", "back", "step", "view", "diff"))
        .contains("n3  role CANDIDATE → LEADER\n");
  }

  @Test
  @DisplayName("an event is led back through what caused it to the scenario")
  void why() {
    assertThat(COUNTING.answerTo("goto #300", "why #200"))
        .containsSubsequence(
            "#200  0.448 s  a sync of n2 is complete\n    which was begun in\n",
            "#199  0.447 s  n2 handles AppendEntries from n3\n",
            "    which n3 sent in\n#190 ",
            "#154  0.384 s  c2 is asked for CompareAndSet\n    as scheduled by the scenario\n");
    assertThat(COUNTING.answerTo("goto #300", "why"))
        .isEqualTo(COUNTING.answerTo("goto #300", "why #300"));
    assertThat(COUNTING.answerTo("goto #300", "why #301"))
        .isEqualTo("there is no event 301 so far; the last one is 300\n");
  }

  @Test
  @DisplayName("a node that started again while a message was on its way to it is told")
  void restarted() {
    Talk forgetful =
        Talk.about(
            """
            name: forgetful
            duration: 15s
            system: { protocol: raft, nodes: 3, flaw: R04, config: { electionTimeout: 150ms..170ms, heartbeat: 50ms } }
            network: { latency: 1ms..30ms }
            workload: { service: kv, clients: 2, rate: 10/s, timeout: 1s }
            faults:
              - { every: 1s, from: 500ms, for: 300ms, drop: { message: AppendEntries, count: 1000 } }
              - { each: { fact: Voted, chance: 30% }, for: 1ms..5ms, crash: { target: reporter } }
            """);
    assertThat(forgetful.answerTo("next violation", "why"))
        .containsOnlyOnce("meanwhile")
        .contains(
            """
            n3 handles RequestVote from n2
                (meanwhile n3 crashed and started again, #55)
                which n2 sent in
            #49\
            """);
  }

  @Test
  @DisplayName("a timer that only set itself again is passed over")
  void repeated() {
    Talk quiet =
        Talk.about(
            "name: quiet\nduration: 1s\nsystem: { protocol: three-phase-commit, nodes: 3 }\n");
    String why = quiet.answerTo("goto 501ms", "back 6", "why");

    assertThat(why).contains("timer 'heartbeat' of", "and has repeated ever since");
    assertThat(why.split("timer 'heartbeat'", -1)).hasSize(2);
  }

  @Test
  @DisplayName("messages can be read, handled or not")
  void show() {
    assertThat(COUNTING.answerTo("goto #700", "show"))
        .contains("ClientRequest[session=", "key=k14");
    assertThat(COUNTING.answerTo("goto #700", "show 571")).startsWith("Answer[");
  }

  @ParameterizedTest
  @ValueSource(strings = {"help", "view", "inflight", "why", "run", "step 30", "back"})
  @DisplayName("nothing is wider than the terminal")
  void narrow(String command) {
    assertThat(COUNTING.wide(60).answerTo("goto #700", command).lines())
        .isNotEmpty()
        .allMatch(line -> line.length() <= 60);
  }
}
