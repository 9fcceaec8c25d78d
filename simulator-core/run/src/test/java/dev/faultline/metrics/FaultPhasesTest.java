package dev.faultline.metrics;

import static dev.faultline.metrics.Behaviour.failing;
import static dev.faultline.metrics.Behaviour.taking;
import static dev.faultline.metrics.Histories.millis;
import static dev.faultline.metrics.ScriptedRun.END;
import static dev.faultline.metrics.ScriptedRun.run;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import dev.faultline.check.Ending;
import dev.faultline.metrics.FaultPhases.LatencyRise;
import dev.faultline.metrics.FaultPhases.Phase;
import dev.faultline.servicelevel.PhaseFigures;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Latency and throughput before, during and after a fault. */
class FaultPhasesTest {
  private static List<FaultPhases> phases(ScriptedRun run) {
    Ending ending = run.ending();
    return FaultImpact.of(ending).stream().map(impact -> new FaultPhases(impact, ending)).toList();
  }

  /** Returns {@code p99 10 -> 20} in milliseconds, or an empty text. */
  private static String text(Optional<LatencyRise> rise) {
    return rise.map(it ->
            "p" + it.percent() + " " + it.normal() / millis(1) + " -> " + it.nanos() / millis(1))
        .orElse("");
  }

  private static List<String> rises(ScriptedRun run) {
    return phases(run).stream().map(each -> text(each.riseDuring())).toList();
  }

  private static String lastingRise(ScriptedRun run) {
    return text(phases(run).getLast().lastingRise());
  }

  /** Operations take 10 ms. */
  private static ScriptedRun steady() {
    return run(taking(0, END, 10)).withRecovery();
  }

  @Test
  void theOuterPhasesReachToTheNearestChangeOfAnotherFault() {
    List<FaultPhases> phases = phases(run().crash(1000, 2000).crash(3000, 5000).crash(8000, END));

    assertThat(Stream.of(Phase.values()).map(phase -> phases.get(1).of(phase).orElseThrow()))
        .extracting(PhaseFigures::from, PhaseFigures::to)
        .containsExactly(
            tuple(millis(2000), millis(3000)),
            tuple(millis(3000), millis(5000)),
            tuple(millis(5000), millis(8000)));
    assertThat(phases.getLast().of(Phase.AFTER)).isEmpty();
    assertThat(phases(run().withoutLoad(3000, 4000).crash(3000, 4000)).getFirst().of(Phase.DURING))
        .isEmpty();
    assertThat(Phase.DURING.key()).isEqualTo("during");
  }

  @Test
  void eachRegionHasItsOwnFigures() {
    FaultPhases phases =
        phases(
                run(taking(0, END, 8).every(20))
                    .regions("east", "west")
                    .crash(2000, 3000, failing(2000, 3000).every(20)))
            .getFirst();

    assertThat(phases.of(Phase.DURING, "east").orElseThrow().availability()).contains(0.0);
    assertThat(phases.of(Phase.DURING, "west").orElseThrow().availability()).contains(1.0);
    assertThat(phases.normalDuring("east").mean()).isEqualTo(millis(8));
  }

  @ParameterizedTest
  @CsvSource({
    "4000, 10,  21, p99 10 -> 21",
    "4000, 10,  19, ''",
    "2990, 10,  21, p50 10 -> 21",
    "4000, 200, 21, p99 10 -> 21",
    "3800, 200, 21, ''",
    "2200, 10,  21, ''"
  })
  void aRiseDoublesAPercentileOfEnoughOperations(long end, long every, long latency, String rise) {
    assertThat(rises(steady().fault("slow", 2000, end, taking(2000, end, latency).every(every))))
        .containsExactly(rise);
  }

  /** With 100 operations in each run, four standard errors of the median are 28.3 of them. */
  @ParameterizedTest
  @CsvSource({"79, true", "78, false"})
  void aRiseOfTheMedianMustBeSignificant(int slower, boolean isRise) {
    ScriptedRun run =
        run(taking(0, END, 10), taking(0, END, 40).every(100))
            .withRecovery()
            .fault(
                "slow", 2000, 3000, taking(2000, 3000, 10), taking(2000, 2000 + 10L * slower, 30));

    assertThat(rises(run)).containsExactly(isRise ? "p50 10 -> 30" : "");
  }

