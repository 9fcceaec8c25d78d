package dev.faultline.servicelevel;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.withinPercentage;

import dev.faultline.fault.FaultKind;
import dev.faultline.fault.FaultSpan;
import dev.faultline.figures.MetricSubject;
import dev.faultline.history.LedgerEntry;
import dev.faultline.history.Operation;
import dev.faultline.history.Outcome;
import dev.faultline.service.KvOperation;
import dev.faultline.service.KvResult;
import dev.faultline.values.NodeId;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.function.IntPredicate;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A log that holds a tenth of the operations: 1 000 a second for 100 s, on four shards. */
class OperationLogTest {
  private static final long MILLI = 1_000_000;
  private static final long SECOND = 1_000 * MILLI;
  private static final long END = 100 * SECOND;
  private static final int CAPACITY = 10_000;

  /** One in about 16 successes is kept, and every fourth belongs to the shard. */
  private static final long SAMPLED_GAP = 500 * MILLI;

  @Test
  void aSampleShowsAPartialOutageWithItsShareAndItsLosses() {
    ServiceLevels levels = run(millis -> millis >= 20_000 && millis < 80_000 && millis % 4 == 2);

    assertThat(levels.isSample()).isTrue();
    assertThat(levels.outages()).hasSize(1);
    SubjectOutage outage = levels.outages().getFirst();
    assertThat(outage.subject().name()).isEqualTo("shard 2");
    assertThat(outage.from()).isBetween(20 * SECOND, 20 * SECOND + SAMPLED_GAP);
    assertThat(outage.to()).isBetween(80 * SECOND, 80 * SECOND + SAMPLED_GAP);
    assertThat(outage.share()).isCloseTo(0.25, withinPercentage(5));
    assertThat(outage.lost()).isEqualTo(15_000);
    assertThat(levels.succeeded(0, END)).isEqualTo(85_000);
    PhaseFigures during = PhaseFigures.of(levels, Optional.empty(), 20 * SECOND, 80 * SECOND);
    assertThat(during.availability().orElseThrow()).isCloseTo(0.75, withinPercentage(3));
    assertThat(during.throughput()).isCloseTo(750, withinPercentage(5));
    assertThat(during.percentile(50).orElseThrow()).isCloseTo(15 * MILLI, withinPercentage(5));
  }

  @Test
  void aSampleKeepsAllRareLosses() {
    ServiceLevels levels = run(millis -> millis % 997 == 500);

    assertThat(levels.lost(0, END)).isEqualTo(100);
    assertThat(levels.lost(20 * SECOND, 80 * SECOND)).isEqualTo(60);
    assertThat(levels.outages()).isEmpty();
  }

  /** The sample has fewer successes between the losses than the run had. */
  @ParameterizedTest
  @ValueSource(ints = {2, 10, 50})
  void aSampleDoesNotTurnAnErrorRateIntoOutages(int percent) {
    SplittableRandom random = new SplittableRandom(percent);
    ServiceLevels levels =
        run(millis -> millis >= 20_000 && millis < 80_000 && random.nextInt(100) < percent);

    assertThat(levels.outages()).isEmpty();
    assertThat(levels.lost(0, END)).isCloseTo(600L * percent, withinPercentage(10));
  }

  /** Sampling leaves more losses in a row than the run had, and each stands for several. */
  @ParameterizedTest
  @ValueSource(ints = {2, 10, 30})
  void aSampleShowsNoDipAtTheErrorRateOfTheBaseline(int percent) {
    SplittableRandom random = new SplittableRandom(percent);
    IntPredicate fails = millis -> random.nextInt(100) < percent;

    assertThat(run(fails, Optional.of(() -> run(fails))).dips()).isEmpty();
  }

  @Test
  void aSampleShowsADipAboveTheErrorRateOfTheBaseline() {
    SplittableRandom random = new SplittableRandom(1);
    IntPredicate usual = millis -> random.nextInt(100) < 10;
    IntPredicate raised =
        millis -> random.nextInt(100) < (millis >= 20_000 && millis < 80_000 ? 30 : 10);

    assertThat(run(raised, Optional.of(() -> run(usual))).dips())
        .singleElement()
        .satisfies(dip -> {
          assertThat(dip.from()).isBetween(20 * SECOND, 21 * SECOND);
          assertThat(dip.to()).isBetween(79 * SECOND, 81 * SECOND);
        });
  }

  private static ServiceLevels run(IntPredicate failsAtMillis) {
    return run(failsAtMillis, Optional.empty());
  }

  private static ServiceLevels run(IntPredicate failsAtMillis, Optional<Reruns> baseline) {
    OperationLog log = new OperationLog(OperationDictionary.plain(), CAPACITY);
    for (int i = 0; i < END / MILLI; i++) {
      long time = i * MILLI;
      long latency = (10 + i % 11) * MILLI;
      Outcome<?> outcome =
          failsAtMillis.test(i)
              ? new Outcome.Failed<>("unavailable")
              : new Outcome.Ok<>(new KvResult.Written());
      Record put = new KvOperation.Put("k", "v");
      Operation operation =
          new Operation(i, NodeId.of("c1"), 0, put, outcome, time, time, time + latency);
      OperationLabels labels = new OperationLabels();
      labels.subject(MetricSubject.of("shard", Integer.toString(i % 4)));
      log.add(LedgerEntry.of(operation), true, labels);
    }
    FaultSpan fault =
        new FaultSpan("f", FaultKind.CRASH, "crash n1", List.of(), 20 * SECOND, 80 * SECOND, "");
    return new ServiceLevels(
        log,
        new ServiceLevels.Settings(ServiceLevelObjective.DEFAULT, 0, false, true, false),
        new FaultTimeline(List.of(fault), END),
        Optional.empty(),
        Optional.empty(),
        baseline);
  }
}
