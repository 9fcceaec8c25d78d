package dev.faultline.metrics;

import static dev.faultline.check.Verdict.PASS;
import static dev.faultline.check.Verdict.VIOLATION;
import static dev.faultline.metrics.Behaviour.failing;
import static dev.faultline.metrics.Behaviour.stalling;
import static dev.faultline.metrics.Behaviour.taking;
import static dev.faultline.metrics.Gates.availability;
import static dev.faultline.metrics.Gates.timeToRecover;
import static dev.faultline.metrics.Gates.verdict;
import static dev.faultline.metrics.Gates.why;
import static dev.faultline.metrics.Histories.millis;
import static dev.faultline.metrics.ScriptedRun.END;
import static dev.faultline.metrics.ScriptedRun.run;
import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.check.Ending;
import dev.faultline.history.LedgerEntry;
import dev.faultline.servicelevel.StartUp;
import dev.faultline.work.Period;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Which operations are left out as the start-up. */
class StartUpFilterTest {
  private static Optional<StartUp> startUp(ScriptedRun run) {
    return ClientStatistics.of(run.lasting(2000).ending()).serviceLevels().startUp();
  }

  private static Optional<Long> end(ScriptedRun run) {
    return startUp(run).map(phase -> phase.until() / millis(1));
  }

  @Test
  void itLastsUntilTheFirstSuccessAndCountsItsOperationsAfterTheWarmUp() {
    assertThat(startUp(run(failing(0, 300)).warmUp(100)))
        .contains(new StartUp(millis(302), 21, 20, false, false));
    assertThat(
            ClientStatistics.of(run(stalling(0, 300)).lasting(1000).ending())
                .measured()
                .counts()
                .total())
        .isEqualTo(70);
  }

  @Test
  void itTakesAtLeastTheShortestOutageAndThreeMedianResponseTimes() {
    assertThat(end(run(stalling(0, 100)))).contains(100L);
    assertThat(end(run(stalling(0, 99)))).isEmpty();
    assertThat(end(run(stalling(0, 600)).withoutLoad(0, 510))).isEmpty();
    assertThat(end(run(taking(300, END, 100), stalling(0, 300)))).contains(300L);
    assertThat(end(run(taking(300, END, 101), stalling(0, 300)))).isEmpty();
  }

  @Test
  void theNextFiveToTwentySuccessesShowTheUsualResponseTime() {
    assertThat(end(run(stalling(0, 300)).withoutLoad(350, END))).contains(300L);
    assertThat(end(run(stalling(0, 300)).withoutLoad(340, END))).isEmpty();
    assertThat(end(run(stalling(0, 300), taking(410, END, 200)))).contains(300L);
    assertThat(end(run(stalling(0, 300), taking(400, END, 200)))).isEmpty();
  }

  @Test
  void aFaultIsChargedWithTheTimeByWhichItProlongsTheStartUp() {
    assertThat(startUp(run(failing(0, 300)).crash(100, 900, failing(100, 900))))
        .contains(new StartUp(millis(302), 31, 31, true, false));
    assertThat(end(run(failing(0, 300)).crash(100, 900))).contains(302L);
    assertThat(end(run().crash(0, 900, failing(0, 900)))).isEmpty();
  }

  /** Without the fault, all operations of the start-up have ended at 300 ms. */
  @Test
  void itEndsBeforeAnOperationThatAFaultHoldsUpForOver100Millis() {
    assertThat(end(run(stalling(0, 300)).crash(200, 900, taking(150, 160, 251)))).contains(150L);
    assertThat(end(run(stalling(0, 300)).crash(200, 900, taking(150, 160, 250)))).contains(300L);
    assertThat(end(run(stalling(0, 300), taking(150, 160, 500)).crash(650, 900))).contains(300L);
  }

  @Test
  void oneOfOverFourSecondsAndAQuarterOfTheRunIsAnOutage() {
    Ending tooLong = run(failing(0, 4100)).lasting(16_000).ending();

    assertThat(verdict(availability("75%"), tooLong)).isEqualTo(VIOLATION);
    assertThat(why(timeToRecover("< 4s"), tooLong)).contains("recovery after 4.1");
    assertThat(why(timeToRecover("< 4s"), run(stalling(0, 4100)).lasting(16_000).ending()))
        .contains("recovery after 4.1");
    assertThat(
            Stream.of(
                run(failing(0, 4100)).lasting(16_500),
                run(failing(0, 3900)).lasting(5000),
                run(failing(0, 4100)).lasting(8000).warmUp(200)))
        .allSatisfy(run -> assertThat(verdict(availability("100%"), run.ending())).isEqualTo(PASS));
  }

  @ParameterizedTest
  @CsvSource({"2400, true", "2600, false"})
  void oneOfTwiceTheSystemsOwnBoundIsAnOutageInAnyRun(long bound, boolean isOutage) {
    long end = millis(100_000);
    OperationStatsAccumulator totals = new OperationStatsAccumulator(new Period(0, end, 1));
    totals.useProgressBound(() -> millis(bound));
    Histories history = new Histories().failed(0, 1);
    IntStream.range(0, 10).forEach(i -> history.ok(5000 + 2 * i, 5001 + 2 * i));
    history.list().forEach(operation -> totals.add(LedgerEntry.of(operation)));

    assertThat(totals.breakdown(end, List.of(), List.of()).measured().counts().total())
        .isEqualTo(isOutage ? 11 : 9);
  }

  @Test
  void itCountsTheOperationsThatWereScheduledUntilTheFirstSuccess() {
    OperationStatsAccumulator totals = new OperationStatsAccumulator(new Period(0, millis(100), 1));
    new Histories()
        .failed(0, 1)
        .ok(2, 10)
        .ok(10, 11)
        .ok(11, 12)
        .list()
        .forEach(operation -> totals.add(LedgerEntry.of(operation)));

    assertThat(totals.firstSuccess()).isEqualTo(millis(10));
    assertThat(totals.endedEarly()).isEqualTo(3);
  }

  @ParameterizedTest
  @CsvSource({"100000, 0", "100001, 100001"})
  void aSystemThatFailsOver100000OperationsAtFirstIsDownAndNotStarting(int failures, int measured) {
    List<LedgerEntry> passedOn = new ArrayList<>();
    StartUpFilter filter = new StartUpFilter(0, millis(100), passedOn::add);
    LedgerEntry failure = LedgerEntry.of(new Histories().failed(0, 1).list().getFirst());
    IntStream.range(0, failures).forEach(i -> filter.add(failure));

    assertThat(passedOn.size()).isEqualTo(measured);
  }
}
