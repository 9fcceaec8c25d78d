package dev.faultline.protocols.controller;

import dev.faultline.node.Context;
import dev.faultline.protocols.controller.ControllerFact.Disobeyed;
import dev.faultline.protocols.controller.ControllerFact.Obeyed;
import dev.faultline.protocols.controller.ControllerMessage.EpochRefused;
import dev.faultline.protocols.controller.ControllerMessage.OrderTaken;
import dev.faultline.protocols.controller.ControllerMessage.RunRelease;
import dev.faultline.protocols.exclusion.Fence;
import dev.faultline.protocols.kit.DurableServer;
import dev.faultline.values.NodeId;
import java.util.List;

/** One of the fleet. It runs what the latest epoch has ordered last, and keeps that on its disk. */
final class Worker extends DurableServer<ControllerMessage, RunRelease> {
  private final Fence fence;
  private RunRelease current = new RunRelease(0, 0, "");

  Worker(Context<ControllerMessage> context, Fence fence, int compactEvery) {
    super(context, compactEvery);
    this.fence = fence;
  }

  @Override
  protected void apply(RunRelease order) {
    current = order;
  }

  @Override
  protected List<RunRelease> snapshot() {
    return List.of(current);
  }

  @Override
  protected void recovered() {
    if (current.epoch() > 0) {
      runWhenDurable(current);
    }
  }

  @Override
  protected void handle(NodeId from, ControllerMessage message) {
    if (message instanceof RunRelease order) {
      receive(from, order);
    }
  }

  private void receive(NodeId controller, RunRelease order) {
    if (fence.refuses(order.epoch(), current.epoch())) {
      context.report(new Disobeyed(order.epoch(), current.epoch()));
      context.send(controller, new EpochRefused(order.epoch()));
      return;
    }
    if (order.epoch() != current.epoch() || order.number() > current.number()) {
      log.append(order);
      runWhenDurable(order);
    }
    log.whenDurable(() -> context.send(controller, new OrderTaken(order.epoch(), order.number())));
  }

  private void runWhenDurable(RunRelease order) {
    log.whenDurable(() -> context.report(new Obeyed(order.epoch(), order.release())));
  }

  private record View(long epoch, String release) {}

  @Override
  public Record view() {
    return new View(current.epoch(), current.release());
  }
}
