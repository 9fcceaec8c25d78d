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
    List<MetricValue> zeros =
        List.of(new MetricValue.Exact(used, 0), new MetricValue.Exact(unused, 0));
    Measurements measured = new Measurements(zeros, List.of(), List.of(), List.of(unused));
    assertThat(MeasurementsData.of(measured).values())
        .extracting(MeasurementsData.Value::name)
        .containsExactly("lost writes");
  }
}
