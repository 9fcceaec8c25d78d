package dev.faultline.protocols.timedlock;

import dev.faultline.disk.Cell;
import dev.faultline.disk.Stored;
import dev.faultline.node.Context;
import dev.faultline.node.Node;
import dev.faultline.node.Timer;
import dev.faultline.protocols.timedlock.TimedLockMessage.OfResource;
import dev.faultline.protocols.timedlock.TimedLockMessage.Release;
import dev.faultline.protocols.timedlock.TimedLockMessage.Take;
import dev.faultline.protocols.timedlock.TimedLockMessage.Taken;
import dev.faultline.values.NodeId;
import java.time.Duration;

/** One of Redlock's independent servers. Its keys are in memory, so a crash loses them. */
final class RedlockServer implements Node<TimedLockMessage> {
  private final Context<TimedLockMessage> context;
  private final TimedLockRules rules;
  private final Duration lease;
  private final LockTable table;
  private boolean serving;

  RedlockServer(Context<TimedLockMessage> context, TimedLockRules rules, Duration lease) {
    this.context = context;
    this.rules = rules;
    this.lease = lease;
    this.table = new LockTable(context, rules, lease);
  }

  /**
   * Starts the server, which after a restart grants no locks until the restart delay has passed. To
   * detect a restart, the disk records whether the server has run before, and nothing else.
   */
  @Override
  public void start() {
    Cell<Boolean> started = context.disk().cell("started");
    Duration delay = started.read() instanceof Stored.Empty ? Duration.ZERO : rules.absence(lease);
    Timer restartDelay = context.timer("absence", () -> serving = true);
    started.write(true);
    context.disk().sync(() -> restartDelay.restart(delay));
  }

  @Override
  public void receive(NodeId from, TimedLockMessage message) {
    switch (message) {
      case Take take -> context.send(from, new Taken(take.owner(), grants(take)));
      case Release release -> table.release(release, rules.now(context));
      case Taken answer -> {} // for clients
      case OfResource other -> {}
    }
  }

  private boolean grants(Take take) {
    return serving && (table.isDuplicate(take) || table.take(take, rules.now(context)));
  }

  @Override
  public Record view() {
    return table.view();
  }
}
