package dev.faultline.simulation;

import static dev.faultline.fixtures.Faults.crash;
import static dev.faultline.fixtures.Faults.fault;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.faultline.check.CheckResult;
import dev.faultline.check.Ending;
import dev.faultline.check.Validation;
import dev.faultline.check.Verdict;
import dev.faultline.check.Violation;
import dev.faultline.figures.LostWritesMetricCollector;
import dev.faultline.figures.Measurements;
import dev.faultline.figures.Metric;
import dev.faultline.figures.MetricCollector;
import dev.faultline.figures.MetricUnit;
import dev.faultline.figures.MetricValue;
import dev.faultline.fixtures.Runs;
import dev.faultline.fixtures.Stage;
import dev.faultline.history.Operation;
import dev.faultline.history.Outcome;
import dev.faultline.metrics.FaultImpact;
import dev.faultline.metrics.HistoryMetricCollector;
import dev.faultline.metrics.ImpactThreshold.ExecutedTwice;
import dev.faultline.metrics.ImpactThreshold.WritesLost;
import dev.faultline.metrics.MetricLimit;
import dev.faultline.metrics.MetricThreshold;
import dev.faultline.metrics.Threshold;
import dev.faultline.trace.Crashed;
import dev.faultline.trace.Effectuation;
import dev.faultline.trace.Fact;
import dev.faultline.values.NodeId;
import dev.faultline.values.Rate;
import dev.faultline.values.Sections;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Collectors that use only stable types, in a run with one crash and about 200 operations. In the
 * package {@code metrics} they would count as built in.
 */
class UsersCollectorsTest {
  private static final Metric METRIC = new Metric("own", "own count", MetricUnit.COUNT);

  private record Measured<M>(Deployment<M> delegate, Supplier<List<MetricCollector>> own)
      implements ForwardingDeployment<M>, MetricCollector.Provider {
    /** Gives all runs the same collectors, so that a test can inspect them. */
    Measured(Deployment<M> delegate, List<MetricCollector> own) {
      this(delegate, () -> own);
    }

    @Override
    public List<MetricCollector> collectors(long warmUpNanos, long durationNanos) {
      return own.get();
    }
  }

  /** A system that counts lost writes in a metric of its own, if a gate needs it. */
  private record CountsOnDemand<M>(Deployment<M> delegate)
      implements ForwardingDeployment<M>, LostWritesMetricCollector.OnDemand {
    @Override
    public LostWritesMetricCollector lostWritesMeter() {
      return new LosesNothing();
    }
  }

  private static class LosesNothing implements LostWritesMetricCollector {
    private static final Metric LOST = new Metric("lost", "writes lost", MetricUnit.COUNT);

    @Override
    public List<Metric> metrics() {
      return List.of(LOST);
    }

    @Override
    public Metric lostWrites() {
      return LOST;
    }

    @Override
    public void on(Fact fact, NodeId node, long time) {}

    @Override
    public Measurements measure(long end) {
      return of(LOST.exactly(0));
    }
  }

  private static final class LosesOnCrash implements LostWritesMetricCollector {
    private final List<Long> times = new ArrayList<>();

    @Override
    public List<Metric> metrics() {
      return List.of(METRIC);
    }

    @Override
    public Metric lostWrites() {
      return METRIC;
    }

    @Override
    public List<Class<? extends Fact>> observes() {
      return List.of(Crashed.class);
    }

    @Override
    public void on(Fact fact, NodeId node, long time) {
      times.add(time);
    }

    @Override
    public Optional<List<Long>> lossTimes() {
      return Optional.of(times);
    }

    @Override
    public Measurements measure(long end) {
      return of(METRIC.exactly(times.size()));
    }
  }

  /** Reports 1 as a percentile of all operations. */
  private static final class ReadsHistory implements HistoryMetricCollector {
    private final double percent;
    private MetricValue value = METRIC.unmeasured("no history");

    ReadsHistory(double percent) {
      this.percent = percent;
    }

