package dev.faultline.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.check.CheckResult;
import dev.faultline.check.ConsistencyModel;
import dev.faultline.check.Verdict;
import dev.faultline.fixtures.Faults;
import dev.faultline.fixtures.Runs;
import dev.faultline.fixtures.Stage;
import dev.faultline.history.Operation;
import dev.faultline.history.Outcome;
import dev.faultline.service.KvOperation;
import dev.faultline.service.KvResult;
import dev.faultline.simulation.capability.ScriptedRecovery;
import dev.faultline.values.NodeId;
import dev.faultline.workload.FinalOperations;
import dev.faultline.workload.PlannedOperation;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The writes of c1 reach the replica of c2 at a given time. The faults end at 1 s. */
class FinalReadsTest {
  private static final long MILLI = 1_000_000;

  private final Stage stage =
      new Stage().recovering(2, Duration.ofMillis(700)).promising(ConsistencyModel.EVENTUAL);

  /** Reads once with each client, 400 ms after all operations have ended. */
  private record Scripted(Stage delegate, boolean reads)
      implements ForwardingDeployment<Stage.Message>, ScriptedRecovery {
    @Override
    public Duration settlingTime() {
      return Duration.ofMillis(400);
    }

    @Override
    public Optional<Function<NodeId, FinalOperations>> finalOperations(List<Operation> history) {
      return reads
          ? Optional.of(client -> FinalOperations.once(new KvOperation.Get("k1")))
          : Optional.empty();
    }
  }

  /** The system may take 700 ms to become quiescent, and as long again if the reads disagree. */
  @ParameterizedTest
  @CsvSource({"1600, PASS, 1700", "2300, PASS, 2400", "2600, VIOLATION, 2400"})
  void readsThatDisagreeAreRepeatedOnce(long replicated, Verdict verdict, long least) {
    Simulation simulation = stage.play(runs());
    serve(simulation, replicated, 1);
    RunResult result = simulation.run();

    assertThat(eventual(result)).isEqualTo(verdict);
    assertThat(result.verdict()).isEqualTo(verdict);
    assertThat(result.end()).isBetween(least * MILLI, (least + 50) * MILLI);
  }

  /** The write takes until 1.05 s. */
  @ParameterizedTest
  @CsvSource({"1440, true, PASS", "1460, true, VIOLATION", "0, false, UNDECIDED"})
  void aScriptReadsAfterTheOpenOperationsAndItsSettlingTime(
      long replicated, boolean reads, Verdict verdict) {
    Simulation simulation =
        new Simulation(
            new Scripted(stage, reads),
            runs().fault(Faults.fault("crash", 500, Faults.crash("n3"))).settings(),
            Options.DEFAULT);
    serve(simulation, replicated, 950);
    RunResult result = simulation.run();

    assertThat(eventual(result)).isEqualTo(verdict);
    assertThat(result.checks()).map(CheckResult::name).doesNotContain("liveness");
    assertThat(simulation.isUp(NodeId.of("n3"))).isTrue();
  }

  private static Runs runs() {
    return new Runs()
        .lasting(Duration.ofSeconds(1))
        .workload(Runs.kv(2, Optional.empty()))
        .operations(
            List.of(
                new PlannedOperation(
                    Duration.ofMillis(100), NodeId.of("c1"), new KvOperation.Put("k1", "a"))))
        .replayed()
        .recovering();
  }

  private void serve(Simulation simulation, long replicatedMillis, long writeMillis) {
    Map<String, String> values = new TreeMap<>();
    stage.serving((context, operation, done) -> {
      boolean isCurrent =
          context.self().name().equals("c1") || simulation.now().toMillis() >= replicatedMillis;
      if (operation instanceof KvOperation.Put put) {
        values.put(put.key(), put.value());
        context
            .timer("write", () -> done.accept(new Outcome.Ok<>(new KvResult.Written())))
            .restart(writeMillis * MILLI);
      } else {
        String key = ((KvOperation) operation).key();
        KvResult found =
            new KvResult.Found(Optional.ofNullable(values.get(key)).filter(value -> isCurrent));
        context.timer("read", () -> done.accept(new Outcome.Ok<>(found))).restart(MILLI);
      }
    });
  }

  private static Verdict eventual(RunResult result) {
    return result.checks().stream()
        .filter(check -> check.name().equals("eventual"))
        .findFirst()
        .orElseThrow()
        .verdict();
  }
}
