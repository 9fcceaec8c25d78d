package dev.faultline.protocols.balancer.health;

import dev.faultline.disk.Cell;
import dev.faultline.node.Context;
import dev.faultline.node.Timer;
import dev.faultline.protocols.balancer.health.HealthMessage.OrderDone;
import dev.faultline.protocols.balancer.health.HealthMessage.SetDraining;
import dev.faultline.values.NodeId;

/**
 * The draining state of a host, which survives restarts. A draining host fails its health checks
 * but serves the requests that still reach it.
 */
final class HostDrainState {
  private final Context<HealthMessage> context;
  private final DrainSettings settings;
  private final CheckSettings check;
  private final Cell<SetDraining> stored;
  private final Timer expiry;
  private SetDraining latest;
  private long sinceNanos;

  HostDrainState(Context<HealthMessage> context, DrainSettings settings, CheckSettings check) {
    this.context = context;
    this.settings = settings;
    this.check = check;
    this.stored = context.disk().cell("draining");
    this.latest = stored.read().whole().orElse(new SetDraining(0, false));
    this.expiry =
        context.timer("drain expiry", () -> apply(new SetDraining(latest.order(), false)));
  }

  void start() {
    sinceNanos = context.nanoTime();
    if (isDraining()) {
      expiry.restart(settings.expiry());
    } else {
      expiry.cancel();
    }
  }

  boolean isDraining() {
    return latest.draining();
  }

  /** Handles a drain command, which the operator repeats until it is acknowledged. */
  void onCommand(NodeId operator, SetDraining order, int requests) {
    if (order.order() > latest.order()) {
      apply(order);
    }
    if (order.equals(latest) && hasPropagated() && (!isDraining() || requests == 0)) {
      context.disk().sync(() -> context.send(operator, new OrderDone(order.order())));
    }
  }

  /** Returns whether every caller has had time to detect the new draining state by probing. */
  private boolean hasPropagated() {
    return context.nanoTime() - sinceNanos
        >= (isDraining() ? check.timeToDetect() : check.timeToReturnWithSlowProbes()).toNanos();
  }

  private void apply(SetDraining order) {
    latest = order;
    stored.write(order);
    context.disk().sync(() -> {});
    start();
  }
}
