package dev.faultline.metrics;

import static dev.faultline.check.Verdict.PASS;
import static dev.faultline.check.Verdict.UNDECIDED;
import static dev.faultline.check.Verdict.VIOLATION;
import static dev.faultline.metrics.Behaviour.failing;
import static dev.faultline.metrics.Behaviour.losingWrites;
import static dev.faultline.metrics.Behaviour.repeating;
import static dev.faultline.metrics.Gates.assertMeasures;
import static dev.faultline.metrics.Gates.verdict;
import static dev.faultline.metrics.Gates.why;
import static dev.faultline.metrics.ScriptedRun.END;
import static dev.faultline.metrics.ScriptedRun.run;
import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.check.Ending;
import dev.faultline.check.Validation;
import dev.faultline.check.Verdict;
import dev.faultline.history.FaultObservations;
import dev.faultline.metrics.ImpactThreshold.ExecutedTwice;
import dev.faultline.metrics.ImpactThreshold.WritesLost;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.LongFunction;
import java.util.function.LongUnaryOperator;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Lost writes and duplicate executions: their gates, and the faults that they are charged to. */
class WritesAndDuplicatesTest {
  private static Validation writesLost(String limit) {
    return new WritesLost(Threshold.parse(limit));
  }

  private static Validation executedTwice(String limit) {
    return new ExecutedTwice(Threshold.parse(limit));
  }

  /** Returns -1 for a fault that shows no count. */
  private static List<Long> charged(ScriptedRun run) {
    Ending ending = run.ending();
    FaultObservations.Counts lost = ending.readings().symptoms().writesLost().orElseThrow();
    return CausedWriteLosses.of(ending.faults(), lost, ClientStatistics.of(ending).serviceLevels())
        .stream()
        .map(count -> count.orElse(-1L))
        .toList();
  }

  private static ScriptedRun withFaults(
      int count, LongFunction<String> kind, LongFunction<Behaviour> effect) {
    ScriptedRun run = run().arrivalsEvery(1000);
    LongStream.range(0, count)
        .forEach(i -> run.fault(kind.apply(i), 100 + 10 * i, 105 + 10 * i, effect.apply(i)));
    return run;
  }

  @Test
  void theGatesCountTheWholeRun() {
    Ending ending =
        run(losingWrites(10, 2), repeating(20, 3))
            .lasting(1000)
            .crash(200, 300, losingWrites(250, 3), repeating(250, 4))
            .ending();

    assertMeasures(WritesAndDuplicatesTest::writesLost, ending, "5");
    assertMeasures(WritesAndDuplicatesTest::executedTwice, ending, "7");
    assertThat(why(executedTwice("< 9"), ending)).isEqualTo("requests executed twice: 7");
    assertThat(FaultImpact.of(ending).getFirst())
        .returns(Optional.of(3L), FaultImpact::writesLost)
        .returns(Optional.of(4L), FaultImpact::executedTwice);
  }

  @Test
  void anUpperLimitOnLostWritesIsUndecidedIfSomeMayNotHaveShown() {
    Map.of(
            "2 more writes",
            run().unsettledWrites(2),
            "only copy",
            run().fault("wipe", 200, 300),
            "before service was back",
            run().crash(500, 1000, failing(500, END)),
            "at 500ms",
            run().withoutLoad(400, END).crash(500, 1000))
        .forEach((reason, run) -> {
          Ending ending = run.lasting(1000).ending();
          assertThat(verdict(writesLost("<= 0"), ending)).isEqualTo(UNDECIDED);
          assertThat(why(writesLost("<= 0"), ending)).contains(reason);
          assertThat(verdict(writesLost(">= 0"), ending)).isEqualTo(PASS);
          assertThat(verdict(writesLost("< 0"), ending)).isEqualTo(VIOLATION);
        });
    for (ScriptedRun run :
        List.of(
            run().withRecovery().crash(500, 1000, failing(500, END)),
            run().crash(500, 1000, failing(500, 700)))) {
      assertThat(verdict(writesLost("<= 0"), run.lasting(1000).ending())).isEqualTo(PASS);
    }
  }

  @ParameterizedTest
  @CsvSource({
    "pause, 1000, false, UNDECIDED",
    "pause, 999, false, PASS",
    "pause, 1000, true, PASS",
    "crash, 1000, false, PASS"
  })
  void duplicatesMayStillWaitAtARunningNode(
      String kind, long end, boolean recovers, Verdict verdict) {
    ScriptedRun run = run(repeating(10, 1)).lasting(1000).fault(kind, 500, end);

    assertThat(verdict(executedTwice("<= 1"), (recovers ? run.withRecovery() : run).ending()))
        .isEqualTo(verdict);
  }

  @Test
  void rerunsSeparateTheWritesOfAnyTwentyFaults() {
    // Each loss shows only after the next fault, and is large enough to be significant.
    ScriptedRun run =
        withFaults(
            20, i -> i % 2 == 0 ? "crash" : "pause", i -> losingWrites(115 + 10 * i, 100 + i));

    assertThat(charged(run)).isEqualTo(LongStream.range(100, 120).boxed().toList());
  }

