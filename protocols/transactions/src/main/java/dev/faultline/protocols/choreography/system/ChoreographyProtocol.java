package dev.faultline.protocols.choreography.system;

import dev.faultline.protocols.business.Plan;
import dev.faultline.protocols.business.WorkflowConfigWarnings;
import dev.faultline.protocols.choreography.ChoreographyConfig;
import dev.faultline.protocols.choreography.ChoreographyRules;
import dev.faultline.protocols.choreography.flawed.ChoreographyFlaw;
import dev.faultline.protocols.kit.DeclaredProtocol;
import dev.faultline.protocols.kit.ProtocolSpec;
import dev.faultline.protocols.orders.OrdersService;
import dev.faultline.simulation.Deployment;
import dev.faultline.simulation.InactiveSetting;
import dev.faultline.simulation.Misfit;
import dev.faultline.simulation.Protocol;
import dev.faultline.simulation.RunSettings;
import dev.faultline.values.NodeId;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** The protocol {@code saga-by-events}. */
public final class ChoreographyProtocol extends DeclaredProtocol<ChoreographyConfig>
    implements Protocol<ChoreographyConfig> {
  static final String NAME = "saga-by-events";

  public ChoreographyProtocol() {
    super(
        ProtocolSpec.named(
                NAME,
                "Choreographed sagas: services exchange events through a broker, n1, and follow the"
                    + " workflow without an orchestrator (Richardson 2018, section 4.2.1).")
            .services(OrdersService.NAME)
            .flaws(ChoreographyFlaw.values(), ChoreographyFlaw::flaw, ChoreographyFlaw::rules));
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
  public List<InactiveSetting> inactiveSettings(ChoreographyConfig config, RunSettings run) {
    return WorkflowConfigWarnings.inactiveInSaga(config.business());
  }

  @Override
  public List<Misfit> unsuitableDefaults(ChoreographyConfig config, RunSettings run) {
    return WorkflowConfigWarnings.ofOpening(config.business(), run);
  }

  @Override
  public Deployment<?> deploy(
      ChoreographyConfig config, List<NodeId> nodes, Optional<String> flaw) {
    ChoreographyRules rules = rules(flaw, ChoreographyRules::new);
    if (nodes.size() < 2) {
      throw new IllegalArgumentException(
          NAME + " takes a broker and a server for the services at least, got 1 server");
    }
    config.business().requirePossible(ChoreographyDeployment.BROKER);
    return new ChoreographyDeployment(
        config, new Plan(config.steps(), config.services()), nodes, rules);
  }

  @Override
  public void checkUpgrade(ChoreographyConfig config, ChoreographyConfig upgraded) {
    config.business().requireSame(upgraded.business());
  }
}
