package dev.faultline.protocols.kafka.replica;

import dev.faultline.disk.BackgroundSync;
import dev.faultline.disk.SimulatedDisk;
import dev.faultline.engine.Slowdown;
import dev.faultline.node.Context;
import dev.faultline.node.ProcessHaltException;
import dev.faultline.protocols.kafka.KafkaFact.AppendsSlowed;
import dev.faultline.protocols.kafka.KafkaFact.FlushesSlowed;
import dev.faultline.protocols.kafka.rpc.OneShotTimeoutPool;
import java.time.Duration;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** A server's only log directory. */
public final class LogDirectory {
  /** Null on a fake disk, whose state the broker ignores. */
  private final @Nullable SimulatedDisk device;

  private final Context<?> context;
  private final long appendNanos;
  private final OneShotTimeoutPool appends;
  private long reportedNanos;
  private boolean hasReportedSlowFlush;

  public LogDirectory(Context<?> context, Duration appendTime) {
    this.context = context;
    this.appendNanos = appendTime.toNanos();
    this.appends = new OneShotTimeoutPool(context, "slow append");
    this.device = context.disk() instanceof SimulatedDisk disk ? disk : null;
  }

  /**
   * Precedes a write. A failed one takes the directory offline, and a broker without a directory
   * halts ({@code LogManager.handleLogDirFailure}).
   */
  public void requireRoom() {
    if (device != null && !device.hasRoom()) {
      throw new ProcessHaltException("no space left on device");
    }
  }

  /** Precedes a write that Kafka syncs. A failed sync takes the directory offline too. */
  public void requireSync() {
    requireRoom();
    if (device != null && !device.admitSync()) {
      // The page cache outlives the process. A failing device would otherwise drop it at the exit.
      device.settle();
      throw new ProcessHaltException("sync failed");
    }
  }

  /** Syncs dirty pages as the kernel does, so a failure does not reach the broker. */
  public void writeBack() {
    if (device == null || device.admitSync()) {
      context.disk().sync(new BackgroundSync("log.flush.interval.messages: 1", () -> {}));
    }
  }

  /** Flushes the logs, as {@code flush.messages} demands. */
  void flush(Runnable done) {
    if (!hasReportedSlowFlush && device != null && device.slowdown().factor() > 1) {
      hasReportedSlowFlush = true;
      context.report(new FlushesSlowed());
    }
    context.disk().sync(done);
  }

  /** Returns whether appends wait for the device, as they do once the kernel throttles writers. */
  boolean isSlow() {
    return device != null && appendNanos > 0 && device.slowdown().factor() > 1;
  }

  /** Runs an action when an append to a slow device has returned. */
  void afterSlowAppend(Runnable done) {
    long nanos = Slowdown.stretched(appendNanos, Objects.requireNonNull(device).awaitSlowdown());
    if (nanos > reportedNanos) {
      reportedNanos = nanos;
      context.report(new AppendsSlowed(nanos));
    }
    appends.start(Duration.ofNanos(nanos), done);
  }
}
