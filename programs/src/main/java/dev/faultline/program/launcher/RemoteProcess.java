package dev.faultline.program.launcher;

import dev.faultline.node.Context;
import dev.faultline.program.wire.Input;
import dev.faultline.program.wire.Request;
import dev.faultline.program.wire.Response;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.time.Instant;
import java.util.concurrent.atomic.AtomicLong;

/** A process in a worker JVM. Its first input is {@link Input.Start}. */
public final class RemoteProcess implements AutoCloseable {

  private static final AtomicLong IDS = new AtomicLong();

  private final long id = IDS.incrementAndGet();
  private final WorkerPool.Lease lease;

  public RemoteProcess() {
    try {
      this.lease = WorkerPool.SHARED.acquire();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Runs the process for the current event of its node. */
  public Response handle(Input input, Context<?> context, boolean isDiskFull) {
    long epochNanos = Duration.between(Instant.EPOCH, context.clock().instant()).toNanos();
    return lease.worker.call(
        new Request(
            id, context.nanoTime(), epochNanos, context.random().nextLong(), isDiskFull, input));
  }

  @Override
  public void close() {
    lease.worker.call(new Request(id, 0, 0, 0, false, new Input.Destroy()));
    WorkerPool.SHARED.release(lease);
  }
}