  @Test
  void bisectionFindsAFewCausesAmongHundredsOfFaults() {
    LongUnaryOperator lost = i -> i == 17 || i == 230 ? 10 * i : 0;
    ScriptedRun run =
        withFaults(
            256, i -> i % 2 == 0 ? "crash" : "pause", i -> losingWrites(9000, lost.applyAsLong(i)));

    assertThat(charged(run)).isEqualTo(LongStream.range(0, 256).map(lost).boxed().toList());
    assertThat(run.writeReruns())
        .as("the baseline, the middle, and seven in each half")
        .isEqualTo(16);
  }

  @ParameterizedTest
  @CsvSource({"8, 0, 2", "8, 7, 2", "16, 3, 3"})
  void aFaultOfARareKindIsSeparatedFirst(int faults, long rare, int reruns) {
    ScriptedRun run =
        withFaults(
            faults, i -> i == rare ? "wipe" : "crash", i -> losingWrites(9000, i == rare ? 5 : 0));

    assertThat(charged(run).get((int) rare)).isEqualTo(5);
    assertThat(run.writeReruns()).isEqualTo(reruns);
  }

  @Test
  void beyondTwentyRerunsTheTimeDecidesOnlyBetweenFaultsOfOneKind() {
    ScriptedRun alike = withFaults(32, i -> "crash", i -> losingWrites(100 + 10 * i, 1));
    ScriptedRun mixed =
        withFaults(32, i -> i % 2 == 0 ? "crash" : "pause", i -> losingWrites(100 + 10 * i, 1));

    assertThat(charged(alike)).containsOnly(1L);
    assertThat(alike.writeReruns()).isEqualTo(20);
    assertThat(charged(mixed)).containsOnly(1L, -1L);
  }

  /** 100 losses after the fault's start have a standard deviation of 10. */
  @ParameterizedTest
  @CsvSource({"30, 0", "31, 31"})
  void aFaultMustAddThreeStandardDeviationsToTheWritesThatAreLostAnyway(long added, long charged) {
    assertThat(
            charged(
                run(losingWrites(100, 50), losingWrites(9000, 100))
                    .arrivalsEvery(1000)
                    .crash(2000, 3000, losingWrites(2500, added))))
        .containsExactly(charged);
  }

  @Test
  void aRunThatLosesNoWritesNeedsNoRerun() {
    ScriptedRun run = withFaults(3, i -> "crash", i -> losingWrites(9000, 0));

    assertThat(charged(run)).containsExactly(0L, 0L, 0L);
    assertThat(run.writeReruns()).isZero();
  }

  private static List<Long> duplicates(ScriptedRun run) {
    return run.impacts().stream().map(impact -> impact.executedTwice().orElseThrow()).toList();
  }

  @Test
  void duplicatesCountUntilTheNextFaultOrTheEndOfTheRecoveryPhase() {
    assertThat(
            duplicates(
                run()
                    .crash(1000, 2000, repeating(1500, 1), repeating(4500, 2))
                    .crash(5000, 6000, repeating(5000, 4), repeating(9990, 8))))
        .containsExactly(3L, 12L);
  }

  @Test
  void theBackgroundOfALongRunDoesNotHideTheDuplicatesJustAfterAFault() {
    assertThat(
            duplicates(
                run(repeating(3000, 100))
                    .fault("pause", 1000, 2000, repeating(2900, 3), repeating(7000, 5))))
        .containsExactly(3L);
  }

  @Test
  void lateDuplicatesBelongToTheFaultThatARerunShowsToCauseThem() {
    assertThat(
            duplicates(
                run()
                    .fault("pause", 1000, 2000, repeating(8000, 40))
                    .crash(5000, 6000, failing(5000, 5500), repeating(5200, 2))))
        .containsExactly(40L, 2L);
  }

  /** The second fault repeats the first, so it has no rerun. */
  @Test
  void lateDuplicatesBelongToTheOnlyFaultWithBadOperationsBeforeARerun() {
    Behaviour late = repeating(9000, 40);

    assertThat(
            duplicates(
                beforeACrash(run().fault("pause", 1000, 1500, late).fault("pause", 3000, 3500))))
        .containsExactly(40L, 0L, 0L);
    assertThat(
            duplicates(
                beforeACrash(
                    run()
                        .fault("pause", 1000, 1500)
                        .fault("pause", 3000, 3500, repeating(3100, 1), late))))
        .containsExactly(0L, 41L, 0L);
  }

  @Test
  void aFaultWithoutARerunGetsNoLateDuplicatesThatAnEarlierRerunHasToo() {
    Behaviour late = repeating(9000, 40);
    ScriptedRun first =
        run()
            .fault("slow", 100, 200, late)
            .fault("pause", 1500, 1600, repeating(1550, 1))
            .fault("pause", 3000, 3500, repeating(3100, 2));
    ScriptedRun second =
        run()
            .fault("slow", 100, 200, late)
            .fault("pause", 1500, 1600, repeating(1550, 1), repeating(9500, 80));

    assertThat(duplicates(beforeACrash(first))).containsExactly(40L, 1L, 2L, 0L);
    assertThat(duplicates(beforeACrash(second))).containsExactly(40L, 81L, 0L);
  }

  private static ScriptedRun beforeACrash(ScriptedRun run) {
    return run.crash(7000, 7500, repeating(7100, 0), failing(7000, 7010));
  }
}
