package dev.faultline.servicelevel;

import static dev.faultline.servicelevel.RecordedRun.empty;
import static dev.faultline.servicelevel.RecordedRun.error;
import static dev.faultline.servicelevel.RecordedRun.ms;
import static dev.faultline.servicelevel.RecordedRun.ok;
import static dev.faultline.servicelevel.RecordedRun.outages;
import static dev.faultline.servicelevel.RecordedRun.steady;
import static dev.faultline.servicelevel.RecordedRun.timeout;
import static dev.faultline.servicelevel.RecordedRun.unsent;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import dev.faultline.servicelevel.RecordedRun.Fate;
import java.util.List;
import java.util.function.LongFunction;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The conditions of an outage in the module's README. */
class OutageFinderTest {
  @ParameterizedTest
  @CsvSource({"50, 3, 0", "50, 4, 1", "5, 18, 0", "5, 19, 1"})
  void aTotalOutageHasFourBadOperationsAndLasts100Millis(long gap, int losses, int found) {
    assertThat(outages(steady(gap, 3000).every(gap, 1000, 1000 + gap * losses, error(5))))
        .hasSize(found);
  }

  @ParameterizedTest
  @CsvSource({"7, 0", "8, 1"})
  void aPartialOutageHasEight(int losses, int found) {
    assertThat(outages(steady(10, 3000).shards(4).every(40, 1000, 1000 + 40L * losses, error(5))))
        .hasSize(found);
  }

  @ParameterizedTest
  @CsvSource({"250, 0", "270, 1"})
  void fewerSufficeIfAClosedLoopIsBlockedForTenMeanGaps(long wait, int found) {
    RecordedRun run = steady(25, 10_000).idle(1000, 1300).at(1000, ok(wait));

    assertThat(outages(run)).as("an open loop").isEmpty();
    assertThat(outages(run.closedLoop())).hasSize(found);
  }

  @Test
  void operationsThatWaitOutAFaultShowItsOutageEvenIfTheyAreFew() {
    RecordedRun run = steady(500, 10_000).at(2000, ok(900)).at(2500, ok(400));

    assertThat(outages(run)).isEmpty();
    assertThat(outages(run.fault(1900, 2900))).containsExactly("all operations: 2000-2900");
  }

  @Test
  void theResolutionIsTheLongestGapThatIsNoOutage() {
    ServiceLevels levels =
        steady(50, 5000)
            .shards(2)
            .fault(500, 4000)
            .every(50, 1000, 1150, error(5))
            .every(100, 2000, 2500, error(5))
            .every(50, 3000, 4000, error(5))
            .levels();

    assertThat(levels.resolution()).contains(new OutageResolution(ms(200), ms(600)));
    assertThat(levels.outages())
        .containsExactly(
            new SubjectOutage(OperationSubject.ALL, ms(3000), ms(4005), true, 1, 20, ms(45)));
  }

  /**
   * Beside the streak, every second operation is lost, for an estimate of p = (4 + 2) / (6 + 5) at
   * the nearest scale. With about 200 operations since the fault, n × p^k < 0.001 needs k ≥ 21.
   */
  @ParameterizedTest
  @CsvSource({"1000, 5000, 17, 0", "1000, 5000, 23, 1", "1000, 3000, 17, 0", "3000, 5000, 17, 0"})
  void aStreakAmidAnErrorRateOnEitherSideMustBeImprobable(
      long from, long to, int streak, int found) {
    RecordedRun run =
        steady(10, 6000)
            .fault(1000, 5000)
            .every(20, from, to, error(5))
            .every(10, 3000, 3000 + 10L * streak, error(5));

    assertThat(outages(run)).hasSize(found);
  }

  @Test
  void quickErrorsDoNotExplainAStreakOfTimeouts() {
    RecordedRun run =
        steady(10, 6000).fault(1000, 5000).every(20, 1000, 5000, error(5)).at(2990, ok(5));

    assertThat(outages(run.every(10, 3000, 3170, timeout(12)))).hasSize(1);
    assertThat(outages(run.every(10, 3000, 3170, timeout(10)))).isEmpty();
  }

  @Test
  void errorsUnderOtherFaultsDoNotExplainAStreak() {
    RecordedRun run =
        steady(10, 6000)
            .fault(1000, 2900)
            .every(10, 1000, 2900, time -> time % 50 == 0 ? ok(5) : error(5))
            .every(10, 3000, 3120, error(5));

    assertThat(outages(run)).containsExactly("all operations: 3000-3125");
  }

