package dev.faultline.metrics;

import static dev.faultline.metrics.Behaviour.failing;
import static dev.faultline.metrics.Behaviour.serving;
import static dev.faultline.metrics.Behaviour.stalling;
import static dev.faultline.metrics.Behaviour.taking;
import static dev.faultline.metrics.Behaviour.timingOut;
import static dev.faultline.metrics.Gates.took;
import static dev.faultline.metrics.Histories.millis;
import static dev.faultline.metrics.ScriptedRun.run;
import static dev.faultline.metrics.ScriptedRun.span;
import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.check.Ending;
import dev.faultline.servicelevel.ServiceLevels;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** To which faults a dip belongs, and which faults make one incident. */
class DipAttributionTest {
  /** Returns the starts of each fault's dips, and last those of the dips without a fault. */
  private static String starts(ScriptedRun run) {
    Ending ending = run.ending();
    ServiceLevels levels = ClientStatistics.of(ending).serviceLevels();
    EarlierFaults earlier =
        new EarlierFaults(ending.faults(), levels.faults(), levels, Optional.empty());
    DipAttribution dips = DipAttribution.of(ending.faults(), levels, earlier, ServiceLevels::dips);
    return Stream.concat(
            IntStream.range(0, ending.faults().size()).mapToObj(dips::dipsOf),
            Stream.of(dips.unowned()))
        .map(own -> own.stream().map(dip -> dip.from() / millis(1)).toList())
        .toList()
        .toString();
  }

  private static List<List<Long>> incidents(ScriptedRun run) {
    return FaultImpactAnalysis.of(run.ending()).orElseThrow().incidents().stream()
        .map(
            incident -> incident.stream().map(impact -> impact.fault().from() / millis(1)).toList())
        .toList();
  }

  @Test
  void lossesOfOperationsThatTheNextFaultInterruptsAreNoDipOfAnEarlierOne() {
    Behaviour lost = timingOut(3500, 3880, 600).every(20);

    assertThat(starts(run().fault("slow", 2000, 6000).crash(4000, 5000, lost)))
        .isEqualTo("[[], [], []]");
    assertThat(starts(run().fault("slow", 2000, 6000, lost).crash(4000, 5000)))
        .isEqualTo("[[3500], [], []]");
  }

  @Test
  void aDipCanBeginWithTheOperationsThatItsFaultInterrupts() {
    assertThat(
            starts(
                run()
                    .fault(span("a.1", "crash", 1000, 2500))
                    .fault(span("a.2", "crash", 3000, 4000), timingOut(2950, 3500, 60))))
        .matches("\\[\\[], \\[29\\d\\d], \\[]]");
  }

  @Test
  void anOlderFaultKeepsTheDipsThatRecurWithoutANewerOne() {
    assertThat(
            starts(
                run()
                    .crash(500, 1000, failing(4000, 4200), failing(8000, 8200))
                    .fault("pause", 3000, 3300, failing(3000, 3200))))
        .isEqualTo("[[4000, 8000], [3000], []]");
  }

  @Test
  void aFaultThatBeginsWithinADipSharesItOnlyIfItAddsToIt() {
    assertThat(starts(run().crash(2000, 6000, failing(2000, 4000)).crash(3000, 6000)))
        .isEqualTo("[[2000], [], []]");
    assertThat(
            starts(
                run()
                    .crash(2000, 6000, failing(2000, 4000))
                    .crash(3000, 6000, failing(3000, 5000))))
        .isEqualTo("[[2000], [2000], []]");
  }

  @Test
  void aFaultThatHoldsUpEarlierOperationsIsTheOnlyCauseOfTheirDip() {
    assertThat(
            starts(run().fault("clock", 1000, 6000).crash(3000, 4000, timingOut(2500, 3500, 600))))
        .matches("\\[\\[], \\[2\\d+], \\[]]");
  }

  /** Five earlier faults have used up the reruns. */
  @ParameterizedTest
  @CsvSource({"5900, true", "6100, false"})
  void withoutARerunAnActiveFaultKeepsADipThatFollowsItsOwnWithinASecond(long next, boolean keeps) {
    ScriptedRun run = run().crash(100, 1100);
    LongStream.of(200, 300, 400, 500, 600)
        .forEach(time -> run.crash(time, time + 50, failing(time, time + 10)));
    run.crash(4000, 9000, failing(4000, 5000)).crash(next, 7000, failing(next, 7000));

    assertThat(starts(run)).endsWith((keeps ? "[4000, 5900], [" : "[4000], [") + next + "], []]");
  }

  @Test
  void anIncidentLastsUntilServiceIsBack() {
    assertThat(
            incidents(
                run()
                    .crash(1000, 1500, failing(1000, 2500))
                    .crash(2000, 2100)
                    .crash(2200, 3000, failing(2200, 3500))
                    .crash(5000, 5100)
                    .crash(6000, 6500, failing(6000, 7000))
                    .crash(6500, 8000, failing(6500, 8000))))
        .containsExactly(List.of(1000L, 2000L, 2200L), List.of(5000L), List.of(6000L, 6500L));
  }

  /** Among so many slow operations, only the rerun shows that the first six were an outage. */
  @Test
  void aBriefOutageIsADipAlthoughALaterFaultMakesMostOperationsSlow() {
    Behaviour slow = taking(2060, 6000, 400).where(time -> time % 30 != 0);
    ScriptedRun run =
        run()
            .fault("pause", 2000, 2400, stalling(2000, 2400))
            .fault("slow", 2060, 6000, serving(2060, 6000), slow);

    assertThat(run.impacts())
        .map(FaultImpact::recover)
        .containsExactly(took(60), TimeSinceFault.NO_DIP);
  }

  @Test
  void aFaultWithoutADipDoesNotEndAnIncident() {
    assertThat(
            incidents(
                run()
                    .crash(1000, 9000, failing(1000, 1500), failing(5000, 6000))
                    .crash(3000, 3100)
                    .crash(5500, 7000, failing(5500, 7000))))
        .containsExactly(List.of(1000L, 5500L), List.of(3000L));
  }
}
