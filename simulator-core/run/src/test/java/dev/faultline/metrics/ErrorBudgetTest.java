package dev.faultline.metrics;

import static dev.faultline.check.Verdict.PASS;
import static dev.faultline.check.Verdict.UNDECIDED;
import static dev.faultline.check.Verdict.VIOLATION;
import static dev.faultline.metrics.Behaviour.failing;
import static dev.faultline.metrics.Behaviour.taking;
import static dev.faultline.metrics.Gates.errorBudget;
import static dev.faultline.metrics.Gates.verdict;
import static dev.faultline.metrics.Gates.warning;
import static dev.faultline.metrics.Gates.why;
import static dev.faultline.metrics.ScriptedRun.END;
import static dev.faultline.metrics.ScriptedRun.run;
import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.check.Ending;
import dev.faultline.metrics.ErrorBudget.Usage;
import dev.faultline.values.Share;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.Test;

class ErrorBudgetTest {
  /** At 100 operations a second, the budget is 1 000 operations. */
  private static ScriptedRun budgeted(Behaviour... withoutFaults) {
    return run(withoutFaults).sloAvailability("99.9%", Duration.ofSeconds(10_000));
  }

  private static ErrorBudget budget(ScriptedRun run) {
    return ErrorBudget.of(run.ending()).orElseThrow();
  }

  @Test
  void theBudgetIsTheAllowedShareOfAWindowAtTheMeasuredRate() {
    ErrorBudget budget = budget(budgeted().lasting(3000).warmUp(1000).withoutLoad(1000, 2000));

    assertThat(budget.operations()).isEqualTo(500);
    assertThat(budget.objective()).isEqualTo(Share.parse("99.9%"));
    assertThat(budget.describe()).startsWith("500 errors").contains("99.9").doesNotContain("day");
    assertThat(
            budget(run().lasting(100).sloAvailability("99.999%", Duration.ofDays(2)).sloLatency(50))
                .describe())
        .contains("173 lost or slow", "2 days");
  }

  @Test
  void theGateLimitsTheFaultThatUsesMost() {
    Ending ending =
        budgeted()
            .crash(1000, 2000, failing(1000, 1300))
            .crash(4000, 5000, failing(4000, 4500))
            .ending();
    ErrorBudget budget = ErrorBudget.of(ending).orElseThrow();

    assertThat(budget.usedBy(FaultImpact.of(ending).getFirst()))
        .contains(new Usage(30, 0.03, false));
    assertThat(budget.worst()).contains(new Usage(50, 0.05, false));
    assertThat(warning(errorBudget("<= 5%"), ending)).isEmpty();
    assertThat(verdict(errorBudget("< 5%"), ending)).isEqualTo(VIOLATION);
    assertThat(why(errorBudget("< 9%"), ending)).contains("at 4s used 5%");
    assertThat(why(errorBudget("> 4%"), ending)).contains("at 1s used 3%", "expected > 4%");
  }

  /** The fault also delays the two operations that are in progress at its start. */
  @Test
  void slowOperationsCountOnlyUnderAStatedLatency() {
    ScriptedRun run = budgeted().crash(2000, 3000, taking(1980, 2400, 300), failing(2400, 2500));

    assertThat(budget(run).worst().orElseThrow().operations()).isEqualTo(10);
    assertThat(budget(run.sloLatency(200)).worst().orElseThrow().operations()).isEqualTo(52);
  }

  @Test
  void aFaultWithoutARecoveryUsesAtLeastItsLosses() {
    Ending ending =
        budgeted()
            .crash(1000, 3000, failing(1000, 2500))
            .crash(9000, END, failing(9000, END))
            .ending();

    assertThat(ErrorBudget.of(ending).orElseThrow().worst().orElseThrow().describe())
        .startsWith(">= 15");
    assertThat(verdict(errorBudget("< 20%"), ending)).isEqualTo(UNDECIDED);
    assertThat(why(errorBudget("< 20%"), ending)).contains("at 9s used at least 10%");
    assertThat(verdict(errorBudget("< 12%"), ending)).isEqualTo(VIOLATION);
    assertThat(verdict(errorBudget("> 5%"), ending)).isEqualTo(PASS);
    assertThat(new Usage(1, 0.15, false).describe()).startsWith("15");
  }

  /** The last quarter of the fault begins at 8 s. */
  @Test
  void errorsInTheLastQuarterOfAFaultThatLastsToTheEndMakeALowerBound() {
    assertThat(isLowerBound(budgeted().crash(2000, END, failing(8000, 8010)))).isTrue();
    assertThat(isLowerBound(budgeted().crash(2000, END, failing(7990, 8000)))).isFalse();
    assertThat(isLowerBound(budgeted().crash(2000, 9000, failing(8500, 8510)))).isFalse();
    assertThat(isLowerBound(budgeted(failing(8000, 8010)).crash(2000, END))).isFalse();
    assertThat(isLowerBound(budgeted().crash(2000, END, failing(8000, 8500))))
        .as("a dip that ended")
        .isFalse();
    assertThat(isLowerBound(budgeted().crash(2000, END, taking(8000, 8010, 150)))).isFalse();
    assertThat(isLowerBound(budgeted().sloLatency(50).crash(2000, END, taking(8000, 8010, 60))))
        .isTrue();
  }

  private static boolean isLowerBound(ScriptedRun run) {
    return budget(run).worst().orElseThrow().isLowerBound();
  }

  /** The baseline loses 5 of 500 operations, which is a quarter of the 4 % allowed. */
  @Test
  void eventsFitIntoWhatTheBaselineLeavesOfTheBudget() {
    ErrorBudget budget =
        budget(
            run(failing(0, END).every(1000))
                .warmUp(5000)
                .sloAvailability("96%", Duration.ofSeconds(250))
                .crash(6200, 6800, failing(6200, 6700)));

    assertThat(budget.usedWithoutFaults()).isEqualTo(0.25);
    assertThat(budget.eventsThatFit(budget.worst().orElseThrow())).contains(15L);
    assertThat(budget.eventsThatFit(new Usage(0, 0, false))).isEmpty();
  }

  @Test
  void simultaneousFaultsAreJudgedTogether() {
    Ending ending =
        budgeted()
            .crash(2000, 3000, failing(2000, 2300))
            .crash(2000, 3000, failing(2300, 2900))
            .ending();

    assertThat(why(errorBudget("< 9%"), ending))
        .contains("faults at 2s together used 9%", "expected");
    assertThat(verdict(errorBudget("<= 9%"), ending)).isEqualTo(PASS);
  }

  @Test
  void theGateIsUndecidedWithoutAnObjectiveARateOperationsOrFaults() {
    Map.of(
            "slo.availability",
            run(),
            "closed loop",
            budgeted().closedLoop(1),
            "no operations",
            budgeted().withoutLoad(0, END),
            "no fault",
            budgeted().withoutLoad(50, END).crash(100, 150))
        .forEach((reason, run) -> {
          Ending ending = run.lasting(200).ending();
          assertThat(verdict(errorBudget("< 1%"), ending)).isEqualTo(UNDECIDED);
          assertThat(why(errorBudget("< 1%"), ending)).contains(reason);
        });
  }
}
