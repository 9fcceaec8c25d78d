package dev.faultline.workload;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.check.LinearizabilityValidation;
import dev.faultline.check.Verdict;
import dev.faultline.fixtures.Faults;
import dev.faultline.fixtures.OneQueue;
import dev.faultline.fixtures.Runs;
import dev.faultline.fixtures.SingleKv;
import dev.faultline.history.Operation;
import dev.faultline.random.Distribution;
import dev.faultline.service.KvModel;
import dev.faultline.simulation.Options;
import dev.faultline.simulation.Recovery;
import dev.faultline.simulation.Retention;
import dev.faultline.simulation.RunResult;
import dev.faultline.simulation.RunSettings;
import dev.faultline.simulation.Simulation;
import dev.faultline.values.Capacity;
import dev.faultline.values.Rate;
import dev.faultline.work.QueuePolicy;
import dev.faultline.work.WorkerSettings;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Clients with many operations open; each takes 12 ms there and back. */
class OpenOperationsTest {
  private static final long MS = 1_000_000;

  private static WorkloadSettings at(int... millis) {
    return OneQueue.load(1)
        .withClients(1)
        .withArrivals(
            Optional.empty(),
            new Arrivals.Times(IntStream.of(millis).mapToObj(Duration::ofMillis).toList()));
  }

  private static WorkloadSettings closed(Capacity open, int thinkMillis) {
    WorkloadSettings plain = Runs.kv(2, Optional.empty());
    return new WorkloadSettings(
        "kv",
        2,
        Optional.empty(),
        plain.keys(),
        plain.mix(),
        plain.timeout(),
        open,
        Optional.empty(),
        Optional.of(new Distribution.Constant(Duration.ofMillis(thinkMillis))),
        Optional.empty());
  }

  private static List<Operation> history(Runs runs) {
    return OneQueue.of(100).run(runs.settings()).history();
  }

  @Test
  void noneWaitsForAnotherAndEachHasAProcessToItself() {
    List<Operation> history = history(new Runs().workload(at(0, 1, 2, 50)));
    assertThat(history)
        .map(operation -> operation.completed() / MS)
        .containsExactly(12L, 13L, 14L, 62L);
    assertThat(history).map(Operation::process).containsExactly(0L, 1L, 2L, 2L);
  }

  @Test
  void beyondTheLimitTheyWaitAndThatCountsAsLatency() {
    RunResult result =
        OneQueue.of(100).run(new Runs().workload(at(0, 1, 2).withOpen(new Capacity(2))).settings());
    assertThat(result.history())
        .map(operation -> operation.invoked() / MS)
        .containsExactly(0L, 1L, 12L);
    assertThat(result.traffic().latencies().max()).isEqualTo(22 * MS);
  }

  @Test
  void eachHasItsOwnDeadline() {
    Runs runs =
        new Runs()
            .workload(at(0, 100, 200, 400))
            .fault(Faults.fault("down", 50, 250, Faults.crash("n1")));
    assertThat(history(runs))
        .map(operation -> operation.completed() / MS)
        .containsExactly(12L, 1100L, 1200L, 412L);
  }

  @Test
  void aClosedLoopKeepsSoManyGoingAndThinksBetweenThem() {
    // Two clients, three loops each, a round of 88 + 12 ms, ten seconds.
    assertThat(history(new Runs().workload(closed(new Capacity(3), 88)))).hasSize(2 * 3 * 100);
    assertThat(history(new Runs().workload(closed(Capacity.UNLIMITED, 88)))).hasSize(2 * 100);
  }

  static Stream<WorkloadSettings> loads() {
    return Stream.of(
        OneQueue.load(70),
        OneQueue.load(70).withOpen(new Capacity(3)),
        OneQueue.load(70).withOpen(Capacity.ONE),
        OneQueue.load(1)
            .withArrivals(Optional.of(new Rate(250)), new Arrivals.Constant())
            .withOpen(new Capacity(2)),
        closed(new Capacity(4), 0),
        closed(Capacity.UNLIMITED, 0),
        closed(new Capacity(2), 10),
        at(3, 3, 3, 2500, 9999));
  }

  private static RunResult troubled(WorkloadSettings load, UnaryOperator<RunSettings> change) {
    Runs runs =
        new Runs()
            .workload(load)
            .recovering()
            .fault(Faults.fault("server", 1500, 1800, Faults.crash("n1")))
            .fault(Faults.fault("client", 6000, 200, Faults.crash("c1")))
            .fault(Faults.fault("pause", 9500, Faults.pause("n1")));
    return new OneQueue(
            new WorkerSettings(1, new Capacity(5), QueuePolicy.REJECT), 0, Recovery.Proof.GOODPUT)
        .run(change.apply(runs.settings().withWarmUp(Duration.ofSeconds(2))));
  }

  @ParameterizedTest
  @MethodSource("loads")
  void theListOfARunReplaysItThroughTheRecovery(WorkloadSettings load) {
    RunResult run = troubled(load, same -> same);
    RunResult replay =
        troubled(load, settings -> settings.replaying(run.actions(), run.operations()));
    assertThat(run.history().getLast().intended()).isGreaterThan(run.duration());
    assertThat(replay.fingerprint()).isEqualTo(run.fingerprint());
  }

  @ParameterizedTest
  @MethodSource("loads")
  void aSummarySaysWhatTheHistoryWould(WorkloadSettings load) {
    RunResult kept = troubled(load, same -> same);
    RunResult counted = troubled(load, settings -> settings.with(Retention.SUMMARY));
    assertThat(counted.history()).isEmpty();
    assertThat(counted.operations()).isEmpty();
    assertThat(counted.fingerprint()).isEqualTo(kept.fingerprint());
    assertThat(counted.traffic().outcomes()).isEqualTo(kept.traffic().outcomes());
    assertThat(counted.traffic().latencies()).isEqualTo(kept.traffic().latencies());
    assertThat(counted.availability()).isEqualTo(kept.availability());
  }

  @Test
  void aCheckThatReadsTheHistoryGetsItAllTheSame() {
    RunSettings settings =
        new Runs()
            .workload(Runs.kv(2, Optional.of(new Rate(20))))
            .settings()
            .with(Retention.SUMMARY);
    Options judged =
        Options.DEFAULT.checking(
            Optional.empty(), List.of(new LinearizabilityValidation(new KvModel())));
    RunResult result = new Simulation(new SingleKv(), settings, judged).run();
    assertThat(result.history()).isNotEmpty();
    assertThat(result.verdict()).isEqualTo(Verdict.PASS);
  }

  @Test
  void theWarmUpCountsForNoMeasure() {
    Runs runs =
        new Runs()
            .workload(at(0, 0, 0, 500, 6000))
            .fault(Faults.fault("down", 400, 200, Faults.crash("n1")));
    RunResult result = OneQueue.of(1).run(runs.settings().withWarmUp(Duration.ofSeconds(5)));
    assertThat(result.traffic().outcomes().total()).isEqualTo(5);
    assertThat(result.traffic().latencies().mean()).isEqualTo(12 * MS);
    assertThat(result.availability().share()).isEqualTo(1);
    assertThat(result.availability().outages()).isEmpty();
    assertThat(result.readings().servers().getFirst().utilisation()).isEqualTo(10.0 / 5000);
  }
}
