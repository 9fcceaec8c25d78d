package dev.faultline.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.check.Invariant;
import dev.faultline.check.Verdicts;
import dev.faultline.figures.MetricCollector;
import dev.faultline.simulation.Deployment;
import dev.faultline.simulation.ForwardingDeployment;
import dev.faultline.testkit.ProbeProtocol;
import dev.faultline.trace.Crashed;
import dev.faultline.trace.Fact;
import dev.faultline.values.NodeId;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class VocabularyTest {
  @Test
  void aCollectorDoesNotChangeTheFactsThatCampaignsDrawForAUsersProtocol() {
    ProbeProtocol probe = new ProbeProtocol();
    Deployment<?> plain =
        new Checked<>(probe.deploy(probe.defaults(), List.of(NodeId.of("n1")), Optional.empty()));

    assertThat(Vocabulary.of(new Measured<>(plain)).facts())
        .contains("Crashed")
        .isEqualTo(Vocabulary.of(plain).facts());
  }

  private record Checked<M>(Deployment<M> delegate) implements ForwardingDeployment<M> {
    @Override
    public List<Invariant> invariants() {
      return List.of(new ObservesCrashes("probe/crashes"));
    }
  }

  private record Measured<M>(Deployment<M> delegate)
      implements ForwardingDeployment<M>, MetricCollector.Provider {
    @Override
    public List<MetricCollector> collectors(long warmUpNanos, long durationNanos) {
      return List.of();
    }
  }

  private record ObservesCrashes(String name) implements Invariant {
    @Override
    public List<Class<? extends Fact>> observes() {
      return List.of(Crashed.class);
    }

    @Override
    public void on(Fact fact, NodeId node, Verdicts verdicts) {}
  }
}