    @Override
    public List<Metric> metrics() {
      return List.of(METRIC);
    }

    @Override
    public void onHistory(List<Operation> history) {
      value = METRIC.percentile(percent, 1, history.size());
    }

    @Override
    public Measurements measure(long end) {
      return of(value);
    }
  }

  private record Reports(MetricValue value) implements MetricCollector {
    @Override
    public List<Metric> metrics() {
      return List.of(value.metric());
    }

    @Override
    public void on(Fact fact, NodeId node, long time) {}

    @Override
    public Measurements measure(long end) {
      return of(value);
    }
  }

  /** Notes the facts {@link Executed} and the operations, in the order in which it gets them. */
  private static final class NotesOrder extends LosesNothing {
    private final List<String> calls = new ArrayList<>();

    @Override
    public void on(Fact fact, NodeId node, long time) {
      if (fact instanceof Executed) {
        calls.add("fact");
      }
    }

    @Override
    public void onOperation(long scheduled, long ended, boolean succeeded) {
      calls.add("operation");
    }
  }

  private record Executed(long requestKey) implements Effectuation {}

  private static Measurements of(MetricValue value) {
    return new Measurements(List.of(value), List.of(), List.of());
  }

  private static MetricThreshold atMostOne() {
    return new MetricThreshold(
        Optional.empty(), List.of(), "own", List.of(MetricLimit.of(Threshold.parse("<= 1"))));
  }

  private static RunResult run(MetricCollector collector, Validation... gates) {
    Stage stage =
        new Stage()
            .opening((node, context) -> context.report(new Stage.Seen("start")))
            .serving((context, operation, done) -> done.accept(new Outcome.Failed<>("no")));
    return run(stage, collector, gates);
  }

  private static RunResult run(Stage stage, MetricCollector collector, Validation... gates) {
    return runWithNew(stage, () -> collector, gates);
  }

  private static RunResult runWithNew(
      Stage stage, Supplier<MetricCollector> collector, Validation... gates) {
    Runs runs =
        new Runs()
            .workload(Runs.kv(1, Optional.of(new Rate(20))))
            .fault(fault("a", 2000, 1000, crash("n1")));
    return new Simulation(
            new Measured<>(new CountsOnDemand<>(stage), () -> List.of(collector.get())),
            runs.settings().with(Retention.SUMMARY),
            Options.DEFAULT.checking(Optional.empty(), List.of(gates)))
        .run();
  }

  @Test
  void writesLostLimitsTheMetricOfACollectorAndFaultsGetItsLosses() {
    Stage stage =
        new Stage().serving((context, operation, done) -> done.accept(new Outcome.Failed<>("no")));

    RunResult result =
        runWithNew(stage, LosesOnCrash::new, new WritesLost(Threshold.parse("<= 0")));

    assertThat(result.violations())
        .extracting(Violation::message)
        .containsExactly("own count: 1, expected <= 0");
    assertThat(result.impacts().getFirst().writesLost()).contains(1L);
  }

  @Test
  void anOperationFollowsTheFactsOfItsInstant() {
    NotesOrder collector = new NotesOrder();
    Stage stage =
        new Stage()
            .serving((context, operation, done) -> {
              done.accept(new Outcome.Failed<>("no"));
              context.report(new Executed(7));
              context.timer("same instant", () -> context.report(new Executed(8))).restart(0);
            });

    run(stage, collector);

    assertThat(collector.calls)
        .startsWith("fact", "fact", "operation", "fact", "fact", "operation");
  }

  @Test
  void anOperationOfTheInstantInWhichAViolationStopsTheRunIsCollected() {
    NotesOrder collector = new NotesOrder();
    Stage stage =
        new Stage()
            .serving((context, operation, done) -> {
              done.accept(new Outcome.Failed<>("no"));
              throw new IllegalStateException("a bug");
            });

    assertThat(run(stage, collector).verdict()).isEqualTo(Verdict.VIOLATION);

    assertThat(collector.calls).containsExactly("operation");
  }

