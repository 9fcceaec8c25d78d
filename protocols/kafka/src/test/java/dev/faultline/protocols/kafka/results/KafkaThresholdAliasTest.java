package dev.faultline.protocols.kafka.results;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.check.Ending;
import dev.faultline.check.Validation;
import dev.faultline.check.Verdict;
import dev.faultline.check.Violation;
import dev.faultline.figures.LostWritesMetricCollector;
import dev.faultline.figures.Measurements;
import dev.faultline.figures.Metric;
import dev.faultline.figures.MetricCollectorGroup;
import dev.faultline.history.FaultObservations;
import dev.faultline.history.LedgerContext;
import dev.faultline.history.RunMeasurements;
import dev.faultline.history.TypeCounts;
import dev.faultline.metrics.ImpactThreshold;
import dev.faultline.metrics.MetricLimit;
import dev.faultline.metrics.MetricThreshold;
import dev.faultline.metrics.Threshold;
import dev.faultline.protocols.kafka.results.KafkaRunMetrics.EndToEndLatency;
import dev.faultline.protocols.kafka.results.KafkaRunMetrics.GroupFigures;
import dev.faultline.protocols.kafka.results.KafkaRunMetrics.LagSample;
import dev.faultline.protocols.kafka.results.KafkaRunMetrics.PartitionSpan;
import dev.faultline.protocols.kafka.results.KafkaRunMetrics.PartitionTimeline;
import dev.faultline.protocols.kafka.results.KafkaRunMetrics.Rebalance;
import dev.faultline.protocols.kafka.results.KafkaRunMetrics.ReplicationState;
import dev.faultline.protocols.kafka.results.KafkaRunMetrics.StartUp;
import dev.faultline.protocols.kafka.results.KafkaRunMetrics.TopicFigures;
import dev.faultline.trace.Fact;
import dev.faultline.values.NodeId;
import dev.faultline.work.Period;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The figures of a partitioned log, as its gates see them. The faults end at 60 s. */
class KafkaThresholdAliasTest {
  private static final long SECOND = 1_000_000_000L;
  private static final List<NodeId> BROKERS = List.of(NodeId.of("n1"), NodeId.of("n2"));
  private static final KafkaRunMetrics FIGURES =
      new KafkaRunMetrics(
          List.of(),
          List.of(
              new TopicFigures("orders", 100, 3, 2, 0, 0, 0, 0),
              new TopicFigures("orders-eu", 100, 1, 0, 0, 0, 0, 0),
              new TopicFigures("dead", 5, 0, 0, 0, 0, 0, 0),
              new TopicFigures("unused", 0, 0, 0, 0, 0, 0, 0)),
          List.of(
              leaderless("orders-0", 0, 12),
              leaderless("orders-1", 20, 29),
              leaderless("orders-eu-0", 58, 61),
              leaderless("dead-0", 68, 70),
              leaderless("__offsets-0", 10, 50)),
          List.of(
              group("billing", 90, span(0, 20, 24), span(1, 22, 23), span(1, 23, 24)),
              group("late", 90, span(0, 30, 36), span(1, 59, 61)),
              group("idle", 0)),
          100,
          false,
          false);

  /** The in-sync replicas change during the span, which must not split it. */
  private static PartitionTimeline leaderless(String name, long from, long to) {
    Optional<NodeId> leader = Optional.of(BROKERS.getFirst());
    return new PartitionTimeline(
        name,
        name.startsWith("__"),
        2,
        2,
        List.of(
            new ReplicationState(0, leader, BROKERS),
            new ReplicationState(from * SECOND, Optional.empty(), BROKERS),
            new ReplicationState((from + 1) * SECOND, Optional.empty(), List.of()),
            new ReplicationState(to * SECOND, leader, BROKERS)),
        0);
  }

  private static PartitionSpan span(int partition, long from, long to) {
    return new PartitionSpan("orders-" + partition, from * SECOND, to * SECOND);
  }

  private static GroupFigures group(String name, long processed, PartitionSpan... unassigned) {
    return new GroupFigures(
        name,
        "eager",
        2,
        processed,
        processed / 10,
        0,
        0,
        List.of(),
        new LagSample(24 * SECOND, 40),
        Stream.of(unassigned).findFirst(),
        List.of(unassigned),
        List.of(
            new Rebalance(0, SECOND, "r1 joined"),
            new Rebalance(2 * SECOND, 3 * SECOND, "r2 joined"),
            new Rebalance(22 * SECOND, 24 * SECOND, "r2 left")),
        0,
        Optional.empty(),
        0,
        EndToEndLatency.NONE,
        new StartUp(0, 0, EndToEndLatency.NONE));
  }

  /** A meter that has found these figures. */
  private record Finished(KafkaRunMetrics figures) implements LostWritesMetricCollector {
    @Override
    public List<Metric> metrics() {
      return List.of();
    }

    @Override
    public void on(Fact fact, NodeId node, long time) {}

    @Override
    public Measurements measure(long end) {
      return KafkaMeasurements.of(new KafkaMetricCalculator(figures, 5 * SECOND, 60 * SECOND, end));
    }

    @Override
    public Metric lostWrites() {
      return KafkaMetric.LOST.metric();
    }

    @Override
    public Optional<Metric> duplicateWrites() {
      return Optional.of(KafkaMetric.DUPLICATED.metric());
    }
  }

  private static MetricThreshold gate(KafkaMetric measure, @Nullable String subject, String limit) {
    return new MetricThreshold(
        Optional.of(new KafkaThresholdAlias()),
        Stream.ofNullable(subject).toList(),
        measure.metric().key(),
        List.of(MetricLimit.of(Threshold.parse(limit))));
  }

