package dev.faultline.metrics;

import static dev.faultline.check.Verdict.PASS;
import static dev.faultline.check.Verdict.UNDECIDED;
import static dev.faultline.check.Verdict.VIOLATION;
import static dev.faultline.metrics.Behaviour.answering;
import static dev.faultline.metrics.Behaviour.clientDown;
import static dev.faultline.metrics.Behaviour.failing;
import static dev.faultline.metrics.Behaviour.neverStarting;
import static dev.faultline.metrics.Behaviour.ordering;
import static dev.faultline.metrics.Behaviour.reporting;
import static dev.faultline.metrics.Behaviour.stalling;
import static dev.faultline.metrics.Behaviour.taking;
import static dev.faultline.metrics.Behaviour.timingOut;
import static dev.faultline.metrics.Gates.assertMeasures;
import static dev.faultline.metrics.Gates.missingEvidence;
import static dev.faultline.metrics.Gates.outcomes;
import static dev.faultline.metrics.Gates.verdict;
import static dev.faultline.metrics.Gates.warning;
import static dev.faultline.metrics.Gates.why;
import static dev.faultline.metrics.ScriptedRun.END;
import static dev.faultline.metrics.ScriptedRun.run;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import dev.faultline.check.Ending;
import dev.faultline.history.BusinessOutcome;
import dev.faultline.history.OperationClass;
import dev.faultline.history.Outcome;
import dev.faultline.trace.DeadLetterFact;
import dev.faultline.trace.Fact;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class OperationOutcomeThresholdTest {
  private record Escalated() implements DeadLetterFact {}

  /** Returns 100 operations, which are completed orders unless listed: {@code failed 3}. */
  private static Ending hundredWith(String counts) {
    List<Behaviour> all = new ArrayList<>(List.of(ordering(0, END, BusinessOutcome.COMPLETED)));
    long from = 300;
    for (String each : counts.split(", ", -1)) {
      String[] words = each.split(" ", 2);
      int count = Integer.parseInt(words[1]);
      long to = from + 10L * count;
      all.add(
          switch (words[0]) {
            case "failed" -> failing(from, to);
            case "timedOut" -> timingOut(from, to, 50);
            case "openAtEnd" -> taking(from, to, END);
            case "neverStarted" -> neverStarting(from, to);
            case "clientDown" -> clientDown(from, to);
            case "clientDied" ->
                answering(from, to, new Outcome.Unknown<>(), OperationClass.CLIENT_DIED);
            case "refused" -> ordering(from, to, BusinessOutcome.REFUSED);
            case "compensated" -> ordering(from, to, BusinessOutcome.COMPENSATED);
            case "setAside" -> ordering(from, to, BusinessOutcome.SET_ASIDE);
            case "escalations" ->
                reporting(from, Collections.nCopies(count, new Escalated()).toArray(Fact[]::new));
            default -> throw new IllegalArgumentException(each);
          });
      from = to;
    }
    return run(all.toArray(Behaviour[]::new)).lasting(1000).ending();
  }

  @Test
  void eachOutcomeIsLimitedAsANumberOrAsAShareOfAllOperations() {
    Ending ending = hundredWith("failed 1, refused 2, compensated 4, setAside 8");

    Map.of(
            "failed",
            9,
            "refused",
            2,
            "timedOut",
            4,
            "compensated",
            4,
            "setAside",
            8,
            "succeeded",
            85,
            "completed",
            85)
        .forEach((key, count) -> {
          assertMeasures(limit -> outcomes(key + " " + limit), ending, count.toString());
          assertMeasures(limit -> outcomes(key + " " + limit), ending, count + "%");
        });
  }

  @Test
  void aViolationShowsOnlyTheLimitsThatAreMissed() {
    Ending ending = hundredWith("failed 3, refused 2");

    assertThat(why(outcomes("failed < 3, refused < 7"), ending))
        .contains("of 100", "failed 3 (3%), expected < 3")
        .doesNotContain("refused", "7");
    assertThat(outcomes("failed < 4, refused < 7").describeFigure(ending).orElseThrow())
        .contains("failed 3", "refused 2");
  }

  /** The limit must leave room for the operations of unknown outcome that no other limit covers. */
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          failed 3, openAtEnd 2 | failed | 5 |
          timedOut 3, openAtEnd 2, clientDied 1 | timedOut | 6 |
          failed 3, openAtEnd 2, clientDied 1 | failed | 4 | openAtEnd <= 2
          failed 3, openAtEnd 2, clientDied 1, clientDown 4 | failed | 5 | clientDied <= 5
          failed 3, openAtEnd 1, neverStarted 2 | failed | 6 |
          failed 3, openAtEnd 1, neverStarted 2 | failed | 4 | neverStarted <= 2
          refused 3, openAtEnd 1, neverStarted 2 | refused | 5 |
          compensated 2, timedOut 3, openAtEnd 1 | compensated | 6 |
          timedOut 3, clientDied 2, clientDown 4 | compensated | 5 |
          timedOut 3, clientDied 2, clientDown 4 | compensated | 3 | clientDied <= 6
          timedOut 3, clientDied 2, escalations 4 | compensated | 2 | timedOut <= 9
          setAside 1, timedOut 3, clientDied 1, escalations 3 | setAside | 3 | timedOut <= 9, \
          clientDied <= 1
          setAside 1, timedOut 3, clientDied 1, escalations 9 | setAside | 5 | timedOut <= 9, \
          clientDied <= 1
          """)
  void aLimitIsUndecidedIfUnknownOutcomesCouldExceedIt(
      String counts, String key, int atWorst, String others) {
    Ending ending = hundredWith(counts);
    String rest = others == null ? "" : ", " + others;

    assertThat(verdict(outcomes(key + " <= " + atWorst + rest), ending)).isEqualTo(PASS);
    assertThat(verdict(outcomes(key + " < " + atWorst + rest), ending)).isEqualTo(UNDECIDED);
  }

  @Test
  void aMinimumOfSuccessesCoversEveryUnknownOutcome() {
    Ending ending = hundredWith("failed 1, openAtEnd 2, neverStarted 3");

    assertThat(verdict(outcomes("failed <= 1, succeeded >= 94"), ending)).isEqualTo(PASS);
    assertThat(verdict(outcomes("failed <= 1, completed >= 94%"), ending)).isEqualTo(PASS);
    assertThat(verdict(outcomes("failed <= 1, succeeded <= 100"), ending)).isEqualTo(UNDECIDED);
    assertThat(verdict(outcomes("failed < 1"), ending)).isEqualTo(VIOLATION);
    assertThat(why(outcomes("failed < 9"), ending)).contains("3 never started");
    assertThat(why(outcomes("neverStarted < 9"), ending)).doesNotContain("because");
  }

  /** The start-up has 30 failures and the first success. */
  @Test
  void onlyAMinimumCountIncludesTheStartUp() {
    Ending ending = run(failing(0, 300)).lasting(1000).ending();

    assertThat(verdict(outcomes("succeeded >= 70"), ending)).isEqualTo(PASS);
    assertThat(why(outcomes("succeeded > 70"), ending))
        .contains("succeeded 69", "1 in the start-up", "expected > 70");
    assertThat(why(outcomes("succeeded >= 100%"), ending)).doesNotContain("start-up", "expected");
    assertThat(warning(outcomes("failed < 1"), ending)).isEmpty();
  }

  @Test
  void noCountIncludesTheWarmUp() {
    Ending ending = run(failing(100, 300)).warmUp(500).lasting(1000).ending();

    assertThat(verdict(outcomes("succeeded >= 50"), ending)).isEqualTo(PASS);
    assertThat(verdict(outcomes("succeeded > 50"), ending)).isEqualTo(VIOLATION);
    assertThat(verdict(outcomes("failed < 1"), run().warmUp(1000).lasting(1000).ending()))
        .isEqualTo(UNDECIDED);
  }

  /** Errors take a tenth of the time, and half of them set an order aside. */
  @ParameterizedTest
  @CsvSource({
    "failed < 9%, failed < 11%",
    "setAside < 4%, setAside < 6%",
    "succeeded > 91%, succeeded > 89%",
    "failed < 9%, failed < 9",
    "failed < 9%, refused < 9%"
  })
  void aClosedLoopIsUndecidedIfAShareOfItsTimeWouldMissTheLimit(String weak, String strong) {
    Ending ending =
        run(
                taking(0, END, 10),
                failing(500, END).every(500).after(50),
                ordering(1500, END, BusinessOutcome.SET_ASIDE).every(500).after(50))
            .closedLoop(1)
            .warmUp(500)
            .lasting(2500)
            .ending();

    assertThat(missingEvidence(outcomes(weak), ending)).contains("set workload.rate");
    assertThat(missingEvidence(outcomes(strong), ending)).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({
    "succeeded > 150, succeeded >= 150",
    "timedOut < 50, timedOut <= 50",
    "openAtEnd < 50, refused < 50"
  })
  void successesInTheRecoveryPhaseDecideNoLimitThatAsManyLossesWouldMiss(
      String weak, String strong) {
    Ending ending =
        run().lasting(2000).withRecovery().crash(1500, 2000, stalling(1500, 2500)).ending();

    assertThat(missingEvidence(outcomes(weak), ending)).contains("50 operations");
    assertThat(missingEvidence(outcomes(strong), ending)).isEmpty();
  }

  @Test
  void aShareNeedsAMinimumSample() {
    Ending ending = run().lasting(890).ending();

    assertThat(warning(outcomes("failed < 1%"), ending)).contains("needs 100", "only 89");
    assertThat(warning(outcomes("succeeded > 99%"), ending)).contains("needs 100");
    assertThat(warning(outcomes("failed < 2%"), ending)).isEmpty();
  }

  @Test
  void limitsNeedAKnownOutcomeAndANumberOrShare() {
    assertThatIllegalArgumentException().isThrownBy(() -> outcomes("lost < 1"));
    assertThatIllegalArgumentException().isThrownBy(() -> outcomes("failed < 1s"));
    assertThatIllegalArgumentException().isThrownBy(() -> new OperationOutcomeThreshold(List.of()));
  }
}
