package dev.faultline.maelstrom.supervisor;

import dev.faultline.maelstrom.kernel.KilledFromOutsideException;
import dev.faultline.maelstrom.linux.Errno;
import dev.faultline.maelstrom.linux.ProcFs;
import dev.faultline.maelstrom.linux.SystemCallException;
import dev.faultline.maelstrom.process.EndCause;
import dev.faultline.maelstrom.process.LaunchSpec;
import dev.faultline.maelstrom.process.NodeProcess;
import dev.faultline.maelstrom.process.ProcessOutput;
import dev.faultline.maelstrom.process.ProcessRequest;
import dev.faultline.maelstrom.process.ProcessResponse;
import dev.faultline.node.SimulatorFailureException;
import dev.faultline.simulation.external.HangTimer;
import java.time.Duration;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * A node's process as its run sees it. A thread of its own traces it, because {@code ptrace} obeys
 * only one thread. The run's thread meanwhile watches for a hang.
 */
final class SupervisedProcess implements NodeProcess {
  /** The CPU time in one event after which a thread is first suspected of spinning. */
  private static final Duration FIRST_PROBE = Duration.ofMillis(50);

  private static final ProcessOutput.Ended HANG =
      new ProcessOutput.Ended(EndCause.HANG, "never blocked: it ran for longer than --hang-after");

  private final ExecutorService tracer =
      Executors.newSingleThreadExecutor(
          Thread.ofPlatform()
              .name("maelstrom-supervisor")
              .daemon()
              .inheritInheritableThreadLocals(false)
              .factory());
  private final ProcessorPool.Lease processor = ProcessorPool.SHARED.acquire();
  private final Supervisor supervisor;

  SupervisedProcess(LaunchSpec spec) {
    try {
      this.supervisor = onTracer(() -> new Supervisor(spec)).join();
    } catch (CompletionException e) {
      tracer.shutdown();
      processor.close();
      throw failure(e.getCause());
    }
  }

  /** Loads the program without running it; see {@link Supervisor#start}. */
  void load() {
    try {
      CompletableFuture.runAsync(() -> supervisor.start(0), tracer).join();
    } catch (CompletionException e) {
      throw e.getCause() instanceof IllegalArgumentException refusal
          ? refusal
          : failure(e.getCause());
    }
  }

  @Override
  public ProcessResponse handle(ProcessRequest request) {
    HangTimeouts.beginWait();
    try {
      return await(onTracer(() -> supervisor.handle(request)));
    } catch (ExecutionException e) {
      throw failure(e.getCause());
    } catch (InterruptedException e) {
      killRunningProcess();
      Thread.currentThread().interrupt();
      throw new SimulatorFailureException("interrupted while a node was running", e);
    } finally {
      HangTimeouts.endWait();
    }
  }

  @Override
  public String unterminatedOutput() {
    return onTracer(() -> supervisor.kernel().outputs().unterminatedOutput()).join();
  }

  private ProcessResponse await(Future<ProcessResponse> response)
      throws ExecutionException, InterruptedException {
    HangTimer timer = new HangTimer();
    Duration nextProbe = FIRST_PROBE;
    while (true) {
      try {
        return response.get(HangTimer.POLL_INTERVAL.toNanos(), TimeUnit.NANOSECONDS);
      } catch (TimeoutException stillRunning) {
        int thread = supervisor.kernel().running().realId();
        Duration spent = timer.poll(ProcFs.cpuNanos(thread), () -> ProcFs.isAsleep(thread));
        if (MemoryLimit.isExceededBy(thread)) {
          return abort(MemoryLimit.EXCEEDED);
        } else if (spent.compareTo(HangTimeouts.current()) >= 0) {
          return abort(HANG);
        } else if (spent.compareTo(nextProbe) >= 0) {
          probe();
          nextProbe = spent.multipliedBy(2);
        }
      }
    }
  }

  /** Has the running thread examined for a spin loop. It may be called at any time. */
  void probe() {
    supervisor.kernel().running().interrupt();
  }

  private ProcessResponse abort(ProcessOutput.Ended reason) {
    killRunningProcess();
    return onTracer(() -> supervisor.kernel().end(reason)).join();
  }

  /** Makes the tracer return from a request. */
  private void killRunningProcess() {
    supervisor.kernel().running().abort();
  }

  @Override
  public void close() {
    if (!tracer.isShutdown()) {
      CompletableFuture<Void> closed = CompletableFuture.runAsync(supervisor::close, tracer);
      tracer.shutdown();
      try {
        closed.join();
      } catch (CompletionException e) {
        throw failure(e.getCause());
      } finally {
        processor.close();
      }
    }
  }

  private <T> CompletableFuture<T> onTracer(Supplier<T> task) {
    return CompletableFuture.supplyAsync(task, tracer);
  }

  private static SimulatorFailureException failure(@Nullable Throwable thrown) {
    Throwable cause = Objects.requireNonNull(thrown);
    boolean wasKilled =
        cause instanceof KilledFromOutsideException
            || (cause instanceof SystemCallException call && call.errno() == Errno.ESRCH);
    String message =
        wasKilled
            ? "a node's process was killed from outside; if memory ran out, use fewer --jobs"
            : cause instanceof IllegalArgumentException
                ? String.valueOf(cause.getMessage())
                : "the supervisor of a node failed: " + cause;
    return new SimulatorFailureException(message, cause);
  }
}
