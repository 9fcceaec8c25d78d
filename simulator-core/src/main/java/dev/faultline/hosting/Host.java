package dev.faultline.hosting;

import dev.faultline.node.Context;
import dev.faultline.trace.Fact;
import dev.faultline.values.NodeId;
import java.time.Clock;
import java.time.ZoneOffset;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ScheduledExecutorService;
import java.util.function.Consumer;
import org.apiguardian.api.API;

/**
 * The machine under a library: threads, clocks, chance, futures and a disk that blocks, as the JDK
 * knows them, made of a node's {@link Context}. One for each life of a node; nothing of it outlives
 * a crash.
 *
 * @param <M> the messages of the node's protocol
 */
@API(status = API.Status.STABLE)
public final class Host<M> {
  private final Context<M> context;
  private final HandlerExecutor executor;

  /** What futures use, as those of the JDK use a pool that nobody shuts down. */
  private final HandlerExecutor common;

  private final Flushes flushes;

  public Host(Context<M> context) {
    this.context = context;
    this.executor = new HandlerExecutor(context);
    this.common = new HandlerExecutor(context);
    this.flushes = new Flushes();
  }

  /**
   * Runs tasks in handlers of the node, one at a time: what is to run now, after the code of the
   * present handler; what is to run later, when a timer of the node fires. The timer is called
   * after the task's class. As in the JDK, what a scheduled task throws ends in its future.
   */
  public ScheduledExecutorService executor() {
    return executor;
  }

  /** The node's wall clock. It drifts and jumps. */
  public Clock clock() {
    return context.clock().withZone(ZoneOffset.UTC);
  }

  /** Chance that comes from the seed of the run; unlike {@link Context#random} it can be kept. */
  public Random random() {
    return Random.from(() -> context.random().nextLong());
  }

  /**
   * A future, as are all that follow from it, whose time limits and asynchronous stages run in
   * handlers of the node, whatever becomes of {@link #executor}. Waiting for one that is not done
   * throws: while a handler waits, nothing else happens.
   */
  public <T> CompletableFuture<T> future() {
    return new HandlerFuture<>(common);
  }

  /**
   * Expects a future to succeed: when it fails, that is a violation of the node, as if its handler
   * had thrown. Libraries report in futures that nobody looks at why they do not work.
   */
  public void expect(CompletableFuture<?> future) {
    var unused =
        future.whenComplete((result, thrown) -> {
          if (thrown != null) {
            context.defer(() -> {
              throw new IllegalStateException("a future failed that has to succeed", thrown);
            });
          }
        });
  }

  /**
   * Makes durable what was written to the node's disk, for a program that expects to wait for that.
   * A handler cannot wait; so whatever the node sends and reports from now on leaves it when the
   * disk is done.
   */
  public void flush() {
    flush(context.disk()::sync);
  }

  /**
   * The same for a store that syncs the disk itself.
   *
   * @param sync runs what it is given once everything written so far is durable
   */
  public void flush(Consumer<Runnable> sync) {
    flushes.flush(sync);
  }

  /** Sends a message as soon as every {@link #flush} before is complete. */
  public void send(NodeId to, M message) {
    flushes.afterwards(() -> context.send(to, message));
  }

  /** Reports a fact as soon as every {@link #flush} before is complete. */
  public void report(Fact fact) {
    flushes.afterwards(() -> context.report(fact));
  }
}
