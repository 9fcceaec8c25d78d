package dev.faultline.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.output.support.ExitCode;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** When {@code outcomes} holds, and when it does not. */
@Tag("system")
class OutcomesGateTest extends GateScenarios {
  @Test
  void toleratedTimeoutsDoNotHideOrdersThatWereSetAside() {
    String check = "checks=[saga, { outcomes: { timedOut: \"< 50%\", setAside: \"<= 0\" } }]";
    String[] stuck = {
      check,
      "faults=[]",
      "duration=4s",
      "workload.timeout=300ms",
      "system.config.opening=100000",
      "system.config.attempts=6",
      "system.config.steps[1].refuses=20%",
      "system.config.steps[0].sticks=50%"
    };

    assertThat(run(SOLD_OUT, stuck)).startsWith("UNDECIDED").contains("may count as 'setAside'");
    assertThat(run(SOLD_OUT, check, "faults[0].for=3s", "system.config.opening=100000"))
        .startsWith("PASS");
  }

  @Test
  void ordersGoOnWhenTheirClientsCrash() {
    assertThat(
            run(
                SOLD_OUT,
                "system.config.opening=100000",
                "workload.timeout=10s",
                "system.config.steps[1].duration=300ms",
                "faults=[{ at: 5s, for: 3s, crash: { target: [shipping, c1, c2, c3, c4] } }]",
                "checks=[{ outcomes: { compensated: \"<= 0\" } }]"))
        .startsWith("UNDECIDED")
        .contains("may count as 'compensated'");
  }

  @ParameterizedTest
  @ValueSource(strings = {"0.99", "1.0"})
  void aFractionOfOutcomesIsNotTakenForANumber(String limit) {
    Shell.Answer answer =
        Shell.in(folder)
            .runText(
                FOUR_SERVERS,
                List.of(),
                "checks=[{ outcomes: { succeeded: \">= " + limit + "\" } }]");

    assertThat(answer.code()).isEqualTo(ExitCode.BAD_INPUT);
    assertThat(answer.err()).contains("a share such as '>= 99%'").hasLineCount(1);
  }

  @Test
  void ordersThatWereNeverSentCannotBeSetAside() {
    assertThat(
            run(
                SOLD_OUT,
                "system.config.opening=100000",
                "workload.rate=10/s",
                "faults=[{ at: 5s, for: 3s, crash: { target: c1 } }]",
                "checks=[{ outcomes: { setAside: \"<= 0\" } }]"))
        .startsWith("PASS");
  }

  @Test
  void errorsDoNotCountAgainstALimitOnTimeoutsInAClosedLoop() {
    assertThat(
            run(
                FOUR_SERVERS,
                "system.config.errors={ s1..s4: 3% }",
                "workload={ clients: 4, work: 5ms, timeout: 50ms }",
                "faults=[{ at: 10s, for: 20ms, crash: { target: s1 } }]",
                "checks=[{ outcomes: { timedOut: \"< 1%\" } }]"))
        .startsWith("PASS");
  }
}