  /** Operations take 300 ms, so those that the fault at 4 s hits began under the earlier one. */
  @Test
  void aStreakOfInterruptedOperationsBelongsToTheFaultThatInterruptsThem() {
    RecordedRun run =
        steady(10, 6000)
            .every(10, 0, 6000, ok(300))
            .comparedWith(steady(10, 6000).every(10, 0, 6000, ok(300)))
            .fault(100, 3900)
            .every(20, 100, 3900, timeout(600))
            .fault(4000, 5000)
            .every(10, 3800, 4000, timeout(600));

    assertThat(outages(run)).containsExactly("all operations: 4090-4300");
  }

  @Test
  void aLongOutageDoesNotHideAShortOneBesideIt() {
    RecordedRun run =
        steady(10, 9000)
            .fault(1000, 8000)
            .every(10, 1000, 5000, error(5))
            .every(10, 5200, 5600, error(5));

    assertThat(outages(run))
        .containsExactly("all operations: 1000-5005", "all operations: 5200-5605");
  }

  @Test
  void steadilySlowSuccessesAreDegradedLatency() {
    assertThat(outages(steady(10, 6000).fault(1000, 5000).every(10, 1000, 5000, ok(300))))
        .isEmpty();
    assertThat(
            outages(
                steady(10, 6000)
                    .fault(1000, 5000)
                    .every(10, 1000, 5000, time -> ok(Math.max(200, 2000 - time)))))
        .containsExactly("all operations: 1000-2000");
  }

  @Test
  void waitsThatOutlastTheFaultAreItsBacklogOnlyInAnOpenLoop() {
    RecordedRun run = steady(10, 6000).fault(1000, 1300).every(10, 1000, 5000, ok(300));

    assertThat(outages(run)).containsExactly("all operations: 1000-1300");
    assertThat(outages(run.closedLoop())).isEmpty();
  }

  /** Shard 0 loses eight in a row, while the others lose every second operation in a period. */
  @ParameterizedTest
  @CsvSource({
    "0, 0, 1",
    "2000, 2320, 0",
    "1680, 2000, 0",
    "2330, 2650, 0",
    "1000, 1650, 1",
    "2700, 3400, 1"
  })
  void anErrorRateOfOtherSubjectsDuringAGapOrAsLongAroundItExplainsIt(
      long from, long to, int found) {
    RecordedRun run =
        steady(10, 5000)
            .shards(4)
            .fault(500, 4500)
            .every(
                10,
                from,
                to,
                time -> time % 40 != 0 && (time / 40 + time / 10) % 2 == 0 ? error(5) : ok(5))
            .every(40, 2000, 2320, error(5));

    assertThat(outages(run)).hasSize(found);
  }

  @Test
  void subjectsThatAreDownTogetherDoNotHideEachOther() {
    for (LongFunction<Fate> fate :
        List.<LongFunction<Fate>>of(time -> error(5), time -> ok(2000 - time))) {
      RecordedRun run =
          steady(10, 3000)
              .shards(4)
              .fault(1000, 2000)
              .every(40, 1000, 1990, fate)
              .every(40, 1010, 1990, fate);

      assertThat(run.levels().outages())
          .map(outage -> outage.subject().name())
          .containsExactly("shard 0", "shard 1");
    }
  }

  @Test
  void aPartWithFewOperationsSharesTheOutageOfABusierOne() {
    RecordedRun run = steady(10, 5000).shards(4).fault(1000, 2000);
    for (long time = 10; time < 5000; time += 40) {
      run.idle(time, time + 1);
    }
    run.every(200, 10, 5000, ok(5)).every(200, 1010, 2000, error(5));

    assertThat(outages(run)).isEmpty();
    assertThat(outages(run.every(40, 1000, 2000, error(5))))
        .containsExactly("shard 0: 1000-2005", "shard 1: 1010-2015");
  }

  @Test
  void aPartThatResumesAfterATotalOutageHasItsOwnOnlyIfTheRestIsNotable() {
    RecordedRun run = steady(10, 5000).shards(2).fault(1000, 2000).every(10, 1000, 2000, error(5));

    assertThat(outages(run.every(20, 2010, 2060, error(5))))
        .containsExactly("all operations: 1000-2005");
    assertThat(run.every(20, 2010, 3000, error(5)).levels().outages())
        .map(outage -> outage.subject().name())
        .containsExactly("all operations", "shard 1");
  }

  @ParameterizedTest
  @CsvSource({"1000, 2040, all operations", "1000, 2060, shard 0", "980, 2040, shard 0"})
  void aGapIsNoTotalOutageIfOnlyOnePartWasUsedAndItLosesTwoMore(
      long from, long to, String subject) {
    RecordedRun run =
        steady(10, 4000).shards(2).fault(500, 3000).idle(1000, 2000).every(20, from, to, error(5));

    assertThat(run.levels().outages())
        .map(outage -> outage.subject().name())
        .containsExactly(subject);
  }

