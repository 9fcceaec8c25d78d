package dev.faultline.figures;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class FormattedMetricTableTest {
  @Test
  void twoMetricsWithOneDescriptionHaveAColumnEach() {
    MetricSubject mirror = MetricSubject.of("mirror", "n2");
    Metric records = new Metric("lagRecords", "lag", MetricUnit.COUNT).about(mirror);
    Metric time = new Metric("lagTime", "lag", MetricUnit.NANOSECONDS).about(mirror);

    FormattedMetricTable table =
        FormattedMetricTable.bySubject(List.of(records.exactly(7), time.exactly(2e9))).getFirst();

    assertThat(table.columns()).containsExactly("lag", "lag");
    assertThat(table.rows())
        .containsExactly(new FormattedMetricTable.Row("n2", List.of("7", "2 s")));
  }
}
