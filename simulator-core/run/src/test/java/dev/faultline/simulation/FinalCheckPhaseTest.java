package dev.faultline.simulation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import dev.faultline.check.CheckResult;
import dev.faultline.check.Validation;
import dev.faultline.check.Verdict;
import dev.faultline.check.Violation;
import dev.faultline.fixtures.Faults;
import dev.faultline.fixtures.Runs;
import dev.faultline.fixtures.Stage;
import dev.faultline.history.Operation;
import dev.faultline.history.Outcome;
import dev.faultline.node.Context;
import dev.faultline.simulation.capability.FinalChecker;
import dev.faultline.values.NodeId;
import dev.faultline.values.Rate;
import dev.faultline.workload.Client;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A system whose own node checks it after the recovery, within 300 ms. */
class FinalCheckPhaseTest {
  private static final long MILLI = 1_000_000;

  private final Stage stage =
      new Stage().serving((context, operation, done) -> done.accept(new Outcome.Ok<>("done")));

  /** Answers with a verdict after a delay, and judges an unknown outcome as undecided. */
  private record Checked(Stage delegate, Verdict answer, long delayMillis)
      implements ForwardingDeployment<Stage.Message>, FinalChecker<Stage.Message> {
    @Override
    public String name() {
      return "final";
    }

    @Override
    public Client<Stage.Message, Object, Object> client(
        Optional<String> service, Context<Stage.Message> context) {
      return new Client<>() {
        @Override
        public void start() {
          delegate.note("started");
        }

        @Override
        public void receive(NodeId from, Stage.Message message) {}

        @Override
        public void invoke(Object operation, Consumer<Outcome<Object>> done) {
          context
              .timer("answer", () -> done.accept(new Outcome.Ok<>(answer)))
              .restart(delayMillis * MILLI);
        }

        @Override
        public Record view() {
          return new Stage.Note("checking");
        }
      };
    }

    @Override
    public Record request(List<Operation> history) {
      return new Stage.Note("check");
    }

    @Override
    public Duration timeout() {
      return Duration.ofMillis(300);
    }

    @Override
    public Validation.Judgement judge(
        Outcome<?> outcome, List<Operation> history, long time, long event) {
      Verdict verdict = outcome instanceof Outcome.Ok<?>(Verdict given) ? given : Verdict.UNDECIDED;
      Violation violation = Violation.thrown("wrong", new IllegalStateException(), time, event);
      return new Validation.Judgement(
          verdict,
          history.size(),
          Optional.empty(),
          Optional.of(violation).filter(any -> verdict == Verdict.VIOLATION));
    }
  }

  @ParameterizedTest
  @CsvSource({
    "PASS, 100, PASS, 1100",
    "VIOLATION, 100, VIOLATION, 1100",
    "PASS, 400, UNDECIDED, 1300"
  })
  void itsAnswerWithinTheTimeoutIsTheVerdictOfTheRun(
      Verdict answer, long delay, Verdict verdict, long end) {
    RunResult result = simulation(answer, delay, loaded().recovering()).run();

    assertThat(result.verdict()).isEqualTo(verdict);
    assertThat(result.violations()).hasSize(verdict == Verdict.VIOLATION ? 1 : 0);
    assertThat(result.end()).isEqualTo(end * MILLI);
    assertThat(result.checks().getLast().evaluations())
        .isPositive()
        .isEqualTo(result.history().size());
    assertThat(stage.log()).singleElement().asString().endsWith("started");
  }

  @Test
  void allServersAreUpForItWithOrWithoutClients() {
    for (Runs runs : List.of(loaded(), new Runs().lasting(Duration.ofSeconds(1)))) {
      Simulation simulation =
          simulation(
              Verdict.PASS,
              1,
              runs.recovering().fault(Faults.fault("crash", 500, Faults.crash("n3"))));

      assertThat(simulation.run().verdict()).isEqualTo(Verdict.PASS);
      assertThat(simulation.isUp(NodeId.of("n3"))).isTrue();
    }
  }

  @Test
  void aRunThatDoesNotReachItIsUndecided() {
    List<RunResult> results =
        List.of(
            simulation(Verdict.PASS, 1, loaded()).run(),
            simulation(Verdict.PASS, 1, loaded().recovering()).finish(),
            simulation(Verdict.PASS, 1, loaded().recovering().bounds(10, 10)).run());

    assertThat(results)
        .allSatisfy(result ->
            assertThat(result.checks())
                .extracting(CheckResult::name, CheckResult::verdict)
                .contains(tuple("final", Verdict.UNDECIDED)));
    assertThat(stage.log()).isEmpty();
  }

  private static Runs loaded() {
    return new Runs()
        .lasting(Duration.ofSeconds(1))
        .workload(Runs.kv(1, Optional.of(new Rate(20))));
  }

  private Simulation simulation(Verdict answer, long delay, Runs runs) {
    return new Simulation(new Checked(stage, answer, delay), runs.settings(), Options.DEFAULT);
  }
}
