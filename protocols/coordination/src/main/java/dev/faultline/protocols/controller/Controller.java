package dev.faultline.protocols.controller;

import static java.util.Objects.requireNonNull;

import dev.faultline.node.Context;
import dev.faultline.node.Node;
import dev.faultline.node.Timer;
import dev.faultline.protocols.controller.ControllerFact.InControl;
import dev.faultline.protocols.controller.ControllerFact.TookControl;
import dev.faultline.protocols.controller.ControllerMessage.EpochRefused;
import dev.faultline.protocols.controller.ControllerMessage.OfService;
import dev.faultline.protocols.controller.ControllerMessage.OrderTaken;
import dev.faultline.protocols.controller.ControllerMessage.RunRelease;
import dev.faultline.protocols.coordination.Connection;
import dev.faultline.protocols.coordination.CoordinationMessage;
import dev.faultline.protocols.coordination.Ensemble;
import dev.faultline.protocols.coordination.Response.Made;
import dev.faultline.protocols.coordination.recipes.Contender;
import dev.faultline.values.NodeId;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** One of several servers that may control the fleet: the one that is first in line does. */
final class Controller implements Node<ControllerMessage>, Contender.Listener {
  private final Context<ControllerMessage> context;
  private final Connection connection;
  private final Contender contender;
  private final List<NodeId> fleet;
  private final Duration patience;
  private final Timer retry;
  private @Nullable Reign reign;

  Controller(Context<ControllerMessage> context, Ensemble ensemble, List<NodeId> fleet) {
    this.context = context;
    this.fleet = fleet;
    connection = ensemble.connect(context.embed(OfService::new));
    contender = new Contender(context, connection, ensemble.rules(), FleetEntries.ELECTION, this);
    patience = ensemble.config().clientRetry();
    retry = context.timer("order again", () -> requireNonNull(reign).order());
  }

  @Override
  public void start() {
    connection.start();
    contender.stand();
  }

  @Override
  public void cameFirst(Made entry) {
    reign = new Reign(context, connection, fleet, entry, retry, patience);
    context.report(new TookControl(reign.epoch()));
    context.report(new InControl(1));
    reign.follow();
  }

  @Override
  public void deposed() {
    stepDown();
    contender.stand();
  }

  private void stepDown() {
    if (reign != null) {
      reign.end();
      reign = null;
      context.report(new InControl(0));
    }
  }

  @Override
  public void receive(NodeId from, ControllerMessage message) {
    switch (message) {
      case OfService(CoordinationMessage content) -> connection.receive(from, content);
      case OrderTaken(long epoch, long number) -> {
        if (reign != null && reign.epoch() == epoch) {
          reign.taken(from, number);
        }
      }
      case EpochRefused(long epoch) -> {
        // It stands again when the service tells it too, which it cannot fail to do.
        if (reign != null && reign.epoch() == epoch) {
          stepDown();
        }
      }
      case RunRelease order -> {} // for workers
    }
  }

  /**
   * @param epoch in which it takes itself for the one in charge
   */
  private record View(Optional<Long> epoch, Record connection) {}

  @Override
  public Record view() {
    return new View(Optional.ofNullable(reign).map(Reign::epoch), connection.view());
  }
}
