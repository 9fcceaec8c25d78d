package dev.faultline.protocols.balancer.health;

import dev.faultline.disk.Cell;
import dev.faultline.node.Context;
import dev.faultline.node.Timer;
import dev.faultline.protocols.balancer.health.HealthMessage.OrderDone;
import dev.faultline.protocols.balancer.health.HealthMessage.SetDraining;
import dev.faultline.values.NodeId;
import dev.faultline.values.Semantics;

/**
 * A host that drains fails its health checks, and serves what still reaches it. A restart does not
 * end that.
 */
final class Drain {
  private final Context<HealthMessage> context;
  private final DrainSettings settings;
  private final CheckSettings check;
  private final Cell<SetDraining> stored;
  private final Timer expiry;
  private SetDraining latest;
  private long sinceNanos;

  Drain(Context<HealthMessage> context, DrainSettings settings, CheckSettings check) {
    this.context = context;
    this.settings = settings;
    this.check = check;
    this.stored = context.disk().cell("draining");
    this.latest = stored.read().whole().orElse(new SetDraining(0, false));
    this.expiry =
        context.timer("drain expiry", () -> adopt(new SetDraining(latest.order(), false)));
  }

  void start() {
    sinceNanos = context.nanoTime();
    if (isOn()) {
      expiry.restart(settings.expiry());
    } else {
      expiry.cancel();
    }
  }

  boolean isOn() {
    return latest.draining();
  }

  /** The operator repeats an order until it is done. */
  void obey(NodeId operator, SetDraining order, int requests) {
    if (order.order() > latest.order()) {
      adopt(order);
    }
    if (order.equals(latest) && isKnownToAll() && (!isOn() || requests == 0)) {
      context.disk().sync(() -> context.send(operator, new OrderDone(order.order())));
    }
  }

  /** Whoever has had no answer to its probes in this time takes the host for unhealthy. */
  private boolean isKnownToAll() {
    Semantics semantics = context.semantics();
    return context.nanoTime() - sinceNanos
        >= (isOn() ? check.timeToDetect(semantics) : check.timeToReturn(semantics)).toNanos();
  }

  private void adopt(SetDraining order) {
    latest = order;
    stored.write(order);
    context.disk().sync(() -> {});
    start();
  }
}
