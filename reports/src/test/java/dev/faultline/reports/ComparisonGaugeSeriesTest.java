package dev.faultline.reports;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.metrics.Windows;
import java.util.List;
import java.util.Optional;
import java.util.function.IntToDoubleFunction;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

class ComparisonGaugeSeriesTest {
  private static final long SECOND = SampleRun.SECONDS;
  private static final Windows WINDOWS = new Windows(SECOND, 4);

  private static ComparedRun subject(Optional<String> comparedAs) {
    SampleRun run = new SampleRun(4 * SECOND, 4 * SECOND);
    run.level("halfDone", comparedAs, 0, 0, SECOND, 4, 2 * SECOND + SECOND / 2, 0);
    return new ComparedRun("a run", run.result());
  }

  @Test
  @DisplayName("each window shows the average of its time")
  void averages() {
    ComparedRun subject = subject(Optional.of("half done"));
    List<ComparisonGaugeSeries> levels = ComparisonGaugeSeries.of(List.of(subject), WINDOWS);
    assertThat(levels).extracting(ComparisonGaugeSeries::heading).containsExactly("half done");
    IntToDoubleFunction averages = levels.getFirst().averages(subject);
    assertThat(averages.applyAsDouble(0)).isZero();
    assertThat(averages.applyAsDouble(1)).isEqualTo(4);
    assertThat(averages.applyAsDouble(2)).isEqualTo(2);
    assertThat(averages.applyAsDouble(3)).isZero();
  }

  @Test
  @DisplayName("levels that nobody compares by are not drawn, and who has none has no line")
  void others() {
    ComparedRun other = subject(Optional.empty());
    assertThat(ComparisonGaugeSeries.of(List.of(other), WINDOWS)).isEmpty();
    assertThat(new ComparisonGaugeSeries("half done", WINDOWS).averages(other).applyAsDouble(1))
        .isNaN();
  }
}
