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

/** A worker of the fleet. It persists and runs the latest command of the highest epoch. */
final class FleetWorker extends DurableServer<ControllerMessage, RunRelease> {
  private final Fence fence;
  private RunRelease current = new RunRelease(0, 0, "");

  FleetWorker(Context<ControllerMessage> context, Fence fence, int compactEvery) {
    super(context, compactEvery);
    this.fence = fence;
  }

  @Override
  protected void apply(RunRelease command) {
    current = command;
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
    if (message instanceof RunRelease command) {
      receive(from, command);
    }
  }

  private void receive(NodeId controller, RunRelease command) {
    if (fence.refuses(command.epoch(), current.epoch())) {
      context.report(new Disobeyed(command.epoch(), current.epoch()));
      context.send(controller, new EpochRefused(command.epoch()));
      return;
    }
    if (command.epoch() != current.epoch() || command.number() > current.number()) {
      log.append(command);
      runWhenDurable(command);
    }
    log.whenDurable(
        () -> context.send(controller, new OrderTaken(command.epoch(), command.number())));
  }

  private void runWhenDurable(RunRelease command) {
    log.whenDurable(() -> context.report(new Obeyed(command.epoch(), command.release())));
  }

  private record View(long epoch, String release) {}

  @Override
  public Record view() {
    return new View(current.epoch(), current.release());
  }
}
