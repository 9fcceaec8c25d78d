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
 * An adapter that runs an ordinary library inside the simulation. It offers an executor, a clock,
 * randomness, futures and blocking disk flushes, all backed by a node's {@link Context}. Create one
 * per incarnation; nothing in it survives a crash.
 *
 * @param <M> the messages of the node's protocol
 */
@API(status = API.Status.STABLE)
public final class Host<M> {
  private final Context<M> context;
  private final SimulatedExecutor executor;

  /** Runs the asynchronous stages of futures. Like the JDK's common pool, it never shuts down. */
  private final SimulatedExecutor common;

  private final FlushBarrier flushes = new FlushBarrier();

  public Host(Context<M> context) {
    this.context = context;
    this.executor = new SimulatedExecutor(context);
    this.common = new SimulatedExecutor(context);
  }

  /**
   * Returns an executor that runs tasks one at a time in the node's handlers: immediate tasks at
   * the end of the current handler, and delayed ones on a timer named after the task's class. As in
   * the JDK, an exception from a scheduled task is stored in its future.
   */
  public ScheduledExecutorService executor() {
    return executor;
  }

  /** Returns the node's wall clock. It drifts and jumps. */
  public Clock clock() {
    return context.clock().withZone(ZoneOffset.UTC);
  }

  /** Returns a generator seeded by the run. Unlike {@link Context#random}, it may be stored. */
  public Random random() {
    return Random.from(() -> context.random().nextLong());
  }

  /**
   * Returns a new future. Its timeouts and asynchronous stages, and those of its dependents, run in
   * the node's handlers even after {@link #executor} is shut down. Blocking on an incomplete one
   * throws, because nothing else can happen while a handler waits.
   */
  public <T> CompletableFuture<T> future() {
    return new SimulatedFuture<>(common);
  }

  /**
   * Asserts that a future succeeds: its failure is a violation, as if the node's handler had
   * thrown. Libraries often report fatal errors only through futures that the caller ignores.
   */
  public void expect(CompletableFuture<?> future) {
    var unused =
        future.whenComplete((result, thrown) -> {
          if (thrown != null) {
            context.defer(() -> {
              throw new IllegalStateException(
                  "a future that was passed to Host.expect completed exceptionally", thrown);
            });
          }
        });
  }

  /**
   * Syncs the node's disk, for a program that expects a blocking sync. A handler cannot block, so
   * everything sent or reported through this host afterwards is held until the sync completes.
   */
  public void flush() {
    flush(context.disk()::sync);
  }

  /**
   * Like {@link #flush()}, for a store that syncs the disk itself.
   *
   * @param sync runs the callback that it is given once all earlier writes are durable
   */
  public void flush(Consumer<Runnable> sync) {
    flushes.flush(sync);
  }

  /** Sends a message once every earlier {@link #flush} has completed. */
  public void send(NodeId to, M message) {
    flushes.afterFlushes(() -> context.send(to, message));
  }

  /** Reports a fact once every earlier {@link #flush} has completed. */
  public void report(Fact fact) {
    flushes.afterFlushes(() -> context.report(fact));
  }
}
