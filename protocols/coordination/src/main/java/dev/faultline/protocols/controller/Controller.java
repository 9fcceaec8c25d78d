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

/** A node that runs for leader and, while it is the leader, sends commands to the workers. */
final class Controller implements Node<ControllerMessage>, Contender.Listener {
  private final Context<ControllerMessage> context;
  private final Connection connection;
  private final Contender contender;
  private final List<NodeId> fleet;
  private final Duration retryTimeout;
  private final Timer retry;
  private @Nullable ControllerTerm term;

  Controller(Context<ControllerMessage> context, Ensemble ensemble, List<NodeId> fleet) {
    this.context = context;
    this.fleet = fleet;
    connection = ensemble.connect(context.embed(OfService::new));
    contender =
        new Contender(context, connection, ensemble.rules(), FleetZnodePaths.ELECTION, this);
    retryTimeout = ensemble.config().clientRetry();
    retry = context.timer("order again", () -> requireNonNull(term).sendCommands());
  }

  @Override
  public void start() {
    connection.start();
    contender.stand();
  }

  @Override
  public void cameFirst(Made entry) {
    term = new ControllerTerm(context, connection, fleet, entry, retry, retryTimeout);
    context.report(new TookControl(term.epoch()));
    context.report(new InControl(1));
    term.watchDesiredRelease();
  }

  @Override
  public void deposed() {
    stepDown();
    contender.stand();
  }

  private void stepDown() {
    if (term != null) {
      term.end();
      term = null;
      context.report(new InControl(0));
    }
  }

  @Override
  public void receive(NodeId from, ControllerMessage message) {
    switch (message) {
      case OfService(CoordinationMessage content) -> connection.receive(from, content);
      case OrderTaken(long epoch, long number) -> {
        if (term != null && term.epoch() == epoch) {
          term.acknowledged(from, number);
        }
      }
      case EpochRefused(long epoch) -> {
        // It rejoins the election once it learns that its session has expired.
        if (term != null && term.epoch() == epoch) {
          stepDown();
        }
      }
      case RunRelease order -> {} // for workers
    }
  }

  /** The epoch is present while the controller believes that it is the leader. */
  private record View(Optional<Long> epoch, Record connection) {}

  @Override
  public Record view() {
    return new View(Optional.ofNullable(term).map(ControllerTerm::epoch), connection.view());
  }
}
