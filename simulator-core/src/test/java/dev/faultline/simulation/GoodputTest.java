package dev.faultline.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.check.CheckResult;
import dev.faultline.check.Verdict;
import dev.faultline.fixtures.Faults;
import dev.faultline.fixtures.OneQueue;
import dev.faultline.fixtures.Runs;
import dev.faultline.fixtures.SingleKv;
import dev.faultline.random.Distribution;
import dev.faultline.values.Capacity;
import dev.faultline.values.Rate;
import dev.faultline.work.QueuePolicy;
import dev.faultline.work.WorkerSettings;
import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Recovery under load, of a server that does 100 a second and stalls for the last five seconds. */
class GoodputTest {
  private static final WorkerSettings ENDLESS = OneQueue.of(1).workers();

  private static Runs stalled(double rate) {
    return new Runs()
        .nodes(1)
        .workload(OneQueue.load(rate))
        .recovering()
        .fault(Faults.fault("stall", 5000, Faults.pause("n1")));
  }

  private static CheckResult liveness(OneQueue system, Runs runs) {
    return system.run(runs.settings()).checks().getFirst();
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
              .contains(": 0% of the operations succeed");
        });
  }

  @Test
  void aShortQueueCuresIt() {
    OneQueue cured = retrying(new WorkerSettings(1, new Capacity(20), QueuePolicy.REJECT));
    assertThat(liveness(cured, stalled(45)).verdict()).isEqualTo(Verdict.PASS);
  }

  @Test
  void aBacklogMayBeWorkedOffUnlessTheBoundIsStrict() {
    assertThat(liveness(OneQueue.of(1), stalled(90)).verdict()).isEqualTo(Verdict.PASS);
    assertThat(liveness(new OneQueue(ENDLESS, 0, Recovery.Proof.GOODPUT), stalled(70)).why())
        .get()
        .asString()
        .startsWith("goodput did not come back within 5s");
  }

  @Test
  void whatIsShedWithoutFaultsMayBeShedAfterThem() {
    OneQueue shedding = retrying(new WorkerSettings(1, new Capacity(0), QueuePolicy.REJECT));
    for (long seed = 1; seed <= 20; seed++) {
      assertThat(liveness(shedding, stalled(150).seed(seed)).verdict()).isEqualTo(Verdict.PASS);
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
