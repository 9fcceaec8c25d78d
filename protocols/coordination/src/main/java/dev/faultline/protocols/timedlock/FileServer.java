package dev.faultline.protocols.timedlock;

import dev.faultline.node.Context;
import dev.faultline.protocols.kit.DurableServer;
import dev.faultline.protocols.timedlock.LockTable.Held;
import dev.faultline.protocols.timedlock.TimedLockMessage.OfResource;
import dev.faultline.protocols.timedlock.TimedLockMessage.Release;
import dev.faultline.protocols.timedlock.TimedLockMessage.Take;
import dev.faultline.protocols.timedlock.TimedLockMessage.Taken;
import dev.faultline.values.NodeId;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * A file server on which each lock is a file with an owner and a timestamp. Files survive crashes,
 * so timestamps use the wall clock. Checking and then replacing or deleting a file is atomic here,
 * which is more than most file systems offer.
 */
final class FileServer extends DurableServer<TimedLockMessage, FileServer.Change> {
  private final LockTable table;

  /** A log record: the new content of a lock file, or empty if the file was deleted. */
  record Change(String file, Optional<Held> content) {}

  FileServer(Context<TimedLockMessage> context, TimedLockRules rules, TimedLockConfig config) {
    super(context, config.compactEvery().orElse(0));
    this.table = new LockTable(context, rules, config.lease());
  }

  static long wallClockNanos(Context<?> context) {
    return Duration.between(Instant.EPOCH, context.clock().instant()).toNanos();
  }

  @Override
  protected void apply(Change change) {
    table.restore(change.file(), change.content());
  }

  @Override
  protected List<Change> snapshot() {
    return table.snapshot((file, held) -> new Change(file, Optional.of(held)));
  }

  @Override
  protected void handle(NodeId from, TimedLockMessage message) {
    switch (message) {
      case Take take -> create(from, take);
      case Release release -> {
        if (table.release(release, wallClockNanos(context))) {
          log.append(new Change(release.lock(), Optional.empty()));
        }
      }
      case Taken answer -> {} // for clients
      case OfResource other -> {}
    }
  }

  private void create(NodeId from, Take take) {
    long now = wallClockNanos(context);
    if (!table.isDuplicate(take)) {
      if (!table.take(take, now)) {
        context.send(from, new Taken(take.owner(), false));
        return;
      }
      log.append(new Change(take.lock(), Optional.of(new Held(take.owner(), now))));
    }
    log.whenDurable(() -> context.send(from, new Taken(take.owner(), true)));
  }

  @Override
  public Record view() {
    return table.view();
  }
}
