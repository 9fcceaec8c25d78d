package dev.faultline.servicelevel;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;
import static org.assertj.core.api.Assertions.within;

import dev.faultline.fault.FaultKind;
import dev.faultline.fault.FaultSpan;
import dev.faultline.figures.MetricSubject;
import dev.faultline.history.LedgerEntry;
import dev.faultline.history.Operation;
import dev.faultline.history.Outcome;
import dev.faultline.network.Locality;
import dev.faultline.service.KvOperation;
import dev.faultline.service.KvResult;
import dev.faultline.values.NodeId;
import java.util.List;
import java.util.Optional;
import java.util.function.LongUnaryOperator;
import org.junit.jupiter.api.Test;

/**
 * A minute with a fault from 10 s to 20 s. Three clients are in two regions, and each in its own
 * zone. A success takes 50 ms, and an error 5 ms.
 */
class ServiceLevelsTest {
  private static final long MILLI = 1_000_000;
  private static final long SECOND = 1_000 * MILLI;
  private static final NodeId EAST_A = NodeId.of("east-a");
  private static final NodeId EAST_B = NodeId.of("east-b");
  private static final NodeId WEST_A = NodeId.of("west-a");

  private final OperationLog log =
      new OperationLog(new OperationDictionary(List.of(), ServiceLevelsTest::locality));
  private int operations;

  @Test
  void anOutageOfOneZoneIsNotThatOfItsRegion() {
    succeed(EAST_A, 0, 60);
    succeed(WEST_A, 0, 60);
    succeed(EAST_B, 0, 10);
    fail(EAST_B, 10, 20, 50 * MILLI, "unreachable");
    succeed(EAST_B, 20, 60);

    assertThat(openLoop().outages())
        .extracting(outage -> outage.subject().name(), SubjectOutage::from, SubjectOutage::to)
        .containsExactly(tuple("clients in east-b", 10 * SECOND, 20 * SECOND + 50 * MILLI));
  }

  /** The ten losses are among the operations of fifty gaps between successes. */
  @Test
  void lossesAmongLongOperationsAreOneOutage() {
    for (long time = 0; time < 40 * SECOND; time += 200 * MILLI) {
      boolean isLost = time >= 12 * SECOND && time < 14 * SECOND;
      Outcome<?> outcome =
          isLost ? new Outcome.Failed<>("down") : new Outcome.Ok<>(new KvResult.Written());
      add(EAST_A, outcome, time, isLost ? SECOND : 10 * SECOND);
    }

    assertThat(openLoop().outages())
        .extracting(SubjectOutage::length, SubjectOutage::lost)
        .containsExactly(tuple(2_200 * MILLI, 10L));
  }

  /** With its quick errors, the client in the west sends 3 000 of the 5 400 operations. */
  @Test
  void theShareOfAClosedLoopIsThatOutsideTheOutage() {
    succeed(EAST_A, 0, 60);
    succeed(EAST_B, 0, 60);
    succeed(WEST_A, 0, 10);
    fail(WEST_A, 10, 20, 5 * MILLI, "unreachable");
    succeed(WEST_A, 20, 60);

    assertThat(levels(true).outages())
        .singleElement()
        .satisfies(outage -> assertThat(outage.share()).isCloseTo(1.0 / 3, within(0.001)));
  }

  @Test
  void theReasonsOfAPeriodAreThoseOfItsOperationsWithTheMostFrequentFirst() {
    fail(EAST_A, 0, 5, 50 * MILLI, "starting");
    fail(EAST_A, 5, 12, 50 * MILLI, "not leader");
    fail(EAST_A, 12, 30, 50 * MILLI, "no quorum");

    assertThat(openLoop().failures(10 * SECOND, 20 * SECOND))
        .extracting(count -> count.reason().describe(), FailureReason.Count::operations)
        .containsExactly(tuple("failed: no quorum", 160L), tuple("failed: not leader", 40L));
  }

  @Test
  void theSubjectsBeyondTheLimitHaveOneOutage() {
    int named = OperationDictionary.MAX_SUBJECTS;
    for (int i = 0; i < 3 * named; i++) {
      boolean isLate = i > 2 * named && i % 2 == 0;
      OperationLabels labels = new OperationLabels();
      labels.subject(MetricSubject.of("shard", Integer.toString(isLate ? i : i % named)));
      Outcome<?> outcome =
          isLate ? new Outcome.Failed<>("down") : new Outcome.Ok<>(new KvResult.Written());
      add(EAST_A, outcome, 2 * i * MILLI, MILLI, labels);
    }

    assertThat(openLoop().outages())
        .extracting(outage -> outage.subject().name())
        .containsExactly("shard (others)");
  }

