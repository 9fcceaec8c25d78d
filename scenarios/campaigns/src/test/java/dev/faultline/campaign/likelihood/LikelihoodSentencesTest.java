package dev.faultline.campaign.likelihood;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.reports.page.Likelihood.Point;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class LikelihoodSentencesTest {
  private static final String CUT_SHORT = "No jump was confirmed before the search was cut short.";

  private static List<String> remarks(int... failed) {
    List<Point> curve =
        IntStream.range(0, failed.length)
            .mapToObj(i -> Point.of(100L * i, 1_000_000_000L * i, failed[i], 30))
            .toList();
    return LikelihoodSentences.remarks(curve, List.of(), true);
  }

  @Test
  void aSearchThatWasCutShortNamesTheLargestRise() {
    assertThat(remarks(0, 2, 25, 30))
        .containsExactly(
            CUT_SHORT
                + " The share rises most between 1.000 s (event 100) and 2.000 s (event 200).");
  }

  @Test
  void aRiseWithinTheConfidenceIntervalsIsNotNamed() {
    assertThat(remarks(10, 15, 20)).containsExactly(CUT_SHORT);
  }

  @Test
  void aFewFailingForksDoNotShowThatRandomDecisionsHardlyMatter() {
    assertThat(LikelihoodSentences.remarks(List.of(Point.of(0, 0, 8, 8)), List.of(), true))
        .containsExactly(CUT_SHORT);
  }

  @Test
  void aLongStepIsCutBetweenCharacters() {
    assertThat(new StepLog.Step(1, 0, true, "😀".repeat(200)).brief())
        .isEqualTo("😀".repeat(159) + "…");
  }
}
