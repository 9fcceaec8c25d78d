package dev.faultline.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.check.CheckResult;
import dev.faultline.check.Ending;
import dev.faultline.check.Verdict;
import dev.faultline.fixtures.DurableCounter;
import dev.faultline.history.LeaderSpan;
import dev.faultline.history.RunMeasurements;
import dev.faultline.random.Distribution;
import dev.faultline.random.RandomnessOverrides;
import dev.faultline.service.RegisterOperation;
import dev.faultline.values.NodeId;
import dev.faultline.workload.PlannedOperation;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** The methods that copy or build the wide records of a run reach every component. */
class RecordCopiesTest {
  private static final NodeId N1 = NodeId.of("n1");
  private static final Distribution FAST = new Distribution.Constant(Duration.ofMillis(1));
  private static final Distribution SLOW = new Distribution.Constant(Duration.ofMillis(9));
  private static final List<PlannedOperation> READS =
      List.of(new PlannedOperation(Duration.ZERO, NodeId.of("c1"), new RegisterOperation.Read()));

  @Test
  void recoveryMethodsReachEveryComponent() {
    Duration bound = Duration.ofSeconds(1);
    Duration catchUp = Duration.ofSeconds(2);
    Duration turn = Duration.ofSeconds(3);
    Duration settling = Duration.ofSeconds(4);
    Duration rest = Duration.ofSeconds(5);

    assertThat(
            new Recovery(FAST, bound, 2)
                .provenBy(Recovery.Proof.GOODPUT)
                .restingWithin(rest)
                .withSync(SLOW)
                .withCatchUp(catchUp)
                .withTurn(turn)
                .settlingWithin(settling))
        .isEqualTo(
            new Recovery(
                FAST,
                SLOW,
                bound,
                catchUp,
                turn,
                2,
                Optional.of(settling),
                rest,
                Recovery.Proof.GOODPUT));
  }

  @Test
  void settingsKeepEarlierChangesThroughLaterOnes() {
    Deployment<?> upgrade = new DurableCounter(false);
    List<NodeId> spares = List.of(NodeId.of("n2"));
    RandomnessOverrides chance =
        new RandomnessOverrides(
            List.of(new RandomnessOverrides.Salt(Duration.ZERO, 1)), Optional.empty(), List.of());

    RunSettings settings =
        RunSettings.calm(1, Duration.ofSeconds(1), List.of(N1))
            .with(chance)
            .with(HealingPolicy.CORE)
            .withSpares(spares)
            .withUpgrade(upgrade)
            .withService(SLOW)
            .withOperations(READS)
            .with(Retention.SUMMARY);

    assertThat(settings.chance()).isEqualTo(chance);
    assertThat(settings.recovery()).isEqualTo(HealingPolicy.CORE);
    assertThat(settings.spares()).isEqualTo(spares);
    assertThat(settings.upgrade()).containsSame(upgrade);
    assertThat(settings.service()).contains(SLOW);
    assertThat(settings.operations()).isEqualTo(READS);
    assertThat(settings.replayed()).isFalse();
  }

  @Test
  void resultBuilderPutsEachValueInItsComponent() {
    Ending ending = new Ending(List.of(), 10, 11, 12, 13);
    List<CheckResult> checks = List.of(new CheckResult("c", Verdict.PASS, 1, Optional.empty()));
    List<LeaderSpan> leaders = List.of(new LeaderSpan(N1, 1, 0, 11));

    assertThat(RunResult.builder(7, Verdict.PASS, ending).build().duration()).isEqualTo(10);
    assertThat(
            RunResult.builder(7, Verdict.UNDECIDED, ending)
                .findings(List.of(), checks, List.of("why"))
                .duration(20)
                .events(30, 40)
                .recording(List.of(), READS)
                .leaders(leaders)
                .build())
        .isEqualTo(
            new RunResult(
                7,
                Verdict.UNDECIDED,
                List.of(),
                checks,
                List.of("why"),
                List.of(),
                List.of(),
                40,
                20,
                11,
                30,
                12,
                13,
                List.of(),
                READS,
                List.of(),
                leaders,
                List.of(),
                RunMeasurements.NONE,
                RunNotes.NONE));
  }
}
