package dev.faultline.protocols.exclusion;

import dev.faultline.node.Context;
import dev.faultline.protocols.client.Errand;
import dev.faultline.protocols.client.ErrandClient;
import dev.faultline.protocols.exclusion.LocksService.Hold;
import dev.faultline.protocols.exclusion.LocksService.Raised;
import dev.faultline.values.NodeId;
import java.time.Duration;
import java.util.List;

/**
 * @deprecated Use {@link CriticalSectionClient}.
 */
@Deprecated
public final class Holder<M> extends ErrandClient<M, Hold, Raised> {
  private final CriticalSectionClient<M> client;

  public Holder(
      Context<ResourceMessage> context,
      Locker<M> locker,
      List<NodeId> resources,
      Duration retryTimeout) {
    super(context);
    client = new CriticalSectionClient<>(context, locker, resources, retryTimeout);
  }

  public static NodeId inChargeOf(String lock, List<NodeId> servers) {
    return CriticalSectionClient.inChargeOf(lock, servers);
  }

  @Override
  protected void run(Hold hold, Errand<Raised> errand) {
    client.run(hold, errand.operation());
  }

  @Override
  public void start() {
    client.start();
  }

  @Override
  public void receive(NodeId from, M message) {
    client.receive(from, message);
  }

  @Override
  public Record view() {
    return client.view();
  }
}
