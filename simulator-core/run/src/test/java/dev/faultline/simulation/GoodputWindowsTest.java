package dev.faultline.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.check.NamedInvariant;
import dev.faultline.check.Verdict;
import dev.faultline.check.Verdicts;
import dev.faultline.fixtures.Faults;
import dev.faultline.fixtures.Runs;
import dev.faultline.fixtures.Stage;
import dev.faultline.history.Outcome;
import dev.faultline.node.Context;
import dev.faultline.trace.Fact;
import dev.faultline.values.NodeId;
import dev.faultline.values.Rate;
import dev.faultline.workload.Arrivals;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * A constant load of 100 operations a second, so that a window takes the 1 s of the fault phase. A
 * fault ends at 500 ms, the declared bound is 500 ms, and the client fails until a given time.
 */
class GoodputWindowsTest {
  private final Stage stage = new Stage().recovering(2, Duration.ofMillis(500));

  private record UnderLoad(Stage delegate, Recovery.Proof proof)
      implements ForwardingDeployment<Stage.Message> {
    @Override
    public Recovery recovery() {
      return delegate.recovery().provenBy(proof);
    }
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          GOODPUT | 500 | PASS | as soon as
          GOODPUT | 1040 | PASS | 500ms after
          GOODPUT | 1100 | UNDECIDED | 90 operations succeeded in the last 1s measured, against 100
          GOODPUT | 1300 | VIOLATION | within 500ms after the faults ended: 70 operations
          GOODPUT_AFTER_BACKLOG | 1000 | PASS | as soon as
          GOODPUT_AFTER_BACKLOG | 2500 | PASS | 2s after
          GOODPUT_AFTER_BACKLOG | 9000 | PASS | 8s after
          GOODPUT_AFTER_BACKLOG | 60000 | VIOLATION | ended: 0 operations
          """)
  void aWindowWithinTheBoundMustHave95PercentOfTheGoodput(
      Recovery.Proof proof, long failsUntil, Verdict verdict, String words) {
    RunResult result = run(proof, runs(100), failsUntil, 0);

    assertThat(result.verdict()).isEqualTo(verdict);
    assertThat(result.checks().getFirst().why().orElseThrow()).contains(words);
  }

  /** At 4 000 operations a second, windows take 250 ms. */
  @Test
  void aWindowHasAThousandOperationsIfTheyAreFrequent() {
    assertThat(
            run(Recovery.Proof.GOODPUT, runs(4000), 600, 0).checks().getFirst().why().orElseThrow())
        .contains("250ms after");
  }

  @Test
  void lossesThatOccurWithoutFaultsTooAreAllowed() {
    RunResult result = run(Recovery.Proof.GOODPUT, runs(100), 1000, 2);

    assertThat(result.checks().getFirst().why().orElseThrow()).contains("500ms after");
  }

  @Test
  void nothingIsDecidedIfNothingSucceedsWithoutFaults() {
    RunResult result = run(Recovery.Proof.GOODPUT_AFTER_BACKLOG, runs(100), 0, 1);

    assertThat(result.checks().getFirst().verdict()).isEqualTo(Verdict.UNDECIDED);
  }

  @ParameterizedTest
  @CsvSource({"500, true", "1300, false"})
  void theQuiescentStateIsCheckedOnlyIfGoodputCameBack(long failsUntil, boolean isChecked) {
    List<String> asked = new ArrayList<>();
    stage.judgedBy(
        new NamedInvariant("stage/rest", "", List.of(Stage.Seen.class)) {
          @Override
          public void on(Fact fact, NodeId node, Verdicts verdicts) {}

          @Override
          public boolean judgesRest() {
            return true;
          }

          @Override
          public void atRest(Verdicts verdicts) {
            asked.add(name());
          }
        });
    run(Recovery.Proof.GOODPUT, runs(100), failsUntil, 0);

    assertThat(asked).hasSize(isChecked ? 1 : 0);
  }

  private static Runs runs(int rate) {
    return new Runs()
        .lasting(Duration.ofSeconds(1))
        .recovering()
        .fault(Faults.fault("pause", 400, 100, Faults.pause("n2")))
        .workload(
            Runs.kv(1, Optional.empty())
                .withArrivals(Optional.of(new Rate(rate)), new Arrivals.Constant()));
  }

  /**
   * In the run without faults too, one in {@code usuallyFails} operations fails, unless that is 0.
   */
  private RunResult run(Recovery.Proof proof, Runs runs, long failsUntil, int usuallyFails) {
    Simulation simulation =
        new Simulation(new UnderLoad(stage, proof), runs.settings(), Options.DEFAULT);
    Context<Stage.Message> withFaults = stage.context("c1");
    int[] served = {0};
    stage.serving((context, operation, done) -> {
      long now = simulation.now().toMillis();
      boolean fails =
          (context.equals(withFaults) && now >= 400 && now < failsUntil)
              || (usuallyFails > 0 && served[0]++ % usuallyFails == 0);
      done.accept(fails ? new Outcome.Failed<>("down") : new Outcome.Ok<>("done"));
    });
    return simulation.run();
  }
}
