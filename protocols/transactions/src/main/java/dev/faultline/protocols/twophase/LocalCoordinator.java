package dev.faultline.protocols.twophase;

import dev.faultline.node.Context;
import dev.faultline.protocols.durable.LostWriteException;
import dev.faultline.protocols.durable.Role;
import dev.faultline.protocols.kit.DurableState;
import dev.faultline.protocols.transactions.commitment.CommitmentFact.Coordinates;
import dev.faultline.protocols.transactions.commitment.Shards;
import dev.faultline.protocols.twophase.CoordinatorDurableState.Change;
import dev.faultline.values.NodeId;

/** A single coordinator, which logs its decisions on its own disk. */
final class LocalCoordinator implements Role<TwoPhaseMessage> {
  private final Context<TwoPhaseMessage> context;
  private final CoordinatorDurableState decisions = new CoordinatorDurableState();
  private final DurableState<Change> wal;
  private final Coordinator coordinator;
  private boolean ready;

  LocalCoordinator(
      Context<TwoPhaseMessage> context, Shards shards, TwoPhaseConfig config, TwoPhaseRules rules) {
    this.context = context;
    this.wal =
        new DurableState<>(
            context.disk(), config.compactEvery().orElse(0), decisions::apply, decisions::changes);
    this.coordinator = new Coordinator(context, shards, config, rules, decisions, wal);
  }

  @Override
  public void start() throws LostWriteException {
    wal.recover();
    wal.append(new Change.NewLife(context.self(), 0));
    wal.sync(() -> {
      ready = true;
      context.report(new Coordinates(decisions.incarnation()));
      coordinator.begin();
    });
  }

  /**
   * Ignores messages until the first sync completes, because recovered state may not be durable
   * yet.
   */
  @Override
  public void receive(NodeId from, TwoPhaseMessage message) {
    if (ready) {
      coordinator.receive(from, message);
    }
  }

  @Override
  public Record view() {
    return coordinator.view();
  }
}
