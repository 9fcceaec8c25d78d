package dev.faultline.protocols.primarybackup;

import dev.faultline.node.Context;
import dev.faultline.protocols.durable.DurableNode;
import dev.faultline.protocols.primarybackup.PrimaryBackupFact.FoundDamage;

/** One incarnation of a server or a monitor. */
public final class PrimaryBackupNode extends DurableNode<PrimaryBackupMessage> {
  public PrimaryBackupNode(Context<PrimaryBackupMessage> context, Setup setup) {
    super(
        context,
        setup.layout().monitors().contains(context.self())
            ? new FailoverMonitor(context, setup)
            : new Replica(context, setup),
        FoundDamage::new);
  }
}
