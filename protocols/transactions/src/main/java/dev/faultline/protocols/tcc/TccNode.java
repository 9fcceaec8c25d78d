package dev.faultline.protocols.tcc;

import dev.faultline.node.Context;
import dev.faultline.protocols.business.BusinessFact.FoundDamage;
import dev.faultline.protocols.business.Plan;
import dev.faultline.protocols.business.ServicePlacement;
import dev.faultline.protocols.durable.DurableNode;
import dev.faultline.values.NodeId;

/** One incarnation of a server: the coordinator or a participant. */
public final class TccNode extends DurableNode<TccMessage> {
  /**
   * @param coordinator the server that decides all orders
   * @param places the placement of services, which excludes the coordinator
   */
  public TccNode(
      Context<TccMessage> context,
      NodeId coordinator,
      TccConfig config,
      Plan plan,
      ServicePlacement places,
      TccRules rules) {
    super(
        context,
        context.self().equals(coordinator)
            ? new Coordinator(context, config, plan, places)
            : new Participant(context, coordinator, config, plan, rules),
        FoundDamage::new);
  }
}
