package dev.faultline.metrics;

import dev.faultline.check.FactObserver;
import dev.faultline.check.LostWrites;
import dev.faultline.figures.MetricCollectorGroup;
import dev.faultline.history.FaultTimes;
import dev.faultline.history.Symptoms;
import dev.faultline.trace.Fact;
import dev.faultline.values.NodeId;
import dev.faultline.work.Period;
import java.util.List;
import java.util.Optional;

/**
 * @deprecated Use {@link SymptomCollector}.
 */
@Deprecated
public final class SymptomWatch implements FactObserver {
  private final MetricCollectorGroup collectors;

  public SymptomWatch(
      Period period, boolean hasFaults, boolean detects, Optional<LostWrites> lostWrites) {
    this.collectors =
        new MetricCollectorGroup(
            List.of(
                new SymptomCollector(period, hasFaults, detects, lostWrites, new FaultTimes())));
  }

  @Override
  public void on(Fact fact, NodeId node, long time, long event) {
    collectors.on(fact, node, time);
  }

  public Symptoms symptoms() {
    return collectors.measure(Long.MAX_VALUE).details(Symptoms.class).orElseThrow();
  }
}
