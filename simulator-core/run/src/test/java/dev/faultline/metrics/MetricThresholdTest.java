package dev.faultline.metrics;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.figures.Metric;
import dev.faultline.figures.MetricSubject;
import dev.faultline.figures.MetricUnit;
import org.junit.jupiter.api.Test;

class MetricThresholdTest {

  @Test
  void aSuggestedGateEscapesTheNameOfItsSubject() {
    Metric lag =
        new Metric("lag", "lag", MetricUnit.COUNT).about(MetricSubject.of("path", "c:\\\"x\""));

    assertThat(MetricThreshold.yaml(lag, "< 5"))
        .isEqualTo("{ figure: { lag: \"< 5\", of: \"c:\\\\\\\"x\\\"\" } }");
  }
}
