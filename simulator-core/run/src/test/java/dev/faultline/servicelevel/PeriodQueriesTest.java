package dev.faultline.servicelevel;

import static dev.faultline.servicelevel.RecordedRun.empty;
import static dev.faultline.servicelevel.RecordedRun.error;
import static dev.faultline.servicelevel.RecordedRun.ms;
import static dev.faultline.servicelevel.RecordedRun.ok;
import static dev.faultline.servicelevel.RecordedRun.steady;
import static dev.faultline.servicelevel.RecordedRun.timeout;
import static dev.faultline.servicelevel.RecordedRun.unsent;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;
import static org.assertj.core.api.Assertions.within;

import dev.faultline.history.OperationClass;
import dev.faultline.history.OperationSummary;
import dev.faultline.servicelevel.RecordedRun.Fate;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Test;

/** What {@link ServiceLevels} and {@link PhaseFigures} say about the operations of a period. */
class PeriodQueriesTest {
  private static final int END = 1500;

  /** The times are multiples of 50 ms, so that they often coincide with the bounds of a period. */
  @Test
  void theyAgreeWithAScanOfAllOperations() {
    SplittableRandom random = new SplittableRandom(1);
    for (int round = 0; round < 100; round++) {
      Map<Long, Fate> all = new TreeMap<>();
      for (int i = 0; i < 12; i++) {
        long latency = 50L * random.nextInt(1, 6);
        Fate fate =
            List.of(ok(latency), ok(latency), error(latency), unsent(latency))
                .get(random.nextInt(4));
        all.put(50L * random.nextInt(20), fate.by(random.nextBoolean() ? "east-a" : "west-a"));
      }
      RecordedRun run = empty(END).objective(100);
      all.forEach(run::at);
      long from = 50L * random.nextInt(20);
      compare(run.levels(), all, from, from + 50L * random.nextInt(1, 6));
    }
  }

  private static void compare(ServiceLevels levels, Map<Long, Fate> all, long from, long to) {
    Predicate<Long> isOk = time -> all.get(time).type() == OperationClass.SUCCEEDED;
    Predicate<Long> isLate = time -> all.get(time).latency() > 100;
    UnaryOperator<Long> end = time -> time + all.get(time).latency();
    List<Long> in = all.keySet().stream().filter(time -> time >= from && time < to).toList();
    List<Long> successes = all.keySet().stream().filter(isOk).toList();
    long succeeded = in.stream().filter(isOk).count();
    long completed = successes.stream().map(end).filter(time -> time >= from && time < to).count();
    PhaseFigures phase = PhaseFigures.of(levels, Optional.empty(), ms(from), ms(to));

    assertThat(levels.succeeded(ms(from), ms(to)))
        .isEqualTo(succeeded)
        .isEqualTo(phase.succeeded());
    assertThat(levels.lost(ms(from), ms(to)))
        .isEqualTo(in.size() - succeeded)
        .isEqualTo(phase.lost());
    assertThat(levels.slow(ms(from), ms(to)))
        .isEqualTo(in.stream().filter(isOk.and(isLate)).count())
        .isEqualTo(phase.slow());
    assertThat(phase.throughput()).isCloseTo(completed * 1000.0 / (to - from), within(1e-9));
    assertThat(phase.availability())
        .isEqualTo(in.isEmpty() ? Optional.empty() : Optional.of((double) succeeded / in.size()));
    assertThat(levels.latencies("west", ms(from), ms(to)).count())
        .isEqualTo(
            in.stream()
                .filter(isOk)
                .filter(time -> all.get(time).client().equals("west-a"))
                .count())
        .isEqualTo(PhaseFigures.of(levels, Optional.of("west"), ms(from), ms(to)).succeeded());
    assertThat(levels.lostWhileOpenAt(ms(from), ms(to)))
        .isEqualTo(in.stream().filter(time -> !isOk.test(time) && end.apply(time) >= to).count());
    assertThat(levels.hasLateOperationAt(ms(from), ms(to)))
        .isEqualTo(in.stream().filter(isLate).anyMatch(time -> end.apply(time) > to));
    assertThat(levels.isIdle(ms(from), ms(to)))
        .isEqualTo(
            in.isEmpty()
                && successes.stream().noneMatch(time -> time < from && end.apply(time) >= from));
    assertThat(levels.firstSuccessFrom(ms(from)))
        .isEqualTo(
            successes.stream()
                .filter(time -> time >= from)
                .map(end)
                .min(Long::compare)
                .map(RecordedRun::ms));
    assertThat(levels.table().hasUnsent(ms(from), ms(to)))
        .isEqualTo(in.stream().anyMatch(time -> all.get(time).queued() > 0));
  }

