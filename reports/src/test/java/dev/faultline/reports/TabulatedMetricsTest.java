package dev.faultline.reports;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.figures.Measurements;
import dev.faultline.figures.Metric;
import dev.faultline.figures.MetricReportSection;
import dev.faultline.figures.MetricUnit;
import dev.faultline.figures.MetricValue;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class TabulatedMetricsTest {
  private static final Metric LAG = new Metric("lag", "peak lag", MetricUnit.COUNT);
  private static final Metric RATE = new Metric("produced", "produced", MetricUnit.PER_SECOND);

  private static String worst(MetricValue... seeds) {
    return TabulatedMetrics.worst(
        seeds[0].metric(),
        Stream.of(seeds)
            .map(value -> Measurements.NONE.withSection(MetricReportSection.of(List.of(value))))
            .toList());
  }

  @Test
  void theWorstThroughputIsTheLowest() {
    assertThat(worst(RATE.exactly(5), RATE.exactly(9))).isEqualTo("5/s");
    assertThat(worst(LAG.exactly(5), LAG.exactly(9))).isEqualTo("9");
  }

  @Test
  void aSeedWithoutAValueMayHaveBeenWorse() {
    assertThat(worst(RATE.exactly(5), RATE.unmeasured("stopped"))).isEqualTo("<= 5/s");
    assertThat(worst(LAG.exactly(5), LAG.unmeasured("stopped"))).isEqualTo(">= 5");
  }
}
