package dev.faultline.metrics;

import static dev.faultline.check.Verdict.PASS;
import static dev.faultline.check.Verdict.UNDECIDED;
import static dev.faultline.check.Verdict.VIOLATION;
import static dev.faultline.metrics.Behaviour.failing;
import static dev.faultline.metrics.Behaviour.stalling;
import static dev.faultline.metrics.Behaviour.suspecting;
import static dev.faultline.metrics.Behaviour.taking;
import static dev.faultline.metrics.Gates.missingEvidence;
import static dev.faultline.metrics.Gates.timeToDetect;
import static dev.faultline.metrics.Gates.verdict;
import static dev.faultline.metrics.Gates.warning;
import static dev.faultline.metrics.Gates.why;
import static dev.faultline.metrics.ScriptedRun.END;
import static dev.faultline.metrics.ScriptedRun.run;
import static dev.faultline.metrics.ScriptedRun.span;
import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.check.Ending;
import dev.faultline.fault.FaultSpan;
import org.junit.jupiter.api.Test;

/** When {@code timeToDetect} needs a fault, or each of its nodes, to be noticed. */
class TimeToDetectTest {
  private static final FaultSpan ON_TWO_NODES = span("a", "network", 1000, 9000, "n1", "n2");

  @Test
  void anUnnoticedFaultPassesOnlyIfServiceIsBackWithinTheLimit() {
    Ending ending = run().crash(2000, 6000, failing(2000, 2500)).crash(8000, 9000).ending();

    assertThat(warning(timeToDetect("<= 502ms"), ending)).isEmpty();
    assertThat(why(timeToDetect("< 502ms"), ending))
        .contains("at 2s: no detection within 4s", "expected");
  }

  @Test
  void anUnnoticedFaultThatKeepsResponsesSlowMissesTheLimit() {
    Ending ending = run().fault("slow", 2000, 6000, taking(2000, 5000, 150).every(20)).ending();

    assertThat(verdict(timeToDetect("< 2s"), ending)).isEqualTo(VIOLATION);
    assertThat(warning(timeToDetect("< 3500ms"), ending)).isEmpty();
  }

  @Test
  void withoutRecoveryTimesAnUnnoticedFaultMustBeOverWithinTheLimit() {
    ScriptedRun run = run().withLongOperations().crash(1000, 2000, suspecting(1100, "n1"));

    assertThat(
            verdict(
                timeToDetect("< 1s"),
                run.crash(2000, 3000).crash(3000, END, suspecting(3100, "n1")).ending()))
        .isEqualTo(VIOLATION);
    assertThat(verdict(timeToDetect("<= 1s"), run.ending())).isEqualTo(PASS);
    assertThat(
            verdict(
                timeToDetect("< 9s"),
                run()
                    .withLongOperations()
                    .crash(1000, 2000, suspecting(1100, "n1"))
                    .crash(2000, END)
                    .ending()))
        .isEqualTo(UNDECIDED);
  }

  @Test
  void anUnnoticedFaultIsUndecidedIfItsRecoveryIs() {
    Behaviour stall = stalling(2000, 2060);

    assertThat(missingEvidence(timeToDetect("< 50ms"), run().crash(2000, 2060, stall).ending()))
        .contains("slo.latency");
    assertThat(
            warning(
                timeToDetect("< 50ms"),
                run().crash(2000, 2060, stall, suspecting(2010, "n1")).ending()))
        .isEmpty();
  }

  @Test
  void aNodeThatIsNeverSuspectedMissesTheLimitIfServiceStaysDegraded() {
    Behaviour first = suspecting(1100, "n1");
    Behaviour degraded = failing(1000, 7000);

    assertThat(violationOf(first, degraded, suspecting(1200, "n3")))
        .contains("n2, hit by", "no detection");
    assertThat(violationOf(first, failing(1000, 6990)))
        .as("back before its last quarter")
        .isEmpty();
    assertThat(violationOf(first, taking(1000, 3000, 150).every(20)))
        .contains("n2, hit by", "no detection");
    assertThat(violationOf(first, degraded, suspecting(1200, "n2"))).isEmpty();
    assertThat(violationOf(suspecting(1100, "n2", "n1"), degraded))
        .as("both ends of a link")
        .isEmpty();
  }

  @Test
  void aNodeThatIsFirstSuspectedAfterTheLimitMissesTheLimitIfServiceWasNotBack() {
    Behaviour first = suspecting(1100, "n1");
    Behaviour degraded = failing(1000, 3000);

    assertThat(violationOf(first, degraded, suspecting(2001, "n2"))).contains("n2", "after 1.001s");
    assertThat(violationOf(first, degraded, suspecting(2000, "n2"), suspecting(2500, "n1")))
        .isEmpty();
    assertThat(violationOf(first, failing(1000, 1500), suspecting(2001, "n2"))).isEmpty();
    assertThat(violationOf(first, taking(1000, 3000, 150).every(20), suspecting(2001, "n2")))
        .contains("after 1.001s");
  }

  private static String violationOf(Behaviour... effects) {
    Ending ending = run().fault(ON_TWO_NODES, effects).ending();
    return verdict(timeToDetect("<= 1s"), ending) == VIOLATION
        ? why(timeToDetect("<= 1s"), ending)
        : warning(timeToDetect("<= 1s"), ending);
  }

  @Test
  void aFaultThatIsOverAtTheLimitNeededNoDetection() {
    assertThat(warning(timeToDetect("<= 60ms"), run().crash(2000, 2060).ending())).isEmpty();
  }
}