  @Test
  void anOperationThatIsOpenAtTheStartOfAFaultAndThenLostCountsAsDuring() {
    ServiceLevels levels =
        steady(100, 3000)
            .fault(1000, 2000)
            .at(500, error(5))
            .every(100, 900, 2000, timeout(300))
            .levels();

    assertThat(phase(levels, 0, 1000).lost()).isEqualTo(1);
    assertThat(phase(levels, 1000, 2000).lost()).isEqualTo(11);
    assertThat(phase(levels, 2000, 3000).lost()).isZero();
  }

  @Test
  void percentilesOmitOutagesAndEarlierOperations() {
    ServiceLevels levels =
        steady(10, 3000)
            .fault(1000, 2000)
            .every(10, 1000, 2000, time -> ok(2005 - time))
            .at(490, ok(50))
            .levels();

    assertThat(phase(levels, 1000, 2000).percentile(50)).isEmpty();
    assertThat(phase(levels, 500, 1000).latencies().count()).isEqualTo(50);
    assertThat(phase(levels, 500, 3000).percentile(100).orElseThrow()).isBetween(ms(5), ms(6));
    assertThat(phase(levels, 500, 500).throughput()).isZero();
  }

  @Test
  void throughputOmitsTheOperationsOfTheStartUp() {
    ServiceLevels levels =
        steady(100, 2000).every(100, 0, 1000, time -> ok(1000 - time)).startUp(1000).levels();

    assertThat(phase(levels, 1000, 2000).throughput()).isEqualTo(10);
    assertThat(levels.measuredFrom()).isEqualTo(ms(1000));
    assertThat(steady(100, 2000).startUp(1000).warmUp(1000).levels().startUp()).isEmpty();
  }

  @Test
  void twoRunsLoseTheSameOperationIfItHasTheSameTime() {
    ServiceLevels one = steady(1, 20).every(1, 2, 8, error(5)).levels();
    ServiceLevels other = steady(1, 20).every(1, 5, 12, error(5)).levels();

    assertThat(one.lostInBoth(other, 0, ms(20))).isEqualTo(3);
  }

  @Test
  void regionsAreListedOnlyIfThereAreSeveral() {
    RecordedRun run = steady(10, 50).at(10, ok(5).by("east-b"));

    assertThat(run.levels().clientRegions()).isEmpty();
    assertThat(run.at(40, ok(5).by("west-a")).levels().clientRegions())
        .containsExactly("east", "west");
  }

  @Test
  void outagesAreCutToThePeriodAndTotalOnesToTheEndOfTheWarmUp() {
    ServiceLevels levels =
        steady(10, 9000)
            .shards(2)
            .warmUp(1500)
            .fault(1000, 2000)
            .every(10, 1000, 2000, error(5))
            .fault(4000, 5000)
            .every(20, 4000, 5000, error(5))
            .levels();

    assertThat(levels.outages(ms(1200), ms(4500)))
        .extracting(SubjectOutage::from, SubjectOutage::to, SubjectOutage::isOver)
        .containsExactly(tuple(ms(1200), ms(2005), true), tuple(ms(4000), ms(4500), true));
    assertThat(levels.outages(ms(2005), ms(4000))).isEmpty();
    assertThat(levels.outages(ms(6000), ms(7000))).isEmpty();
    assertThat(MeasuredOutages.of(levels).all())
        .extracting(SubjectOutage::from, SubjectOutage::share)
        .containsExactly(tuple(ms(1500), 1.0), tuple(ms(4000), 0.5));
    assertThat(levels.gapsBetweenSuccesses(ms(1005)))
        .containsExactly(new OperationSummary.Span(ms(1000), ms(2005)));
    assertThat(levels.gapsBetweenSuccesses(ms(1006))).isEmpty();
  }

