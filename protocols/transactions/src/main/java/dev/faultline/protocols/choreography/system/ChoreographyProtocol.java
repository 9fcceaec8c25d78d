package dev.faultline.protocols.choreography.system;

import dev.faultline.diagnostic.ModelScope;
import dev.faultline.protocols.business.WorkflowConfigWarnings;
import dev.faultline.protocols.business.WorkflowProtocol;
import dev.faultline.protocols.choreography.ChoreographyConfig;
import dev.faultline.protocols.choreography.ChoreographyRules;
import dev.faultline.protocols.choreography.flawed.ChoreographyFlaw;
import dev.faultline.protocols.kit.ProtocolSpec;
import dev.faultline.simulation.Deployment;
import dev.faultline.simulation.InactiveSetting;
import dev.faultline.simulation.Protocol;
import dev.faultline.simulation.RunSettings;
import dev.faultline.simulation.loading.BuiltInProtocol;
import dev.faultline.values.NodeId;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** The protocol {@code saga-by-events}. */
@BuiltInProtocol(ChoreographyProtocol.NAME)
public final class ChoreographyProtocol extends WorkflowProtocol<ChoreographyConfig>
    implements Protocol<ChoreographyConfig>, ModelScope.General {
  static final String NAME = "saga-by-events";

  public ChoreographyProtocol() {
    super(
        ProtocolSpec.named(
                NAME,
                "Choreographed sagas: services exchange events through a broker, n1, and follow the"
                    + " workflow without an orchestrator (Richardson 2018, section 4.2.1).")
            .flaws(ChoreographyFlaw.values(), ChoreographyFlaw::flaw, ChoreographyFlaw::rules));
  }

  @Override
  public ModelScope scope() {
    return new ModelScope(
        "choreographed sagas",
        List.of(
            "services with an outbox",
            "a broker with at-least-once delivery",
            "branches",
            "compensations"),
        List.of(
            "a replicated broker, its partitions and consumer groups",
            "dead-letter queues",
            "the duration of compensations",
            "limits on concurrent steps",
            "new versions of a running workflow"));
  }

  @Override
  public ChoreographyConfig defaults() {
    return ChoreographyConfig.DEFAULT;
  }

  @Override
  public ChoreographyConfig defaults(Duration roundTrip) {
    return ChoreographyConfig.fitting(roundTrip);
  }

  @Override
  public Deployment<?> deploy(
      ChoreographyConfig config, List<NodeId> nodes, Optional<String> flaw) {
    return new ChoreographyDeployment(config, nodes, rules(flaw, ChoreographyRules::new));
  }

  @Override
  public List<InactiveSetting> inactiveSettings(ChoreographyConfig config, RunSettings run) {
    return WorkflowConfigWarnings.inactiveInChoreography(config.business());
  }

  @Override
  public void checkUpgrade(ChoreographyConfig config, ChoreographyConfig upgraded) {
    config.business().requireSame(upgraded.business());
  }
}