  @Test
  void aSecondCollectorOfLostWritesIsRefused() {
    Deployment<?> system =
        new Measured<>(new Stage(), List.of(new LosesOnCrash(), new LosesNothing()));

    assertThatThrownBy(() -> MetricCollectorLookup.of(system, Sections.NONE, 0, 1, List.of()))
        .hasMessageContaining("at most one LostWritesMetricCollector");
  }

  @Test
  void anExceptionInLossTimesLeavesWritesLostUndecided() {
    MetricCollector broken =
        new LosesNothing() {
          @Override
          public Optional<List<Long>> lossTimes() {
            throw new IllegalStateException("a bug");
          }
        };

    CheckResult check = run(broken, new WritesLost(Threshold.parse("<= 0"))).checks().getLast();

    assertThat(check.verdict()).isEqualTo(Verdict.UNDECIDED);
    assertThat(check.why().orElseThrow()).contains(".lossTimes() threw", "a bug");
  }

  @Test
  void anExceptionInOnHistoryLeavesTheGateUndecided() {
    CheckResult check = run(new ReadsHistory(101), atMostOne()).checks().getLast();

    assertThat(check.verdict()).isEqualTo(Verdict.UNDECIDED);
    assertThat(check.why().orElseThrow()).contains(".onHistory() threw", "must be from 0 to 100");
  }

  @Test
  void aCollectorOfLostWritesLeavesDuplicatesToTheBuiltInCount() {
    Stage repeating =
        new Stage()
            .opening((node, context) -> context.report(new Executed(7)))
            .serving((context, operation, done) -> done.accept(new Outcome.Failed<>("no")));

    RunResult result =
        run(repeating, new LosesOnCrash(), new ExecutedTwice(Threshold.parse("<= 0")));

    assertThat(result.violations()).extracting(Violation::check).containsExactly("executedTwice");
  }

  @ParameterizedTest
  @CsvSource({
    "1.0, >= 99.9%, 1000, false",
    "1.0, >= 99.9%, 100, true",
    "0.0, <= 0.1%, 1000, false",
    "0.0, <= 0.1%, 100, true"
  })
  void aLimitOnAShareNeedsEnoughSamplesToShowOneToleratedFailure(
      double share, String limit, long samples, boolean warns) {
    MetricValue value =
        new Metric("share", "share", MetricUnit.SHARE).exactly(share).withSample(samples, "calls");
    MetricThreshold gate =
        new MetricThreshold(
            Optional.empty(), List.of(), "share", List.of(MetricLimit.of(Threshold.parse(limit))));

    assertPasses(run(new Reports(value), gate), gate, warns);
  }

  private static void assertPasses(RunResult result, MetricThreshold gate, boolean warns) {
    assertThat(result.checks().getLast().verdict()).isEqualTo(Verdict.PASS);
    assertThat(gate.warning(result.ending()).isPresent()).isEqualTo(warns);
  }

  @Test
  void withoutAGateACollectorDoesNotMakeTheRunKeepItsHistory() {
    RunResult result = run(new ReadsHistory(50));

    assertThat(result.hasHistory()).isFalse();
    assertThat(result.measurements().values()).containsExactly(METRIC.unmeasured("no history"));
  }

  @ParameterizedTest
  @CsvSource({"99, false", "99.9, true"})
  void aGateKeepsTheHistoryAndNeedsEnoughSamplesForItsPercentile(double percent, boolean warns) {
    assertPasses(run(new ReadsHistory(percent), atMostOne()), atMostOne(), warns);
  }

  @Test
  void theImpactOfFaultsIsAnalyzedOnceForARunAndAgainForAnotherEnding() {
    RunResult result = run(new LosesOnCrash());
    Ending earlier =
        new Ending(
            result.history(),
            2_500_000_000L,
            result.end(),
            0,
            0,
            List.of(),
            result.readings(),
            result.faults());

    assertThat(result.impacts()).isSameAs(result.impacts());
    assertThat(FaultImpact.of(earlier)).isNotEqualTo(result.impacts());
  }
}
