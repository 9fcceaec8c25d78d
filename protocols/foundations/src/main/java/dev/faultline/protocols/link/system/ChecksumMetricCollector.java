package dev.faultline.protocols.link.system;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.faultline.figures.Measurements;
import dev.faultline.figures.Metric;
import dev.faultline.figures.MetricCollector;
import dev.faultline.figures.MetricUnit;
import dev.faultline.figures.MetricValue;
import dev.faultline.protocols.link.LinkConfig;
import dev.faultline.protocols.link.checksum.Checksum;
import dev.faultline.protocols.link.checksum.UndetectedErrorCount;
import dev.faultline.trace.Fact;
import dev.faultline.values.NodeId;
import java.util.ArrayList;
import java.util.List;

/** Enumerates the errors in {@code errorSample}, because a run would never meet the rare ones. */
record ChecksumMetricCollector(LinkConfig config) implements MetricCollector {
  private static final List<Metric> MISSED =
      List.of(
          new Metric("missedSingleErrors", "1-bit errors missed in the sample", MetricUnit.COUNT),
          new Metric("missedDoubleErrors", "2-bit errors missed in the sample", MetricUnit.COUNT),
          new Metric("missedTripleErrors", "3-bit errors missed in the sample", MetricUnit.COUNT));

  @Override
  public List<Metric> metrics() {
    return MISSED;
  }

  @Override
  public void on(Fact fact, NodeId node, long time) {}

  @Override
  public Measurements measure(long end) {
    if (config.errorSample().isEmpty()) {
      return new Measurements(
              MISSED.stream().map(figure -> figure.unmeasured("errorSample is not set")).toList(),
              List.of())
          .withInapplicable(MISSED);
    }
    byte[] sample = config.errorSample().get().getBytes(UTF_8);
    List<MetricValue> values = new ArrayList<>();
    Checksum checksum = config.algorithm(config.checksum());
    for (int flips = 1; flips <= MISSED.size(); flips++) {
      values.add(
          MISSED
              .get(flips - 1)
              .exactly(UndetectedErrorCount.count(checksum, sample, flips).missed()));
    }
    return new Measurements(values, List.of());
  }
}
