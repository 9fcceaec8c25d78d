package dev.faultline.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.check.CheckResult;
import dev.faultline.check.Verdict;
import dev.faultline.check.Violation;
import dev.faultline.fixtures.Faults;
import dev.faultline.fixtures.OneQueue;
import dev.faultline.fixtures.Runs;
import dev.faultline.fixtures.SingleKv;
import dev.faultline.random.Distribution;
import dev.faultline.values.Capacity;
import dev.faultline.values.Rate;
import dev.faultline.work.QueuePolicy;
import dev.faultline.work.WorkerSettings;
import dev.faultline.workload.Arrivals;
import dev.faultline.workload.WorkloadSettings;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Recovery under load, of a server that does 100 a second and stalls for the last five seconds. */
class GoodputRecoveryCheckTest {
  private static final WorkerSettings ENDLESS = OneQueue.of(1).workers();

  private static Runs stalled(double rate) {
    return stalled(rate, 5000);
  }

  private static Runs stalled(double rate, long millis) {
    return new Runs()
        .lasting(Duration.ofMillis(2 * millis))
        .nodes(1)
        .workload(OneQueue.load(rate))
        .recovering()
        .fault(Faults.fault("stall", millis, Faults.pause("n1")));
  }

  private static CheckResult liveness(OneQueue system, Runs runs) {
    return system.run(runs.settings()).checks().getFirst();
  }

  private static OneQueue strict(int workers) {
    return new OneQueue(OneQueue.of(workers).workers(), 0, Recovery.Proof.GOODPUT);
  }

  /** Its time limit is twice the bound. */
  private static WorkloadSettings patient(WorkloadSettings load) {
    return new WorkloadSettings(
            "kv", load.clients(), load.rate(), load.keys(), load.mix(), Duration.ofSeconds(10))
        .withOpen(load.open());
  }

  private static OneQueue retrying(WorkerSettings workers) {
    return new OneQueue(workers, 2, Recovery.Proof.GOODPUT_AFTER_BACKLOG);
  }

  @Test
  void anOverloadThatFeedsOnItselfIsAViolation() {
    RunResult result = retrying(ENDLESS).run(stalled(45).settings());
    assertThat(result.violations())
        .singleElement()
        .satisfies(violation -> {
          assertThat(violation.needsRecovery()).isTrue();
          assertThat(violation.message())
              .startsWith("goodput did not come back")
              .contains(" 0 operations succeed");
        });
  }

  @Test
  void aBacklogThatOnlyGrowsIsJudgedWithinOneMoreFaultPhase() {
    RunResult result = retrying(ENDLESS).run(stalled(70).settings());

    assertThat(result.end()).isLessThanOrEqualTo(2 * result.duration());
    assertThat(result.violations())
        .singleElement()
        .matches(Violation::isOfOverload)
        .extracting(Violation::message)
        .asString()
        .contains("the system is overloaded: its backlog only grows");
  }

  @Test
  void aBacklogThatKeepsGrowingIsReportedAsOverload() {
    RunSettings settings = stalled(40).settings();
    RunResult latest = retrying(ENDLESS).run(settings);
    assertThat(latest.violations()).singleElement().matches(Violation::isOfOverload);
  }

  @Test
  void aBacklogThatShrinksSlowlyIsAwaited() {
    for (long seed = 1; seed <= 20; seed++) {
      RunResult result = OneQueue.of(1).run(stalled(88).seed(seed).settings());

      assertThat(result.verdict()).as("seed %d", seed).isEqualTo(Verdict.PASS);
      assertThat(result.end()).isGreaterThan(2 * result.duration());
    }
  }

  @Test
  void aBacklogThatGrowsWithoutFaultsTooEndsTheRunUndecided() {
    RunResult result = OneQueue.of(1).run(stalled(200).settings());

    assertThat(result.end()).isLessThanOrEqualTo(2 * result.duration());
    assertThat(result.checks().getFirst().why())
        .contains("goodput has not recovered, but the system is overloaded without faults too");
  }

  @Test
  void aStrictBoundThatABacklogBreaksNamesIt() {
    assertThat(liveness(strict(1), stalled(80)).why())
        .get()
        .asString()
        .contains("the system is overloaded: n1 ");
  }

  @Test
  void aShortQueueCuresIt() {
    OneQueue cured = retrying(new WorkerSettings(1, new Capacity(20), QueuePolicy.REJECT));
    assertThat(liveness(cured, stalled(45)).verdict()).isEqualTo(Verdict.PASS);
  }

  @Test
  void aBacklogMayBeWorkedOffUnlessTheBoundIsStrict() {
    assertThat(liveness(OneQueue.of(1), stalled(90)).verdict()).isEqualTo(Verdict.PASS);
    assertThat(liveness(strict(1), stalled(70)).why())
        .get()
        .asString()
        .startsWith("goodput did not come back within 5s")
        .containsPattern(
            ": \\d+ operations succeeded in the last \\S+ measured, against \\d+ without faults");
  }

