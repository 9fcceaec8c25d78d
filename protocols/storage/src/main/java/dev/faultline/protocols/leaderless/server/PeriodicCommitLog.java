package dev.faultline.protocols.leaderless.server;

import dev.faultline.disk.BackgroundSync;
import dev.faultline.protocols.leaderless.config.ServerSettings;
import java.util.ArrayDeque;
import java.util.Deque;

/**
 * Syncs in the background, and makes writes wait when it is behind ({@code
 * PeriodicCommitLogService}).
 */
final class PeriodicCommitLog {
  private record BlockedWrite(long since, Runnable write) {}

  private final ServerContext server;
  private final boolean blocksWrites;
  private final long maxLagNanos;
  private final Deque<BlockedWrite> blocked = new ArrayDeque<>();
  private int runningSyncs;

  /** When the latest completed sync was requested. */
  private long syncedAt;

  PeriodicCommitLog(ServerContext server) {
    ServerSettings settings = server.config.server();
    this.server = server;
    this.blocksWrites = !settings.syncsBeforeAck();
    this.maxLagNanos = settings.maxSyncLag().toNanos();
    this.syncedAt = server.context.nanoTime();
  }

  void sync() {
    long requested = server.context.nanoTime();
    Runnable done = () -> synced(requested);
    runningSyncs++;
    server.storage.whenDurable(
        blocked.isEmpty() ? new BackgroundSync("commitlog_sync: batch", done) : done);
  }

  /** Returns whether the last sync is too old for a write to proceed. */
  boolean isBehind() {
    return blocksWrites && server.context.nanoTime() - syncedAt > maxLagNanos;
  }

  /**
   * Runs a write now, or once the periodic syncs have caught up. Like {@code maybeWaitForSync}, it
   * does not bring the next one forward.
   */
  void whenCaughtUp(Runnable write) {
    if (!isBehind()) {
      write.run();
      return;
    }
    if (blocked.isEmpty() && runningSyncs > 0) {
      // A slow disk counts as an effective fault only if it delays a sync that is awaited.
      server.storage.whenDurable(() -> {});
    }
    blocked.add(new BlockedWrite(server.context.nanoTime(), write));
  }

  private void synced(long requested) {
    runningSyncs--;
    syncedAt = requested;
    while (!blocked.isEmpty() && blocked.element().since() - syncedAt <= maxLagNanos) {
      blocked.remove().write().run();
    }
  }
}
