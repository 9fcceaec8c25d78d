package dev.faultline.simulation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.faultline.check.LostWrites;
import dev.faultline.fault.FaultAction;
import dev.faultline.fault.FaultKind;
import dev.faultline.fault.FaultSpan;
import dev.faultline.fixtures.Faults;
import dev.faultline.fixtures.OneQueue;
import dev.faultline.fixtures.Runs;
import dev.faultline.fixtures.SingleKv;
import dev.faultline.fixtures.Stage;
import dev.faultline.history.Outcome;
import dev.faultline.service.KvOperation;
import dev.faultline.servicelevel.Reruns;
import dev.faultline.servicelevel.ServiceLevels;
import dev.faultline.trace.Fact;
import dev.faultline.values.NodeId;
import dev.faultline.values.Rate;
import dev.faultline.workload.PlannedOperation;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A rerun must show what a run of the same seed with fewer faults shows. */
class FaultFreeRunsTest {
  private static final long END = 2_000_000_000;
  private static final FaultAction FIRST = Faults.fault("first", 1500, 5000, Faults.pause("n1"));
  private static final FaultAction SECOND = Faults.fault("second", 1700, 100, Faults.crash("n1"));

  @ParameterizedTest
  @CsvSource({"true, ALL", "false, ALL", "false, NONE"})
  void aRerunEndsItsOperationsAsTheRunDoes(boolean probes, HealingPolicy healing) {
    Deployment<?> system = probes ? new SingleKv() : OneQueue.of(1);
    Function<List<FaultAction>, RunResult> run =
        faults ->
            new Simulation(
                    system, runs().faults(faults).recovering(healing).settings(), Options.DEFAULT)
                .run();
    RunResult both = run.apply(List.of(FIRST, SECOND));
    ServiceLevels levels = both.traffic().serviceLevels();

    assertThat(counts(levels.baseline()))
        .isEqualTo(counts(run.apply(List.of()).traffic().serviceLevels()));
    assertThat(counts(levels.withFaultsBefore(both.faults().getLast()).orElseThrow()))
        .isEqualTo(counts(run.apply(List.of(FIRST)).traffic().serviceLevels()))
        .isNotEqualTo(counts(levels.baseline()));
  }

  @Test
  void theFirstServiceIsThatOfTheWholeBaselineUpToALimit() {
    FaultFreeRuns runs =
        new FaultFreeRuns(
            OneQueue.of(1),
            runs().workload(OneQueue.load(500)).lasting(Duration.ofMillis(200)).settings(),
            Optional.empty());
    Reruns reruns = runs.reruns(END, List.of(), List.of());
    Reruns whole = reruns::withoutFaults;

    assertThat(reruns.firstServiceWithoutFaults(END))
        .isEqualTo(whole.firstServiceWithoutFaults(END));
    assertThat(reruns.firstServiceWithoutFaults(1000).firstSuccess()).isEqualTo(1000);
    assertThat(runs.latest()).isEmpty();
  }

  @Test
  void theBaselineOfAReplayedClosedLoopGeneratesItsOwnLoad() {
    Runs closed =
        runs()
            .lasting(Duration.ofMillis(300))
            .workload(Runs.kv(1, Optional.empty()))
            .fault(Faults.fault("pause", 100, 150, Faults.pause("n1")));
    RunResult original = OneQueue.of(1).run(closed.settings());
    RunResult replayed =
        OneQueue.of(1).run(closed.operations(original.operations()).replayed().settings());

    assertThat(counts(replayed.traffic().serviceLevels().baseline()))
        .isEqualTo(counts(original.traffic().serviceLevels().baseline()));
  }

  @Test
  void progressGrowsWithEachRunAndCancellingEndsAllOfThem() {
    FaultFreeRuns runs = new FaultFreeRuns(OneQueue.of(1), runs().settings(), Optional.empty());
    Simulation first = runs.start();
    long before = runs.progress();
    first.runFor(Duration.ofMillis(500));
    long after = runs.progress();
    runs.release();

    assertThat(after).isGreaterThan(before);
    assertThat(runs.progress()).isEqualTo(after);

    Simulation second = runs.start();
    runs.cancelWhen(() -> true);
    assertThatThrownBy(second::step).hasMessageContaining("cancelled");
    assertThatThrownBy(runs.start()::step).hasMessageContaining("cancelled");
  }

  /** Each restart loses one write. */
  private record Forgetful(Stage delegate)
      implements ForwardingDeployment<Stage.Message>, LostWrites {
    @Override
    public Optional<LostWrites> lostWrites() {
      return Optional.of(this);
    }

    @Override
    public List<Class<? extends Fact>> observes() {
      return List.of(Stage.Seen.class);
    }

    @Override
    public long on(Fact fact, NodeId node) {
      return 1;
    }
  }

  /** The faults end at 2 s, and the recovery restarts the server if it is still down then. */
  @ParameterizedTest
  @CsvSource({"500, 1400, 1", "500, 1600, 0", "1999, 5000, 0", "2000, 5000, 1"})
  void lostWritesCountUntilASecondAfterTheRunStoppedOrElseToTheEnd(
      long stopped, long restart, long lost) {
    Set<NodeId> started = new HashSet<>();
    Stage stage =
        new Stage()
            .recovering(1, Duration.ofSeconds(1))
            .serving((context, operation, done) -> done.accept(new Outcome.Ok<>("done")))
            .opening((id, context) -> {
              if (!started.add(id)) {
                context.report(new Stage.Seen("lost"));
              }
            });
    FaultAction crash = Faults.fault("first", 100, restart - 100, Faults.crash("n1"));
    List<FaultSpan> spans =
        List.of(
            new FaultSpan("first", FaultKind.CRASH, "", List.of(), 1, 2, ""),
            new FaultSpan("second", FaultKind.CRASH, "", List.of(), 3, 4, ""));
    FaultFreeRuns runs =
        new FaultFreeRuns(new Forgetful(stage), runs().recovering().settings(), Optional.empty());

    assertThat(
            runs.reruns(stopped * 1_000_000, List.of(crash), spans)
                .writesLostWithFaultsBefore(spans.getLast()))
        .hasValue(lost);
    assertThat(runs.latest()).isEmpty();
  }

  @Test
  void theBaselineOfOperationsWrittenByHandReplaysThem() {
    PlannedOperation only =
        new PlannedOperation(
            Duration.ofMillis(50), NodeId.of("c1"), new KvOperation.Get("by hand"));
    Runs runs =
        runs()
            .workload(Runs.kv(1, Optional.empty()))
            .operations(List.of(only))
            .replayed()
            .fault(FIRST);

    assertThat(
            OneQueue.of(1)
                .run(runs.settings())
                .traffic()
                .serviceLevels()
                .baseline()
                .succeeded(0, END))
        .isEqualTo(1);
  }

  private static Runs runs() {
    return new Runs()
        .nodes(1)
        .lasting(Duration.ofNanos(END))
        .workload(Runs.kv(2, Optional.of(new Rate(40))));
  }

  private static List<Long> counts(ServiceLevels levels) {
    return List.of(
        levels.succeeded(0, END),
        levels.lost(0, END),
        levels.slow(0, END),
        levels.faults().until());
  }
}