  private static Ending ending(Optional<KafkaRunMetrics> figures, long seconds) {
    RunMeasurements readings =
        new RunMeasurements(
            new Period(5 * SECOND, 60 * SECOND, SECOND),
            Optional.empty(),
            List.of(),
            List.of(),
            false,
            FaultObservations.NONE,
            new TreeMap<>(),
            false,
            LedgerContext.none(),
            false,
            TypeCounts.NONE,
            figures.map(each ->
                new MetricCollectorGroup(List.of(new Finished(each))).measure(seconds * SECOND)));
    return new Ending(
        List.of(),
        Math.min(60, seconds) * SECOND,
        seconds * SECOND,
        0,
        0,
        List.of(),
        readings,
        List.of());
  }

  @ParameterizedTest(name = "{0} {1} {2}")
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          orders    | LOST        | <= 0  | VIOLATION | lost (orders): 3, expected <= 0
          orders-eu | LOST        | <= 1  | PASS      | : 1
                    | LOST        | <= 3  | VIOLATION | at least 4
          dead      | LOST        | <= 0  | UNDECIDED | : 0 so far (dead-0 had no leader when the run ended)
          unused    | LOST        | <= 0  | UNDECIDED | no record was acknowledged
          absent    | LEADERLESS  | < 1s  | UNDECIDED | does not measure log.absent.leaderless
          orders    | LEADERLESS  | <= 9s | PASS      | : 9s
                    | LEADERLESS  | <= 9s | UNDECIDED | at least 9s
          orders-eu | LEADERLESS  | < 9s  | UNDECIDED | when the fault phase ended
          orders-eu | LEADERLESS  | < 1s  | VIOLATION | at least 3s
          orders-eu | LEADERLESS  | > 1s  | PASS      | at least 3s
          orders-eu | LEADERLESS  | > 9s  | UNDECIDED | at least 3s
          billing   | STALL       | < 5s  | PASS      | : 4s
          billing   | LAG         | < 40  | VIOLATION | : 40
          billing   | REBALANCES  | <= 1  | PASS      | : 1
          billing   | PAUSED      | <= 2  | PASS      | : 2
          billing   | UNASSIGNED  | < 5s  | VIOLATION | : 6s
          late      | STALL       | < 9s  | UNDECIDED | orders-1 had no owner
          idle      | STALL       | < 9s  | UNDECIDED | no record was processed
          idle      | LAG         | < 99  | UNDECIDED | no record was processed
          idle      | LAG         | < 9   | VIOLATION | at least 40
                    | SKIPPED     | <= 0  | UNDECIDED | group idle processed no record
                    | REPROCESSED | <= 9  | VIOLATION | 18
          absent    | LAG         | < 99  | UNDECIDED | does not measure log.absent.lag
          """)
  void judgesOneFigure(
      @Nullable String subject, KafkaMetric measure, String limit, Verdict verdict, String why) {
    Validation.Judgement judgement =
        gate(measure, subject, limit).judge(ending(Optional.of(FIGURES), 70));

    assertThat(judgement.verdict()).isEqualTo(verdict);
    assertThat(judgement.why().orElseThrow()).contains(why);
  }

  @ParameterizedTest
  @CsvSource({
    "59970, 59990, PASS",
    "59700, 60010, UNDECIDED",
    "59990, 61000, UNDECIDED",
    "69990, 70000, UNDECIDED"
  })
  void aStallThatHealingMayHaveEndedIsALowerBound(long fromMillis, long toMillis, Verdict verdict) {
    PartitionSpan stall =
        new PartitionSpan("orders-0", fromMillis * 1_000_000, toMillis * 1_000_000);
    GroupFigures group =
        new GroupFigures(
            "app",
            "eager",
            1,
            9,
            0,
            0,
            0,
            List.of(),
            new LagSample(0, 1),
            Optional.of(stall),
            List.of(),
            List.of(),
            0,
            Optional.empty(),
            0,
            EndToEndLatency.NONE,
            new StartUp(0, 0, EndToEndLatency.NONE));
    KafkaRunMetrics figures =
        new KafkaRunMetrics(List.of(), List.of(), List.of(), List.of(group), 100, false, false);
    MetricThreshold gate = gate(KafkaMetric.STALL, null, "< 5s");

    assertThat(gate.judge(ending(Optional.of(figures), 70)).verdict()).isEqualTo(verdict);
  }

  @Test
  void neverPassesForAnotherSystemOrARunThatStopped() {
    MetricThreshold gate = gate(KafkaMetric.REORDERED, "orders", "<= 0");

    assertThat(gate.judge(ending(Optional.empty(), 70)).verdict()).isEqualTo(Verdict.UNDECIDED);
    assertThat(gate.judge(ending(Optional.of(FIGURES), 4)).why())
        .contains("the run stopped in the warm-up");
    assertThat(gate.judge(ending(Optional.of(FIGURES), 40)).verdict()).isEqualTo(Verdict.UNDECIDED);
  }

  @Test
  void theGeneralGatesUseTheFiguresUnderTheirOwnNames() {
    Ending ending = ending(Optional.of(FIGURES), 70);
    Threshold none = Threshold.parse("<= 0");

    assertThat(new ImpactThreshold.WritesLost(none).judge(ending).violation().map(Violation::check))
        .contains("writesLost");
    assertThat(new ImpactThreshold.ExecutedTwice(none).judge(ending).why().orElseThrow())
        .startsWith("duplicates in the log: at least 2");
  }
}
