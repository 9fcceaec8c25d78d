package dev.faultline.simulation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.faultline.check.ConsistencyModel;
import dev.faultline.check.Validation;
import dev.faultline.check.Verdict;
import dev.faultline.check.Violation;
import dev.faultline.fixtures.Runs;
import dev.faultline.fixtures.Stage;
import dev.faultline.history.Outcome;
import dev.faultline.service.KvOperation;
import dev.faultline.service.KvResult;
import dev.faultline.values.NodeId;
import dev.faultline.workload.PlannedOperation;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** What {@link Options#DEFAULT} checks. */
class DefaultChecksTest {
  private static final NodeId N1 = NodeId.of("n1");
  private static final List<PlannedOperation> WRITE_THEN_READ =
      List.of(
          new PlannedOperation(
              Duration.ofSeconds(1), NodeId.of("c1"), new KvOperation.Put("k1", "a")),
          new PlannedOperation(Duration.ofSeconds(2), NodeId.of("c2"), new KvOperation.Get("k1")));

  private static RunResult readAfterWrite(Optional<String> read, Options options) {
    return new Stage()
        .promisingLinearizability()
        .serving((context, operation, done) ->
            done.accept(
                new Outcome.Ok<>(
                    operation instanceof KvOperation.Get
                        ? new KvResult.Found(read)
                        : new KvResult.Written())))
        .play(
            new Runs().workload(Runs.kv(2, Optional.empty())).operations(WRITE_THEN_READ), options)
        .run();
  }

  private static Simulation stoppedByAnException() {
    Stage stage =
        new Stage()
            .reacting((context, from, message) -> {
              throw new UnsupportedOperationException("no such message");
            });
    Simulation run = stage.play(new Runs());
    stage.say("n2", "n1", "hello");
    assertThat(run.violations()).isEmpty();
    run.runFor(Duration.ofSeconds(1));
    return run;
  }

  @Test
  void aStaleReadIsAViolation() {
    assertThat(readAfterWrite(Optional.of("a"), Options.DEFAULT).verdict()).isEqualTo(Verdict.PASS);
    assertThat(readAfterWrite(Optional.empty(), Options.DEFAULT).violations())
        .map(Violation::check)
        .containsExactly("linearizable");
  }

  @Test
  void aPromiseOfEventualConsistencyIsChecked() {
    Stage system = new Stage().promising(ConsistencyModel.EVENTUAL);
    RunSettings settings =
        new Runs().workload(Runs.kv(2, Optional.empty())).recovering().settings();

    assertThat(DefaultChecks.validations(system, settings))
        .map(Validation::name)
        .contains("eventual");
  }

  @Test
  void selectedChecksReplaceTheDefaultOnes() {
    Options none = Options.DEFAULT.checking(Optional.of(List.of()), List.of());

    assertThat(readAfterWrite(Optional.empty(), none).verdict()).isEqualTo(Verdict.PASS);
  }

  @Test
  void listedOperationsWithoutAWorkloadAreRefused() {
    assertThatThrownBy(() -> new Stage().play(new Runs().operations(WRITE_THEN_READ)))
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessageContaining("listed operations need a workload");
  }

  @Test
  void aRunWithoutClientsOrInvariantsIsUndecided() {
    assertThat(new Stage().play(new Runs()).run().verdict()).isEqualTo(Verdict.UNDECIDED);
  }

  @Test
  void aTestThatReadsOnlyStatesCannotMissAnException() {
    assertThatThrownBy(() -> stoppedByAnException().view(N1))
        .isInstanceOf(IllegalStateException.class)
        .hasMessageContainingAll("n1 threw", "no such message", "DefaultChecksTest");
  }

  @Test
  void aTestThatKnowsOfTheExceptionReadsStates() {
    Simulation run = stoppedByAnException();

    assertThat(run.violations()).hasSize(1);
    assertThat(run.view(NodeId.of("n2"))).isPresent();
  }
}