  @Test
  void anOperationThatWasNeverSentDoesNotMakeSuchAGapATotalOutage() {
    RecordedRun run =
        steady(10, 4000)
            .shards(2)
            .fault(500, 3000)
            .idle(1000, 2000)
            .every(20, 1000, 2060, error(5))
            .at(1505, unsent(50));

    assertThat(run.levels().outages())
        .map(outage -> outage.subject().name())
        .containsExactly("shard 0");
  }

  @Test
  void theStartUpIsAnOutageOnlyFromTheFirstFaultOnOrIfTheRunHasNone() {
    RecordedRun run = steady(10, 3000).every(10, 0, 1000, error(5));

    assertThat(outages(run)).containsExactly("all operations: 0-1005");
    assertThat(outages(run.startUp(300))).isEmpty();
    assertThat(outages(run.fault(500, 1000))).containsExactly("all operations: 500-1005");
    assertThat(IntStream.of(49, 50).mapToObj(run.levels().outageFinder()::isInStartUp))
        .containsExactly(true, false);
    assertThat(outages(steady(10, 3000).every(10, 0, 190, error(5)))).isEmpty();
    assertThat(outages(empty(2000).every(100, 0, 2000, error(100)).startUp(300)))
        .containsExactly("all operations: 0-2000");
  }

  @ParameterizedTest
  @CsvSource({
    "5000, 5000, false",
    "5000, 3000, true",
    "5000, 4870, false",
    "4950, 4870, true",
    "4950, 4950, false"
  })
  void theOutageOfAPartIsOverIfNothingShowsThatItStayedDown(
      long healed, long used, boolean isOver) {
    RecordedRun run =
        steady(20, 5000).shards(2).fault(1000, healed).every(40, 1000, used, error(5));
    LongStream.range(used / 40 + 1, 125).forEach(i -> run.idle(40 * i, 40 * i + 1));
    run.idle(used, used + 1);

    assertThat(run.levels().outages()).map(SubjectOutage::isOver).containsExactly(isOver);
  }

  @Test
  void operationsThatWereNeverSentDoNotCountForTheShareOfAPart() {
    RecordedRun run =
        steady(10, 4000)
            .shards(2)
            .fault(1000, 2000)
            .every(20, 1000, 2000, error(5))
            .every(100, 3005, 4000, unsent(50));

    assertThat(run.levels().outages())
        .extracting(SubjectOutage::share, SubjectOutage::lost)
        .containsExactly(tuple(0.5, 50L));
  }

  /** Shard 1 is down throughout, so the 17 losses in a row from 2.99 s on could be chance. */
  @Test
  void theOutageOfAPartIsTotalIfTheOthersFailThenToo() {
    RecordedRun run =
        steady(10, 6000)
            .shards(2)
            .fault(1000, 5000)
            .every(20, 1010, 5000, error(5))
            .every(20, 3000, 3160, error(5));

    assertThat(outages(run)).containsExactly("shard 1: 1010-5015", "all operations: 2990-3165");
  }

  /** The default objective is 310 ms. The load pauses from 2 s to 4 s. */
  @ParameterizedTest
  @CsvSource({"99, 4050, 1995", "100, 4100, 4100", "200, 4201, 1995", "311, 9000, 4311"})
  void aPauseIsPartOfAnOutageIfTheNextOperationMayHaveWaitedForItsEnd(
      long latency, long healed, long end) {
    RecordedRun run =
        steady(10, 9000).comparedWith(empty(9000).every(100, 0, 9000, ok(151))).fault(1000, healed);

    assertThat(outages(run.every(10, 1000, 2000, error(5)).idle(2000, 4400).at(4000, ok(latency))))
        .containsExactly("all operations: 1000-" + end);
  }

  @Test
  void atALowRateAnOrdinaryGapDoesNotEndATotalOutage() {
    assertThat(outages(steady(2000, 60_000).every(2000, 10_000, 20_000, error(5))))
        .containsExactly("all operations: 10000-20005");
  }

  @Test
  void theStartUpOfAPartHasOnlyItsBadOperations() {
    RecordedRun run =
        steady(10, 3000).shards(2).fault(2000, 2500).every(20, 10, 800, error(5)).at(790, ok(150));
    OutageFinder finder = run.levels().outageFinder();

    assertThat(finder.outages()).isEmpty();
    assertThat(IntStream.of(77, 78, 79, 81).mapToObj(finder::isUnserved))
        .containsExactly(true, false, true, false);
  }
}
