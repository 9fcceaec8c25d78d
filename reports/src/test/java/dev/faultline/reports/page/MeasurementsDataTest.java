package dev.faultline.reports.page;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.figures.Measurements;
import dev.faultline.figures.Metric;
import dev.faultline.figures.MetricUnit;
import dev.faultline.figures.MetricValue;
import java.util.List;
import org.junit.jupiter.api.Test;

class MeasurementsDataTest {
  @Test
  void figuresOfUnusedFeaturesAreLeftOut() {
    Metric used = new Metric("lostWrites", "lost writes", MetricUnit.COUNT);
    Metric unused = new Metric("lostUpdates", "lost updates", MetricUnit.COUNT);
    List<MetricValue> zeros = List.of(used.exactly(0), unused.exactly(0));
    Measurements measured =
        new Measurements(zeros, List.of(), List.of()).withInapplicable(List.of(unused));
    assertThat(MeasurementsData.of(measured).values())
        .extracting(MeasurementsData.Value::name)
        .containsExactly("lost writes");
  }
}