  @Test
  void aLatencyThatWasAsHighBeforeIsNoRiseButStillSlow() {
    List<FaultPhases> phases =
        phases(
            steady()
                .fault("slow", 1000, 2000, taking(1000, 7000, 30))
                .fault("slow", 4000, 6000)
                .fault("slow", 8000, 9000));

    assertThat(phases)
        .extracting(each -> each.riseDuring().isPresent())
        .containsExactly(true, false, false);
    assertThat(phases).extracting(FaultPhases::isSlowDuring).containsExactly(true, true, false);
  }

  @Test
  void aRiseDuringOverlappingFaultsNamesBoth() {
    ScriptedRun run =
        steady()
            .fault("slow", 2000, 6000, taking(2000, 6000, 30))
            .fault("clock", 3000, 5000)
            .fault("clock", 7000, 8000);

    assertThat(rises(run)).containsExactly("p99 10 -> 30", "", "");
    assertThat(phases(run))
        .extracting(FaultPhases::describeFaults)
        .containsExactly(
            "the fault at 2 s (while the clock fault at 3 s was active too)",
            "the fault at 3 s (while the slow fault at 2 s was active too)",
            "the fault at 7 s");
  }

  /** The second half of the time after the fault begins at 7 s. */
  @Test
  void latencyHasNotReturnedIfItStaysAFifthHigherThroughoutTheSecondHalf() {
    assertThat(lastingRise(steady().crash(2000, 4000, taking(7000, END, 13))))
        .isEqualTo("p99 10 -> 13");
    assertThat(lastingRise(steady().crash(2000, 4000, taking(7000, END, 11)))).isEmpty();
    assertThat(
            lastingRise(steady().withoutLoad(8000, 9000).crash(2000, 4000, taking(7000, END, 13))))
        .isNotEmpty();
    for (long normal : List.of(7000, 8000, 9000).stream().mapToLong(time -> time).toArray()) {
      assertThat(
              lastingRise(
                  steady()
                      .crash(2000, 4000, taking(4000, END, 13), taking(normal, normal + 1000, 10))))
          .isEmpty();
    }
  }

  @Test
  void aLastingRiseIsNotDueToAnotherFault() {
    Behaviour slower = taking(500, END, 13);

    assertThat(lastingRise(steady().crash(500, END, slower).crash(2000, 4000)))
        .as("still active")
        .isEmpty();
    assertThat(lastingRise(steady().crash(500, 1000, slower).crash(2000, 4000)))
        .as("reported for the first")
        .isEmpty();
    assertThat(lastingRise(steady().crash(500, 3000, slower).crash(2000, 4000))).isNotEmpty();
  }

  @Test
  void latencyHasSettledIfItHalvedAndIsAsLowAsWithoutFaults() {
    Behaviour aftermath = taking(4000, 7000, 50);

    assertThat(phases(steady().crash(2000, 4000, aftermath)).getFirst().settledAt(99))
        .contains(millis(10));
    assertThat(
            phases(steady().crash(2000, 4000, aftermath, taking(7000, END, 13)))
                .getFirst()
                .settledAt(99))
        .isEmpty();
    assertThat(phases(steady().crash(2000, 4000, taking(4000, 7000, 19))).getFirst().settledAt(99))
        .isEmpty();
    assertThat(
            phases(steady().withoutLoad(7000, END).crash(2000, 4000, aftermath))
                .getFirst()
                .settledAt(99))
        .isEmpty();
  }

  @Test
  void theTimeBeforeAFaultReplacesTheBaselineIfAnEarlierOneLeftTheSystemFaster() {
    Behaviour faster = taking(1000, END, 4);
    Behaviour slower = taking(5000, 7000, 10);

    assertThat(rises(steady().fault("transfer", 1000, 1100, faster).crash(5000, 7000, slower)))
        .endsWith("p99 4 -> 10");
    assertThat(
            rises(
                steady()
                    .withoutLoad(1100, 4800)
                    .fault("transfer", 1000, 1100, faster)
                    .crash(5000, 7000, slower)))
        .endsWith("p99 4 -> 10");
    assertThat(
            rises(
                steady()
                    .withoutLoad(1100, 4810)
                    .fault("transfer", 1000, 1100, faster)
                    .crash(5000, 7000, slower)))
        .endsWith("");
    assertThat(rises(steady().crash(1000, 8000, faster).crash(5000, 7000, slower))).endsWith("");
  }
}