  /** Twenty errors that happen to spare the last quarter of a run are no period. */
  @Test
  void onlyErrorsThatChanceDoesNotClusterAreADegradedPeriod() {
    succeed(EAST_A, 0, 60);
    fail(EAST_B, 0, 46, 2200 * MILLI, "busy");
    assertThat(DegradedPeriod.of(levels(false, List.of()))).isEmpty();

    fail(EAST_B, 6, 45, SECOND, "busy");
    assertThat(DegradedPeriod.of(levels(false, List.of())).orElseThrow().to())
        .isBetween(44 * SECOND, 45 * SECOND);
  }

  @Test
  void serviceIsNotNormalWhileItsSuccessesAreSlow() {
    succeed(EAST_A, 0, 20);
    fail(EAST_A, 20, 22, 50 * MILLI, "down");
    succeedAfter(22, 25, time -> SECOND);
    succeed(EAST_A, 25, 60);

    assertThat(openLoop().normalFrom(20 * SECOND)).isEqualTo(25 * SECOND);
  }

  /** The backlog has 800 operations at 24 s, 100 at 35 s, and 500 at the end. */
  @Test
  void aSecondRiseOfABacklogBeginsAfterItsLastLosses() {
    succeedAfter(0, 16, time -> 50 * MILLI);
    succeedAfter(16, 25, time -> 8 * SECOND);
    succeedAfter(25, 60, time -> SECOND + Math.max(0, time - 35 * SECOND) / 5);
    List<Dip> losses =
        List.of(
            new Dip(18 * SECOND, 19 * SECOND, false, 10),
            new Dip(33 * SECOND, 35 * SECOND, false, 10));
    ServiceLevels levels = openLoop();
    Backlog backlog = new Backlog(levels.table(), levels.objective(), levels.faults(), false);

    Dip rise = backlog.growths(0, List.of(), losses).getLast().dip();

    assertThat(rise.from()).isCloseTo(35 * SECOND, within(100 * MILLI));
    assertThat(rise.to()).isEqualTo(Dip.NO_END);
  }

  private static Locality locality(NodeId client) {
    return new Locality(client.equals(WEST_A) ? "west" : "east", client.name(), "");
  }

  private void succeed(NodeId client, int fromSecond, int toSecond) {
    for (long time = fromSecond * SECOND; time < toSecond * SECOND; time += 50 * MILLI) {
      add(client, new Outcome.Ok<>(new KvResult.Written()), time, 50 * MILLI);
    }
  }

  private void succeedAfter(int fromSecond, int toSecond, LongUnaryOperator latency) {
    for (long time = fromSecond * SECOND; time < toSecond * SECOND; time += 10 * MILLI) {
      add(EAST_A, new Outcome.Ok<>(new KvResult.Written()), time, latency.applyAsLong(time));
    }
  }

  private void fail(NodeId client, int fromSecond, int toSecond, long interval, String error) {
    for (long time = fromSecond * SECOND; time < toSecond * SECOND; time += interval) {
      add(client, new Outcome.Failed<>(error), time, 5 * MILLI);
    }
  }

  private void add(NodeId client, Outcome<?> outcome, long time, long latency) {
    add(client, outcome, time, latency, new OperationLabels());
  }

  private void add(
      NodeId client, Outcome<?> outcome, long time, long latency, OperationLabels labels) {
    Record put = new KvOperation.Put("k", "v");
    Operation operation =
        new Operation(operations++, client, 0, put, outcome, time, time, time + latency);
    log.add(LedgerEntry.of(operation), true, labels);
  }

  private ServiceLevels openLoop() {
    return levels(false);
  }

  private ServiceLevels levels(boolean isClosedLoop) {
    FaultSpan fault =
        new FaultSpan("f", FaultKind.CRASH, "crash n1", List.of(), 10 * SECOND, 20 * SECOND, "");
    return levels(isClosedLoop, List.of(fault));
  }

  private ServiceLevels levels(boolean isClosedLoop, List<FaultSpan> faults) {
    return new ServiceLevels(
        log,
        new ServiceLevels.Settings(ServiceLevelObjective.DEFAULT, 0, isClosedLoop, true, false),
        new FaultTimeline(faults, 60 * SECOND),
        Optional.empty(),
        Optional.empty(),
        Optional.empty());
  }
}
