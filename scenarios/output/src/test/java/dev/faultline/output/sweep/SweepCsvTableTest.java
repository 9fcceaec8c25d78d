package dev.faultline.output.sweep;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.figures.Metric;
import dev.faultline.figures.MetricSubject;
import dev.faultline.figures.MetricUnit;
import java.util.Set;
import org.junit.jupiter.api.Test;

class SweepCsvTableTest {

  @Test
  void subjectsThatDifferOnlyInPunctuationGetSeparateColumns() {
    Metric lag = new Metric("lag", "lag", MetricUnit.NANOSECONDS);
    String first = SweepCsvTable.heading(lag.about(MetricSubject.of("topic", "a.b")), Set.of());
    String second =
        SweepCsvTable.heading(lag.about(MetricSubject.of("topic", "a_b")), Set.of(first));

    assertThat(first).isEqualTo("figure_a_b_lag_ms");
    assertThat(second).isEqualTo("figure_a_b_lag_2_ms");
  }

  @Test
  void theColumnOfLowerBoundsDoesNotReplaceThatOfAnotherFigure() {
    Metric lag = new Metric("lag", "lag", MetricUnit.COUNT);

    assertThat(SweepCsvTable.heading(lag, Set.of("figure_lag_at_least"))).isEqualTo("figure_lag_2");
  }
}
