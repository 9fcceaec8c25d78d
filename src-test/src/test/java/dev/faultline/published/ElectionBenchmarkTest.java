package dev.faultline.published;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.withinPercentage;

import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * The time without a leader that Ongaro and Ousterhout measured ("In Search of an Understandable
 * Consensus Algorithm", USENIX ATC 2014, figure 16).
 */
@Tag("system")
class ElectionBenchmarkTest {
  private static final int TRIALS = 1_000;

  @ParameterizedTest
  @EnumSource
  @DisplayName("a tenth, half and nine tenths of the elections are over as soon as published")
  void isAsPublished(PublishedCurve curve) {
    double[] millis = curve.trials().run(TRIALS);

    for (PublishedCurve.Quantile published : curve.quantiles()) {
      if (published.share() == 0.1 || published.share() == 0.5 || published.share() == 0.9) {
        assertThat(ElectionTrials.quantile(millis, published.share()))
            .as("%s: share %s", curve, published.share())
            .isCloseTo(published.millis(), withinPercentage(20));
      }
    }
  }

  @Test
  @DisplayName("without any randomness elections take more than 10 s (150 ms)")
  void withoutRandomness() {
    double[] millis = new ElectionTrials("150ms", "75ms").run(20);
    assertThat(ElectionTrials.quantile(millis, 0.5)).isGreaterThan(10_000);
  }

  @Tag("nightly")
  @Test
  @DisplayName(
      "the figure tells whether a candidate's vote is on disk before it asks: 287 ms or 120")
  void testsTheOrderOfSyncs() {
    ElectionTrials trials = new ElectionTrials("150ms..155ms", "75ms", Hasty::of);

    assertThat(ElectionTrials.quantile(trials.run(TRIALS), 0.5))
        .isCloseTo(120, withinPercentage(20));
  }
}
