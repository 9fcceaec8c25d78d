package dev.faultline.protocols.business;

import dev.faultline.values.DurationRange;
import dev.faultline.values.NodeId;
import java.time.Duration;
import java.util.List;

/**
 * @deprecated Use {@link OrderServiceDeployment}.
 */
@Deprecated
public abstract class ShopDeployment<M> extends OrderServiceDeployment<M> {
  protected ShopDeployment(
      String name,
      List<NodeId> servers,
      List<String> services,
      Duration clientRetry,
      DurationRange retry) {
    super(name, servers, services, clientRetry, retry);
  }
}
