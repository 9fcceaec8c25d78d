package dev.faultline.metrics;

import static dev.faultline.check.Verdict.PASS;
import static dev.faultline.check.Verdict.UNDECIDED;
import static dev.faultline.check.Verdict.VIOLATION;
import static dev.faultline.metrics.Behaviour.stalling;
import static dev.faultline.metrics.Behaviour.taking;
import static dev.faultline.metrics.Behaviour.timingOut;
import static dev.faultline.metrics.Gates.assertMeasures;
import static dev.faultline.metrics.Gates.latency;
import static dev.faultline.metrics.Gates.missingEvidence;
import static dev.faultline.metrics.Gates.verdict;
import static dev.faultline.metrics.Gates.warning;
import static dev.faultline.metrics.Gates.why;
import static dev.faultline.metrics.ScriptedRun.END;
import static dev.faultline.metrics.ScriptedRun.run;
import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.check.Ending;
import dev.faultline.check.Verdict;
import dev.faultline.metrics.LatencyThreshold.Quantile;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class LatencyThresholdTest {
  /** An unanswered operation would have taken anything from its wait to forever. */
  @Test
  void aQuantileIsDecidedIfAndOnlyIfTheUnansweredOperationsCannotChangeTheVerdict() {
    Random random = new Random(1);
    for (int round = 0; round < 40; round++) {
      int size = 2 + random.nextInt(30);
      long[] least = random.longs(size, 1, 20).toArray();
      long[] most = least.clone();
      Behaviour[] answers = new Behaviour[size];
      for (int i = 0; i < size; i++) {
        boolean isAnswered = i == 0 || random.nextInt(6) > 0;
        answers[i] =
            isAnswered ? taking(10L * i, END, least[i]) : timingOut(10L * i, END, least[i]);
        most[i] = isAnswered ? least[i] : END;
      }
      Ending ending = run(answers).lasting(10L * size).withRecovery().ending();
      Arrays.sort(least);
      Arrays.sort(most);
      for (int percent : List.of(50, 90, 95)) {
        Quantile quantile = Quantile.valueOf("P" + percent);
        int rank = Math.ceilDiv(size * percent, 100) - 1;
        for (long limit : List.of(least[rank] - 1, least[rank], Math.min(most[rank], 30))) {
          Verdict below = most[rank] <= limit ? PASS : least[rank] > limit ? VIOLATION : UNDECIDED;
          assertThat(verdict(latency(quantile, "< " + limit + ".5ms"), ending))
              .as("round %d, p%d, %d.5 ms", round, percent, limit)
              .isEqualTo(below);
        }
        assertThat(latency(quantile, "< 1s").describeFigure(ending).isPresent())
            .as("round %d, p%d is exact", round, percent)
            .isEqualTo(least[rank] == most[rank]);
      }
    }
  }

  @Test
  void theMeanToleratesOnePercentOfUnansweredOperations() {
    Ending one = run(timingOut(500, 510, 102)).lasting(1000).ending();
    Ending two = run(timingOut(500, 520, 102)).lasting(1000).ending();

    assertMeasures(limit -> latency(Quantile.MEAN, limit), one, "3ms");
    assertThat(latency(Quantile.MEAN, "< 1s").describeFigure(one).orElseThrow())
        .contains("mean", "3 ms");
    assertThat(verdict(latency(Quantile.MEAN, "< 1s"), two)).isEqualTo(UNDECIDED);
    assertThat(why(latency(Quantile.MEAN, "< 1s"), two)).contains("at least 4ms", "2 unanswered");
  }

  @Test
  void onlyAPercentileNeedsAMinimumSample() {
    Ending few = run().lasting(890).ending();

    assertThat(warning(latency(Quantile.P99, "< 1s"), few)).contains("needs 100", "only 89");
    assertThat(warning(latency(Quantile.P99, "< 1s"), run().lasting(900).ending())).isEmpty();
    assertThat(warning(latency(Quantile.MEAN, "< 1s"), few)).isEmpty();
    assertThat(warning(latency(Quantile.MAX, "< 1s"), few)).isEmpty();
  }

  /** Of the measured 2 s, each client spends 160 ms on two operations. */
  @Test
  void aClosedLoopIsUndecidedIfThePercentileByTimeMissesTheLimitAfterAFault() {
    Ending ending =
        run(taking(0, END, 10))
            .crash(2000, 2160, taking(2000, 2160, 80))
            .closedLoop(2)
            .warmUp(1000)
            .lasting(3000)
            .ending();

    assertThat(missingEvidence(latency(Quantile.P95, "< 50ms"), ending))
        .endsWith("set workload.rate");
    assertThat(missingEvidence(latency(Quantile.P90, "< 50ms"), ending)).isEmpty();
    assertThat(missingEvidence(latency(Quantile.P95, "< 90ms"), ending)).isEmpty();
    assertThat(missingEvidence(latency(Quantile.P95, "> 1ms"), ending)).isEmpty();
  }

  /** A steady arrival would wait (40 × 5² + 10 × 80²) / 2 / 1 000 = 32.5 ms on average. */
  @Test
  void aClosedLoopIsUndecidedIfTheMeanResidualTimeMissesTheLimit() {
    Ending ending =
        run(taking(0, END, 5))
            .crash(200, 1000, taking(200, 1000, 80))
            .closedLoop(2)
            .lasting(1000)
            .ending();

    assertThat(missingEvidence(latency(Quantile.MEAN, "< 32ms"), ending))
        .endsWith("set workload.rate");
    assertThat(missingEvidence(latency(Quantile.MEAN, "< 33ms"), ending)).isEmpty();
  }

  @Test
  void aClosedLoopPassesIfTheLimitAllowsItsWaitsOrNoFaultOrOutageExplainsThem() {
    Ending stalled =
        run(taking(0, END, 50)).closedLoop(1).crash(2000, 4000, stalling(2000, 4000)).ending();
    Ending scattered =
        run(taking(0, END, 10), taking(0, END, 80).every(400)).closedLoop(1).ending();

    assertThat(verdict(latency(Quantile.P95, "< 3s"), stalled)).isEqualTo(PASS);
    assertThat(verdict(latency(Quantile.P95, "< 1s"), stalled)).isEqualTo(UNDECIDED);
    assertThat(verdict(latency(Quantile.P95, "< 50ms"), scattered)).isEqualTo(PASS);
  }

  @Test
  void aClosedLoopIsUndecidedIfItWaitedForLossesForMoreThanTheToleratedShareOfTheTime() {
    Ending ending =
        run(taking(0, END, 50))
            .closedLoop(1)
            .crash(2000, 2800, timingOut(2000, 2800, 800))
            .ending();

    assertThat(missingEvidence(latency(Quantile.P95, "< 1s"), ending))
        .endsWith("set workload.rate");
    assertThat(missingEvidence(latency(Quantile.P90, "< 1s"), ending)).isEmpty();
  }

  /**
   * The histogram reports 10 ms as 10.002 ms. The longer run has too many latencies to list them by
   * default.
   */
  @ParameterizedTest
  @ValueSource(longs = {1000, 30_000})
  void aPercentileIsExactAtItsLimit(long duration) {
    Ending ending =
        run(taking(0, duration, 10), taking(0, duration, 20).every(100))
            .lasting(duration)
            .withRecovery()
            .ending();

    assertThat(verdict(latency(Quantile.P50, "<= 10ms"), ending)).isEqualTo(PASS);
    assertThat(verdict(latency(Quantile.P50, "< 10.001ms"), ending)).isEqualTo(PASS);
    assertThat(verdict(latency(Quantile.P50, "< 10ms"), ending)).isEqualTo(VIOLATION);
    assertThat(verdict(latency(Quantile.P50, "> 10ms"), ending)).isEqualTo(VIOLATION);
  }
}
