package dev.faultline.calibration;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import dev.faultline.check.Verdict;
import dev.faultline.simulation.RunResult;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Runs give the numbers of theory. */
class CalibrationTest {
  static Stream<Experiment> all() {
    return Stream.concat(Experiments.queues().stream(), Experiments.balancers().stream());
  }

  /** The first experiment of each name, which is the one with the lowest load. */
  static Stream<Experiment> sample() {
    return Stream.of("M/M/1", "M/M/1/5")
        .map(name -> all().filter(each -> each.name().equals(name)).findFirst().orElseThrow());
  }

  static Stream<Figure> figures() {
    return Stream.of(
            HashingFigures.all(),
            FailureFigures.all(),
            GossipFigures.all(),
            CallGraphFormulas.all(),
            BlockFigures.all(),
            LinkFigures.all())
        .flatMap(List::stream);
  }

  @Tag("nightly")
  @ParameterizedTest
  @MethodSource("figures")
  void metricsOfOtherSystemsAgreeWithTheory(Figure figure) {
    assertThat(figure.measured().get().mean())
        .isCloseTo(figure.expected(), within(figure.tolerance()));
  }

  /** The cluster of the Copysets paper: 5 000 nodes with 8 000 replicas each. */
  @Tag("nightly")
  @Test
  void randomPlacementAlmostAlwaysLosesDataInAPowerOutage() {
    Figure figure = BlockFigures.random(5_000, 50, 5_000 * 8_000 / 3, 0.0001);
    assertThat(figure.measured().get().mean())
        .isGreaterThan(99.99)
        .isCloseTo(figure.expected(), within(figure.tolerance()));
  }

  private static void assertAgrees(Experiment experiment) {
    List<RunResult> runs = experiment.rig().run();
    assertThat(runs).map(RunResult::verdict).containsOnly(Verdict.PASS);
    for (Experiment.Prediction each : experiment.predictions()) {
      assertThat(Estimate.of(runs, each.measure()).mean())
          .as(each.what())
          .isCloseTo(each.expected(), within(each.tolerance()));
    }
  }

  @Tag("system")
  @ParameterizedTest
  @MethodSource("sample")
  void aSampleOfQueuesAgreesWithTheory(Experiment experiment) {
    assertAgrees(experiment);
  }

  @Tag("nightly")
  @ParameterizedTest
  @MethodSource("all")
  void allQueuesAgreeWithTheory(Experiment experiment) {
    assertAgrees(experiment);
  }

  @Tag("nightly")
  @Test
  void policiesComeInTheirOrderBeyondDoubt() {
    double faster = 0;
    for (Experiment policy : Experiments.ranking(0.9)) {
      Estimate time = Estimate.of(policy.rig().run(), Experiments::meanTime);
      assertThat(time.mean() - time.margin()).as(policy.name()).isGreaterThan(faster);
      faster = time.mean() + time.margin();
    }
  }

  @Tag("nightly")
  @Test
  void thePageIsCurrent() throws IOException {
    Path page = Path.of(System.getProperty("faultline.root"), "docs/reference/calibration.md");
    assertThat(page)
        .content()
        .as("src-test/benchmark calibrate writes it anew")
        .isEqualTo(new CalibrationPage().text());
  }

  @Test
  void theFormulasGiveTheKnownValues() {
    assertThat(Theory.sojournQuantile(0.8, 0.99)).isCloseTo(23.0259, within(1e-4));
    assertThat(Theory.erlangC(10, 0.8)).isCloseTo(0.409180, within(1e-6));
    assertThat(Theory.meanWait(2, 0.8)).isCloseTo(1.777778, within(1e-6));
    assertThat(Theory.loss(5, 0.8)).isCloseTo(0.088819, within(1e-6));
    assertThat(Theory.roundRobin(100, 0.9)).isCloseTo(5.2268, within(1e-4));
    assertThat(Theory.powerOf(2, 0.9)).isCloseTo(2.6141, within(1e-4));
    assertThat(Theory.powerOf(3, 0.9)).isCloseTo(2.0279, within(1e-4));
  }
}
