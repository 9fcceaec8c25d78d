package dev.faultline.protocols.services.metrics;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.check.Ending;
import dev.faultline.check.Validation;
import dev.faultline.check.Validation.Judgement;
import dev.faultline.check.Verdict;
import dev.faultline.metrics.Threshold;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** The gates {@code timeToPage} and {@code falsePages}; times in seconds. */
class PagingGatesTest {
  private final MonitoredRun run = new MonitoredRun();

  private Judgement timeToPage(String limit) {
    return new TimeToPageThreshold(Optional.empty(), Threshold.parse(limit)).judge(run.ending());
  }

  private Judgement timeToPage(String fault, String limit) {
    return new TimeToPageThreshold(Optional.of(fault), Threshold.parse(limit)).judge(run.ending());
  }

  private Judgement falsePages(String limit) {
    return new FalseAlertThreshold(Threshold.parse(limit)).judge(run.ending());
  }

  private static void assertJudged(Judgement judgement, Verdict verdict, String why) {
    assertThat(judgement.why()).contains(why);
    assertThat(judgement.verdict()).isEqualTo(verdict);
  }

  @Test
  void theSlowestPageIsJudged() {
    run.outage("a", 10, 20).page("Errors", 12, 22, 0).outage("b", 50, 60).page("Errors", 58, 62, 0);

    String measured = "the crash fault at 50s paged after 8s";
    assertJudged(timeToPage("<= 8s"), Verdict.PASS, measured);
    assertJudged(timeToPage("< 8s"), Verdict.VIOLATION, measured + ", expected < 8s");
    assertJudged(timeToPage("a", "< 8s"), Verdict.PASS, "the crash fault at 10s paged after 2s");
  }

  @Test
  void aDipThatNeverPagesIsAViolation() {
    // The message is the signature of stored failures, so its words must not change.
    run.outage("a", 10, 20).page("Errors", 12, 22, 0).outage("b", 50, 55);

    assertJudged(
        timeToPage("< 30s"),
        Verdict.VIOLATION,
        "the crash fault at 50s never paged, expected < 30s");
  }

  @Test
  void aRunThatEndsBeforeThePageIsDueIsUndecided() {
    run.outage("a", 90, 95);

    assertJudged(
        timeToPage("< 30s"),
        Verdict.UNDECIDED,
        "the run ended too soon after the crash fault at 90s to wait for a page");
    assertThat(timeToPage("< 10s").verdict()).isEqualTo(Verdict.VIOLATION);
  }

  @Test
  void aPendingPageDoesNotHideALateOne() {
    run.outage("a", 10, 50).page("Errors", 45, 55, 0).outage("b", 90, 95);

    assertJudged(
        timeToPage("< 30s"),
        Verdict.VIOLATION,
        "the crash fault at 10s paged after 35s, expected < 30s");
  }

  @Test
  void aFaultWithoutADipMustPageOnlyIfTheGateNamesIt() {
    run.harmlessFault("a", 10, 20);

    assertJudged(
        timeToPage("< 30s"),
        Verdict.UNDECIDED,
        "no fault caused a drop in availability with lost requests");
    assertThat(timeToPage("a", "< 30s").verdict()).isEqualTo(Verdict.VIOLATION);
    assertJudged(timeToPage("b", "< 30s"), Verdict.UNDECIDED, "the fault b had no effect");
  }

  @Test
  void onlyPagesThatNoFaultExplainsAreFalse() {
    run.outage("a", 10, 20).page("Errors", 12, 22, 0);
    assertJudged(falsePages("< 1"), Verdict.PASS, "no page was false");

    run.page("Noisy", 50, 55, 0);
    assertJudged(
        falsePages("< 1"), Verdict.VIOLATION, "1 page was false, Noisy at 50s, expected < 1");

    run.page("Errors", 70, 75, 0);
    assertJudged(falsePages("<= 2"), Verdict.PASS, "2 pages were false, first Noisy at 50s");
  }

  @Test
  void bothAreUndecidedWithoutMonitoring() {
    Ending ending = run.outage("a", 10, 20).withoutMonitoring();

    for (Validation gate :
        List.of(
            new FalseAlertThreshold(Threshold.parse("< 1")),
            new TimeToPageThreshold(Optional.empty(), Threshold.parse("< 1s")))) {
      assertJudged(gate.judge(ending), Verdict.UNDECIDED, "the system has no monitoring");
    }
  }
}
