package dev.faultline.protocols.lock;

import static java.util.Objects.requireNonNull;

import dev.faultline.node.Context;
import dev.faultline.protocols.coordination.Connection;
import dev.faultline.protocols.coordination.CoordinationMessage;
import dev.faultline.protocols.coordination.CoordinationRules;
import dev.faultline.protocols.coordination.Ensemble;
import dev.faultline.protocols.coordination.EntryPath;
import dev.faultline.protocols.coordination.recipes.Contender;
import dev.faultline.protocols.exclusion.Locker;
import dev.faultline.protocols.lock.LockMessage.OfResource;
import dev.faultline.protocols.lock.LockMessage.OfService;
import dev.faultline.servicelevel.OperationLabels;
import dev.faultline.values.NodeId;
import java.time.Duration;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;

/** Acquires a lock by queueing in the tree. The revision of its entry is the fencing token. */
final class QueueLockAcquirer implements Locker<LockMessage> {
  private static final EntryPath LOCKS = EntryPath.RECIPES.child("locks");

  private final Context<LockMessage> context;
  private final CoordinationRules rules;
  private final Connection connection;
  private @Nullable Contender contender;

  QueueLockAcquirer(Context<LockMessage> context, Ensemble ensemble) {
    this.context = context;
    this.rules = ensemble.rules();
    this.connection = ensemble.connect(context.embed(OfService::new));
  }

  @Override
  public void reportErrorsTo(OperationLabels labels) {
    connection.reportErrorsTo(labels);
  }

  @Override
  public void acquire(String lock, LongConsumer granted) {
    contender =
        new Contender(
            context,
            connection,
            rules,
            LOCKS.child(lock),
            entry -> granted.accept(entry.revision()));
    contender.stand();
  }

  /** Always true: heartbeats extend the lock, and if they fail, the resource fences the holder. */
  @Override
  public boolean lastsFor(Duration work) {
    return true;
  }

  @Override
  public void release(Runnable released) {
    requireNonNull(contender).leave(released);
  }

  @Override
  public void abandon(Runnable abandoned) {
    release(abandoned);
  }

  @Override
  public void start() {
    connection.start();
  }

  @Override
  public void receive(NodeId from, LockMessage message) {
    switch (message) {
      case OfService(CoordinationMessage content) -> connection.receive(from, content);
      case OfResource answer -> {} // handled by the holder
    }
  }

  @Override
  public Record view() {
    return connection.view();
  }
}
