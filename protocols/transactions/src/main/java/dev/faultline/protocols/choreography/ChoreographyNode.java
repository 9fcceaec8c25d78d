package dev.faultline.protocols.choreography;

import dev.faultline.node.Context;
import dev.faultline.protocols.business.BusinessFact.FoundDamage;
import dev.faultline.protocols.business.Plan;
import dev.faultline.protocols.business.ServicePlacement;
import dev.faultline.protocols.durable.DurableNode;
import dev.faultline.values.NodeId;

/** One incarnation of a server: the broker or a participant. */
public final class ChoreographyNode extends DurableNode<ChoreographyMessage> {
  /**
   * @param broker the server that delivers events
   * @param places the placement of services, which excludes the broker
   */
  public ChoreographyNode(
      Context<ChoreographyMessage> context,
      NodeId broker,
      ChoreographyConfig config,
      Plan plan,
      ServicePlacement places,
      ChoreographyRules rules) {
    super(
        context,
        context.self().equals(broker)
            ? new Broker(context, config, places.of(plan))
            : new Participant(context, broker, config, plan, places, rules),
        FoundDamage::new);
  }
}
