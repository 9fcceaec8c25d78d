package dev.faultline.protocols.balancer;

import dev.faultline.node.Context;

/**
 * @deprecated Use {@link LoadBalancerClient}.
 */
@Deprecated
public final class RequestsClient extends LoadBalancerClient {
  public RequestsClient(Context<BalancerMessage> context, Route route) {
    super(context, route);
  }
}