  @Test
  void aRunWithoutRerunsIsItsOwnBaselineUnlessThatIsKnownAlready() {
    RecordedRun run = steady(100, 1000).fault(100, 200);
    ServiceLevels early = run.levels();
    early.omitReruns();
    ServiceLevels late = run.levels();
    ServiceLevels baseline = late.baseline();
    late.omitReruns();

    assertThat(early.baseline()).isSameAs(early);
    assertThat(early.omitsReruns()).isTrue();
    assertThat(late.omitsReruns()).isFalse();
    assertThat(baseline.faults().isEmpty()).isTrue();
    assertThat(late.ignoring(Set.of("f0")).faults().isEmpty()).isTrue();
    assertThat(late.ignoring(Set.of("other"))).isSameAs(late);
  }

  @Test
  void theFirstServiceIsDrainedWhenTheOperationsBeforeItHaveEnded() {
    Reruns reruns = () -> empty(1000).at(0, timeout(500)).at(10, ok(90)).at(200, ok(700)).levels();
    Reruns down = () -> empty(1000).at(0, timeout(500)).levels();

    assertThat(reruns.firstServiceWithoutFaults(ms(1000)))
        .isEqualTo(new Reruns.FirstService(ms(100), ms(500)));
    assertThat(down.firstServiceWithoutFaults(ms(1000))).isEqualTo(Reruns.FirstService.UNKNOWN);
  }

  @Test
  void onlyALogBeyondItsCapacityIsASample() {
    RecordedRun run = steady(1, 1000).every(100, 50, 1000, error(5));
    ServiceLevels sample = run.levels(200);

    assertThat(run.levels(1000).isSample()).isFalse();
    assertThat(run.levels().groupsSubjects()).isFalse();
    assertThat(sample.isSample()).isTrue();
    assertThat(sample.table().size()).isBetween(100, 200);
    assertThat(sample.lost(0, ms(500))).isEqualTo(5);
    assertThat(sample.succeeded(0, ms(1000))).isEqualTo(990);
    assertThat(sample.succeeded(0, ms(500))).isBetween(400L, 600L);
  }

  @Test
  void aSampleHasTheDipsOfTheWholeLog() {
    RecordedRun run =
        steady(1, 20_000)
            .comparedWith(steady(1, 20_000).every(100, 50, 20_000, error(5)))
            .fault(5000, 15_000)
            .every(100, 50, 20_000, error(5));

    assertThat(run.levels(2000).dips()).isEmpty();
    assertThat(run.every(50, 5000, 15_000, error(5)).levels(2000).dips())
        .singleElement()
        .satisfies(dip -> {
          assertThat(dip.from()).isBetween(ms(5000), ms(5500));
          assertThat(dip.to()).isBetween(ms(14_000), ms(16_000));
        });
  }

  @Test
  void anOutageThatGoesOnIsOverOnlyInAnEarlierPeriod() {
    SubjectOutage outage = new SubjectOutage(OperationSubject.ALL, 10, 20, false, 1, 0, 0);

    assertThat(outage.within(0, 19).isOver()).isTrue();
    assertThat(outage.within(0, 20).isOver()).isFalse();
  }

  private static PhaseFigures phase(ServiceLevels levels, long from, long to) {
    return PhaseFigures.of(levels, Optional.empty(), ms(from), ms(to));
  }
}
