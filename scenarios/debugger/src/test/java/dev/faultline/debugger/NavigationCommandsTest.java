package dev.faultline.debugger;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class NavigationCommandsTest {
  private static final Talk COUNTING = Talk.about(Talk.COUNTING);
  private static final Talk CALM = Talk.about(Talk.CALM);

  @Test
  @DisplayName("an event is told the same, whichever way led to it")
  void everyWay() {
    String event = COUNTING.answerTo("goto #500");

    assertThat(event).startsWith("#500  0.9").contains("appended entry");
    assertThat(COUNTING.answerTo("goto #499", "step")).isEqualTo(event);
    assertThat(COUNTING.answerTo("goto #501", "back")).isEqualTo(event);
    assertThat(COUNTING.answerTo("step 510", "back 20")).isEqualTo(event);
    assertThat(COUNTING.answerTo("next violation", "back 300", "goto #100", "goto #500"))
        .isEqualTo(event);
  }

  @Test
  @DisplayName("next stops at the first fact of a kind, and at the violation")
  void next() {
    assertThat(COUNTING.answerTo("next BecameLeader"))
        .startsWith("#62 ")
        .contains("n3 became leader of term 1");
    assertThat(COUNTING.answerTo("next n5 BecameLeader")).contains("n5 became leader of term 3");
    assertThat(COUNTING.answerTo("next violation"))
        .startsWith("#905 ")
        .contains("VIOLATION after 905 events")
        .contains("raft/commit-own-term: n5, leader of term 3, committed entry 16 of term 1");
  }

  @Test
  @DisplayName("run stops where a node reports the fact of a break, until it is over")
  void breaks() {
    assertThat(COUNTING.answerTo("break when n5 BecameLeader", "run"))
        .contains("n5 became leader of term 3");
    assertThat(COUNTING.answerTo("break when n5 BecameLeader", "run", "run")).contains("VIOLATION");
    assertThat(COUNTING.answerTo("break when BecameLeader", "break", "run")).contains("VIOLATION");
  }

  @Test
  @DisplayName("a moment is after everything that happens up to then")
  void moment() {
    String at = CALM.answerTo("goto 500ms");
    String after = CALM.answerTo("goto 500ms", "step");

    assertThat(time(at)).isLessThanOrEqualTo(0.5);
    assertThat(time(after)).isGreaterThan(0.5);
    assertThat(CALM.answerTo("goto 900ms", "goto 500ms")).isEqualTo(at);
  }

  @Tag("system")
  @Test
  @DisplayName("late in a long run the way back is the same")
  void far() {
    Talk busy =
        Talk.about(
            """
            name: busy
            duration: 60s
            system: { protocol: raft, nodes: 5 }
            workload: { service: kv, clients: 8, rate: 200/s }
            """);
    String event = busy.answerTo("goto #120000");

    assertThat(event).startsWith("#120000 ");
    assertThat(busy.answerTo("goto #120002", "back", "back")).isEqualTo(event);
    assertThat(busy.answerTo("goto #125000", "goto #120000")).isEqualTo(event);
  }

  private static double time(String shown) {
    return Double.parseDouble(shown.split(" +")[1]);
  }

  @Test
  @DisplayName("the recovery after the faults is gone through like everything before")
  void recovery() {
    String end = CALM.answerTo("run");
    assertThat(end).contains("PASS after ");

    assertThat(time(CALM.answerTo("run", "back 3"))).isGreaterThan(1);
  }

  @ParameterizedTest(name = "{0}")
  @CsvSource(
      delimiter = '|',
      value = {
        "stepp | there is no command 'stepp'; did you mean 'step'?",
        "step x | expected a number of events, got 'x'",
        "step 0 | expected a number of events, got '0'",
        "step 1 2 | '2' is an unexpected extra argument",
        "next | expected a fact such as BecameLeader, or 'violation'",
        "next BecomeLeader | there is no fact 'BecomeLeader'; did you mean 'BecameLeader'?",
        "next m2 BecameLeader | there is no node 'm2'; did you mean 'n2'?",
        "break when m2 BecameLeader | there is no node 'm2'; did you mean 'n2'?",
        "back | cannot go back: this is the start of the run",
        "goto 5 | expected a time such as 12.4s or an event such as #905, got '5'",
        "goto 1h | there is nothing at 3600.000 s; the run ends at 1.006 s",
        "view n4 | there is no node 'n4'; did you mean 'n1'?",
      })
  @DisplayName("a mistake is answered in one line")
  void mistakes(String typed, String answer) {
    assertThat(CALM.answerTo(typed)).isEqualTo(answer + "\n");
  }

  @Test
  @DisplayName("after an event that does not exist the run stands where it stood")
  void outside() {
    assertThat(COUNTING.answerTo("goto #9999"))
        .isEqualTo("there is no event 9999; the run ends with event 905\n");
    assertThat(COUNTING.answerTo("goto #499", "goto #9999", "step")).startsWith("#500 ");
  }
}
