package dev.faultline.metrics;

import static dev.faultline.check.Verdict.PASS;
import static dev.faultline.metrics.Gates.assertMeasures;
import static dev.faultline.metrics.Gates.verdict;
import static dev.faultline.metrics.Gates.why;
import static dev.faultline.metrics.Histories.millis;
import static dev.faultline.metrics.ScriptedRun.span;
import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.check.Ending;
import dev.faultline.check.Verdict;
import dev.faultline.history.GaugeSeries;
import dev.faultline.history.RunMeasurements;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The fault phase lasts 100 ms, and the run 200 ms. */
class GaugeThresholdTest {
  private static GaugeThreshold duration(String limit) {
    return new GaugeThreshold("queue", GaugeThreshold.Measure.LASTS, Threshold.parse(limit));
  }

  private static GaugeThreshold most(String limit) {
    return new GaugeThreshold("queue", GaugeThreshold.Measure.MOST, Threshold.parse(limit));
  }

  /** Reads changes like {@code 10=3 20=0}, and adds a fault from 30 ms on unless it has no end. */
  private static Ending ending(String changes, long faultEnd) {
    GaugeSeries curve =
        new GaugeSeries(
            "queue",
            Stream.of(changes.split(" ", -1))
                .map(change -> change.split("=", 2))
                .map(parts ->
                    new GaugeSeries.Change(
                        millis(Long.parseLong(parts[0])), Long.parseLong(parts[1])))
                .toList());
    return new Ending(
        List.of(),
        millis(100),
        millis(200),
        0,
        0,
        List.of(new GaugeSeries("other", List.of()), curve),
        RunMeasurements.NONE,
        faultEnd == 0 ? List.of() : List.of(span("a", "crash", 30, faultEnd)));
  }

  @ParameterizedTest
  @CsvSource({
    "10=1 15=4 20=0 30=2 35=0, 4, 10ms",
    "10=1 20=0 20=2 25=0, 2, 15ms",
    "90=1 100=7 130=0, 1, 40ms",
    "10=1 12=0 100=7 190=0, 1, 2ms",
    "10=0, 0, 0ms"
  })
  void thePeakIsOfTheFaultPhaseAndAPeriodThatBeginsInItCountsToItsEnd(
      String changes, String peak, String longest) {
    assertMeasures(GaugeThresholdTest::most, ending(changes, 0), peak);
    assertMeasures(GaugeThresholdTest::duration, ending(changes, 0), longest);
  }

  @ParameterizedTest
  @CsvSource({
    "90=1, 0, UNDECIDED",
    "90=1 110=2, 0, UNDECIDED",
    "0=1, 0, UNDECIDED",
    "90=1 110=0, 99, PASS",
    "90=1 110=0, 100, UNDECIDED",
    "90=1 100=0, 100, UNDECIDED",
    "90=1 99=0, 100, PASS",
    "100=1, 100, PASS",
    "40=1 45=0 90=1 95=2 110=0, 100, PASS",
    "40=1 45=0 89=1 95=2 110=0, 100, UNDECIDED",
    "10=1 25=0 90=1 110=0, 100, UNDECIDED",
    "10=1 25=0 90=1, 0, PASS"
  })
  void aPeriodThatIsCutOffIsUndecidedUnlessItIsAtMostTwiceAsLongAsOthersUnderTheSameFaults(
      String changes, long faultEnd, Verdict expected) {
    assertThat(verdict(duration("< 1s"), ending(changes, faultEnd))).isEqualTo(expected);
    assertThat(verdict(most("< 9"), ending(changes, faultEnd))).isEqualTo(PASS);
  }

  @Test
  void aPeriodThatIsCutOffCanAlreadyMissTheLimit() {
    assertThat(why(duration("< 110ms"), ending("90=1", 100)))
        .contains("for 110ms from 90ms", "expected");
  }

  @Test
  void theResultStatesTheFigureAndTheFirstOfTheLongestPeriods() {
    Ending ending = ending("10=3 20=0 30=1 40=0", 0);

    assertThat(why(duration("< 1s"), ending)).endsWith("10ms from 10ms");
    assertThat(why(most("< 9"), ending)).endsWith("at most 3");
    assertThat(why(duration("< 1s"), ending("10=0", 0))).contains("never above 0");
    assertThat(most("< 9").describeFigure(ending)).contains("queue peaked at 3");
    assertThat(duration("< 1s").describeFigure(ending).orElseThrow()).contains("above 0 for 10 ms");
  }
}
