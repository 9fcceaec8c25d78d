package dev.faultline.servicelevel;

import static dev.faultline.servicelevel.RecordedRun.error;
import static dev.faultline.servicelevel.RecordedRun.ms;
import static dev.faultline.servicelevel.RecordedRun.ok;
import static dev.faultline.servicelevel.RecordedRun.steady;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A fault at 1 s loses the operations until the load pauses at 2 s. */
class RecoveryRangeTest {
  /** Every tenth operation succeeds, so there is no outage. */
  private static RecordedRun errors() {
    return steady(10, 9000)
        .fault(1000, 3000)
        .every(10, 1000, 2000, time -> time % 100 == 50 ? ok(5) : error(5));
  }

  @Test
  void aPauseBoundsTheRecoveryByTheLastBadAndTheNextGoodOperation() {
    RecoveryRange range = range(errors().idle(2000, 6000)).orElseThrow();

    assertThat(range).isEqualTo(new RecoveryRange(ms(990) + 1, OptionalLong.of(ms(5005))));
    assertThat(LongStream.of(range.least(), ms(991), ms(5005)).mapToObj(range::contains))
        .containsExactly(false, true, false);
    assertThat(range.describe()).startsWith("0.99").contains("5");
  }

  /** At a share of 0.1, four successes have a probability below 0.001, and two do not. */
  @ParameterizedTest
  @CsvSource({"2020, 6000, true", "2040, 6000, false", "2000, 2990, false", "2000, 3000, true"})
  void aPauseOfOverASecondHidesTheRecoveryUnlessEnoughSuccessesPrecedeIt(
      long from, long to, boolean isHidden) {
    assertThat(range(errors().idle(from, to)).isPresent()).isEqualTo(isHidden);
  }

  /** The gaps of this load are 200 ms, and a quarter of its operations succeed. */
  @ParameterizedTest
  @CsvSource({"11000, false", "11200, true"})
  void afterASuccessAPauseLastsTenMedianGaps(long resumes, boolean isHidden) {
    RecordedRun run =
        steady(200, 20_000)
            .fault(1000, 9000)
            .every(200, 1000, 9000, time -> time % 800 == 400 ? ok(5) : error(5));

    assertThat(range(run.idle(9200, resumes)).isPresent()).isEqualTo(isHidden);
  }

  @Test
  void anOperationThatWaitsForTheEndOfAnOutageShowsTheRecovery() {
    RecordedRun run =
        steady(10, 9000).fault(1000, 3000).every(10, 1000, 2000, time -> ok(3000 - time));

    assertThat(range(run.idle(2000, 6000))).isEmpty();
  }

  @Test
  void operationsThatMissAStatedObjectiveLongAfterTheDipLeaveItsEndOpen() {
    RecordedRun run =
        steady(10, 9000).objective(100).fault(1000, 1985).every(20, 1000, 2000, ok(800));

    assertThat(range(run.idle(2000, 2900))).as("a pause of less than a second").isEmpty();
    assertThat(range(run.idle(2000, 5000)))
        .contains(new RecoveryRange(ms(980) + 1, OptionalLong.of(ms(4005))));
    RecoveryRange open = range(run.idle(2000, 9000)).orElseThrow();
    assertThat(open.most()).isEmpty();
    assertThat(open.describe()).endsWith("or more");
  }

  @Test
  void onlyADipThatEndsInTheImpactPeriodAndGaveTheTimeCounts() {
    ServiceLevels levels = errors().idle(2000, 6000).levels();
    long end = levels.dips().getFirst().to();

    assertThat(RecoveryRange.of(levels, ms(1000), end, end - ms(1000))).isPresent();
    assertThat(RecoveryRange.of(levels, ms(1000), end - 1, end - ms(1000))).isEmpty();
    assertThat(RecoveryRange.of(levels, ms(1000), end, ms(500))).isEmpty();
  }

  @Test
  void aPauseBeginsWhenAllOperationsHaveEnded() {
    RecordedRun run = errors().at(1950, ok(3000));

    assertThat(range(run.idle(2000, 5000))).isEmpty();
    assertThat(range(run.idle(2000, 6000)).orElseThrow().most()).hasValue(ms(5005));
  }

  private static Optional<RecoveryRange> range(RecordedRun run) {
    ServiceLevels levels = run.levels();
    return RecoveryRange.of(levels, ms(1000), ms(20_000), levels.dips().getFirst().to() - ms(1000));
  }
}
