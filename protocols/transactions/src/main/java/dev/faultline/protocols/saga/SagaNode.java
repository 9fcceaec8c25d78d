package dev.faultline.protocols.saga;

import dev.faultline.node.Context;
import dev.faultline.protocols.business.BusinessFact.FoundDamage;
import dev.faultline.protocols.business.Plan;
import dev.faultline.protocols.business.ServicePlacement;
import dev.faultline.protocols.durable.DurableNode;
import dev.faultline.values.NodeId;

/** One incarnation of a server: the orchestrator or a participant. */
public final class SagaNode extends DurableNode<SagaMessage> {
  /**
   * @param orchestrator the server that runs all sagas
   * @param places the placement of services, which excludes the orchestrator
   */
  public SagaNode(
      Context<SagaMessage> context,
      NodeId orchestrator,
      SagaConfig config,
      Plan plan,
      ServicePlacement places,
      SagaRules rules) {
    super(
        context,
        context.self().equals(orchestrator)
            ? new Orchestrator(context, config, plan, places, rules)
            : new Participant(context, orchestrator, config, plan, rules),
        FoundDamage::new);
  }
}
