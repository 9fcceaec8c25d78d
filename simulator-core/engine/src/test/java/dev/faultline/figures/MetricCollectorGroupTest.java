package dev.faultline.figures;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.trace.Crashed;
import dev.faultline.trace.Fact;
import dev.faultline.trace.FaultStarted;
import dev.faultline.values.NodeId;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class MetricCollectorGroupTest {
  private record Observer(List<Class<? extends Fact>> observes, List<Fact> seen)
      implements MetricCollector {
    @Override
    public List<Metric> metrics() {
      return List.of();
    }

    @Override
    public void on(Fact fact, NodeId node, long time) {
      seen.add(fact);
    }

    @Override
    public Measurements measure(long end) {
      return Measurements.NONE;
    }
  }

  @Test
  void onlyACollectorThatNamesTheStartOfAFaultReceivesIt() {
    Observer all = new Observer(List.of(Fact.class), new ArrayList<>());
    Observer named = new Observer(List.of(FaultStarted.class), new ArrayList<>());
    MetricCollectorGroup group = new MetricCollectorGroup(List.of(all, named));

    group.on(new FaultStarted(), NodeId.of("faults"), 1);
    group.on(new Crashed(), NodeId.of("n1"), 1);

    assertThat(all.seen()).containsExactly(new Crashed());
    assertThat(named.seen()).containsExactly(new FaultStarted());
  }
}
