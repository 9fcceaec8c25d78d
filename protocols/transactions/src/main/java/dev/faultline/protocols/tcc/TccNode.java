package dev.faultline.protocols.tcc;

import dev.faultline.node.Context;
import dev.faultline.protocols.business.BusinessFact.FoundDamage;
import dev.faultline.protocols.business.Places;
import dev.faultline.protocols.business.Plan;
import dev.faultline.protocols.durable.DurableNode;
import dev.faultline.values.NodeId;

/** One life of a server: of the coordinator, or of one that runs services. */
public final class TccNode extends DurableNode<TccMessage> {
  /**
   * @param coordinator the server that decides about all orders
   * @param places where the services run; never on that server
   */
  public TccNode(
      Context<TccMessage> context,
      NodeId coordinator,
      TccConfig config,
      Plan plan,
      Places places,
      TccRules rules) {
    super(
        context,
        context.self().equals(coordinator)
            ? new Coordinator(context, config, plan, places)
            : new Participant(context, coordinator, config, plan, rules),
        FoundDamage::new);
  }
}
