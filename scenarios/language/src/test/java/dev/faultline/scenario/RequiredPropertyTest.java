package dev.faultline.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.check.Invariant;
import dev.faultline.check.InvariantWithIdleOverride;
import dev.faultline.protocols.kit.DeclaredProtocol;
import dev.faultline.protocols.kit.PropertyChecker;
import dev.faultline.protocols.kit.ProtocolSpec;
import dev.faultline.scenario.file.ScenarioLoader;
import dev.faultline.simulation.Deployment;
import dev.faultline.simulation.ForwardingDeployment;
import dev.faultline.testkit.ProbeProtocol;
import dev.faultline.trace.Fact;
import dev.faultline.values.NodeId;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class RequiredPropertyTest {
  private static final class Properties extends PropertyChecker {
    Properties() {
      super(List.of(ProbeProtocol.Wrote.class));
      property("inner/required", "The settings promise it.").required();
      property("inner/optional", "It is checked on request.");
      property("inner/other", "It is not selected.");
    }

    @Override
    protected void check(Fact fact, NodeId node) {}
  }

  private record Embedding(Deployment<ProbeProtocol.Message> delegate)
      implements ForwardingDeployment<ProbeProtocol.Message> {
    @Override
    public List<Invariant> invariants() {
      return new Properties()
          .invariants().stream()
              .<Invariant>map(inner -> new InvariantWithIdleOverride(inner, true))
              .toList();
    }
  }

  private static final class Outer extends DeclaredProtocol<ProbeProtocol.Config> {
    private final ProbeProtocol probe = new ProbeProtocol();

    Outer() {
      super(ProtocolSpec.named("outer", "Embeds another protocol."));
    }

    @Override
    public ProbeProtocol.Config defaults() {
      return probe.defaults();
    }

    @Override
    public Deployment<?> deploy(
        ProbeProtocol.Config config, List<NodeId> nodes, Optional<String> flaw) {
      return new Embedding(probe.deploy(config, nodes, flaw));
    }
  }

  @Test
  void aRequiredPropertyOfAnEmbeddedProtocolIsCheckedEvenIfItIsNotSelected() {
    Protocols protocols = Protocols.of(List.of(new Outer()));
    Scenario scenario =
        new ScenarioLoader(protocols)
            .parse(
                "{ duration: 1s, system: { protocol: outer }, checks: [inner/optional], skipChecks: [outer] }",
                "a.yaml",
                List.of());

    assertThat(scenario.prepare(protocols).invariants())
        .extracting(Invariant::name)
        .containsExactly("inner/required", "inner/optional");
  }
}