  @Test
  void whatTheFaultsLeftOpenIsNotHeldAgainstAStrictBound() {
    Runs runs =
        new Runs()
            .nodes(1)
            .workload(patient(OneQueue.load(500)))
            .recovering()
            .fault(Faults.fault("down", 0, Faults.crash("n1")));
    assertThat(liveness(strict(100), runs).why())
        .contains("goodput was back as soon as the faults ended");
  }

  @Test
  void aClosedLoopIsJudgedByHowManySucceedAndNotByTheirShare() {
    Runs runs =
        new Runs().nodes(1).recovering().fault(Faults.fault("down", 9900, Faults.crash("n1")));
    WorkloadSettings closed = Runs.kv(2, Optional.empty());
    assertThat(liveness(strict(2), runs.workload(closed)).verdict()).isEqualTo(Verdict.PASS);
    assertThat(liveness(strict(2), runs.workload(patient(closed))).verdict())
        .isEqualTo(Verdict.VIOLATION);
  }

  @Test
  void burstsAreJudgedWhole() {
    WorkloadSettings bursts =
        OneQueue.load(1)
            .withArrivals(
                Optional.of(new Rate(850)),
                new Arrivals.Bursts(Duration.ofSeconds(4), Duration.ofSeconds(1)));
    assertThat(liveness(strict(10), stalled(1).workload(bursts)).verdict())
        .isEqualTo(Verdict.VIOLATION);
    assertThat(liveness(OneQueue.of(10), stalled(1).workload(bursts)).verdict())
        .isEqualTo(Verdict.PASS);
  }

  @Test
  void theLoadThatGoesOnTellsWhetherThereIsTimeToCatchUp() {
    Arrivals ramp =
        new Arrivals.Curve(
            List.of(
                new Arrivals.Point(Duration.ZERO, 0),
                new Arrivals.Point(Duration.ofSeconds(10), 199)));
    Runs runs = stalled(1).workload(OneQueue.load(1).withArrivals(Optional.empty(), ramp));
    assertThat(liveness(OneQueue.of(2), runs).why())
        .get()
        .asString()
        .endsWith("no spare capacity to work off a backlog");
  }

  @Test
  void aStrictBoundCountsFromTheLastFaultHoweverLongTheRunGoesOn() {
    Runs early =
        new Runs()
            .nodes(1)
            .lasting(Duration.ofSeconds(90))
            .recovering()
            .fault(Faults.fault("stall", 1000, 5000, Faults.pause("n1")));
    assertThat(liveness(strict(1), early.workload(OneQueue.load(80))).verdict())
        .isEqualTo(Verdict.VIOLATION);
    assertThat(liveness(strict(1), early.workload(OneQueue.load(30))).verdict())
        .isEqualTo(Verdict.PASS);
  }

  @Test
  void whatIsShedWithoutFaultsMayBeShedAfterThem() {
    OneQueue shedding = retrying(new WorkerSettings(1, new Capacity(0), QueuePolicy.REJECT));
    for (long seed = 1; seed <= 20; seed++) {
      assertThat(liveness(shedding, stalled(150, 1000).seed(seed)).verdict())
          .isEqualTo(Verdict.PASS);
    }
  }

  @ParameterizedTest
  @ValueSource(doubles = {102, 200})
  void whatIsTooMuchAnywayDecidesNothing(double rate) {
    assertThat(liveness(OneQueue.of(1), stalled(rate)).verdict()).isEqualTo(Verdict.UNDECIDED);
  }

  @Test
  void withoutFaultsWhatIsOpenEndsAndNothingIsJudged() {
    RunResult result =
        OneQueue.of(100).run(new Runs().workload(OneQueue.load(1000)).recovering().settings());
    assertThat(result.checks()).isEmpty();
    assertThat(result.availability().share()).isEqualTo(1);
  }

  @Test
  void thousandsOfClientsBringNoMoreLoadThanBefore() {
    Runs crowd = stalled(30).workload(OneQueue.load(30).withClients(5000));
    assertThat(liveness(OneQueue.of(1), crowd).verdict()).isEqualTo(Verdict.PASS);
  }

  @Test
  void thousandsOfClientsThatProbeTakeTurns() {
    Runs crowd =
        new Runs()
            .workload(Runs.kv(3000, Optional.of(new Rate(5))))
            .serviceTime(new Distribution.Constant(Duration.ofMillis(2)))
            .recovering();
    RunResult result = new Simulation(new SingleKv(), crowd.settings(), Options.DEFAULT).run();
    assertThat(result.verdict()).isEqualTo(Verdict.PASS);
    assertThat(result.history())
        .filteredOn(operation -> operation.intended() >= result.duration())
        .hasSize(3000);
  }
}
