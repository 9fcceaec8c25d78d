package dev.faultline.protocols.client;

import dev.faultline.node.Context;
import dev.faultline.values.NodeId;
import java.time.Duration;
import java.util.List;

/**
 * @deprecated Use {@link FailoverRetryLoop}.
 */
@Deprecated
public final class Asking<M> extends FailoverRetryLoop<M> {
  public Asking(Context<M> context, List<NodeId> servers, Duration timeout) {
    super(context, servers, timeout);
  }
}
