package dev.faultline.program.launcher;

import dev.faultline.node.Context;
import dev.faultline.node.RunScopedState;
import dev.faultline.program.wire.CallWatch;
import dev.faultline.program.wire.ProcessInputEvent;
import dev.faultline.program.wire.ProcessOutputAction;
import dev.faultline.program.wire.ThreadStack;
import dev.faultline.program.wire.WorkerRequest;
import dev.faultline.program.wire.WorkerResponse;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** A node's handle for its process. The first input is {@link ProcessInputEvent.Start}. */
public final class GuestProcessProxy implements AutoCloseable {
  private final ProcessHost host;
  private final long id;

  public GuestProcessProxy(Context<?> context) {
    this.host = (ProcessHost) RunScopedState.resource(context);
    this.id = host.newProcess();
  }

  /** Runs the process for the current event of its node. */
  public WorkerResponse handle(
      ProcessInputEvent input, Context<?> context, boolean isDiskFull, CallWatch watch) {
    Instant now = context.clock().instant();
    long epochNanos = TimeUnit.SECONDS.toNanos(now.getEpochSecond()) + now.getNano();
    return host.call(
        new WorkerRequest(
            id,
            context.nanoTime(),
            epochNanos,
            context.random().nextLong(),
            isDiskFull,
            watch,
            input));
  }

  /** Goes on with the current event, and so reads no clock and draws no random number. */
  public WorkerResponse answer(ProcessInputEvent.Continue answer, CallWatch watch) {
    return host.call(new WorkerRequest(id, 0, 0, 0, false, watch, answer));
  }

  /** Returns the threads that are not idle. It is no event, and does not change the process. */
  public List<ThreadStack> busyThreads() {
    WorkerRequest request =
        new WorkerRequest(id, 0, 0, 0, false, CallWatch.NONE, new ProcessInputEvent.DumpThreads());
    return host.call(request).outputs().getFirst() instanceof ProcessOutputAction.BusyThreads busy
        ? busy.threads()
        : List.of();
  }

  @Override
  public void close() {
    host.call(
        new WorkerRequest(id, 0, 0, 0, false, CallWatch.NONE, new ProcessInputEvent.Destroy()));
  }
}
