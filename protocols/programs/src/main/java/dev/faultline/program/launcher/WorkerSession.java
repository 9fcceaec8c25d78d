package dev.faultline.program.launcher;

import dev.faultline.node.SimulatorFailureException;
import dev.faultline.program.wire.ProcessInputEvent;
import dev.faultline.program.wire.WorkerCommand;
import dev.faultline.program.wire.WorkerRequest;
import dev.faultline.program.wire.WorkerResponse;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * One run's use of a worker. The worker simulates the same run and streams its processes'
 * responses, which answer this run's requests for as long as those are the same. Afterwards each
 * request is a round trip: the two run in lockstep.
 *
 * <p>If the requests differ, as after a fault from the debugger, or the stream breaks, the
 * processes are no longer where this run is. The worker then simulates the common prefix again.
 */
final class WorkerSession {
  private final long run;
  private final List<String> jvmOptions;
  private Optional<WorkerCommand.RunAhead> plan;
  private WorkerPool.@Nullable Lease lease;

  /** Null in lockstep. */
  private @Nullable ResponseStream stream;

  /** What followed the end of the stream. A run that only ends its processes needs no rewind. */
  private final List<WorkerRequest> deferredDestroys = new ArrayList<>();

  WorkerSession(long run, List<String> jvmOptions, Optional<WorkerCommand.RunAhead> plan) {
    this.run = run;
    this.jvmOptions = jvmOptions;
    this.plan = plan;
  }

  synchronized WorkerResponse call(WorkerRequest request) {
    if (lease == null) {
      WorkerJvmConnection worker = worker();
      stream = plan.map(whole -> worker.runAhead(whole, timeout())).orElse(null);
    }
    ResponseStream ahead = stream;
    if (ahead != null) {
      WorkerResponse response = ahead.answer(request);
      if (response != null) {
        return response;
      }
      if (!ahead.isComplete() && request.input() instanceof ProcessInputEvent.Destroy) {
        deferredDestroys.add(request);
        return WorkerResponse.IDLE;
      }
      stream = null;
      reportIfUnexpected(ahead, request);
      if (!ahead.isComplete()) {
        rewind(ahead.answered());
      }
    }
    return worker().call(request, timeout());
  }

  /**
   * A run that throws the worker's exception too only destroys its processes. A debugger or a test
   * may make a run diverge, but not that of a campaign, which alone is profiled.
   */
  private static void reportIfUnexpected(ResponseStream ended, WorkerRequest request) {
    if (ended.hasDiverged() && request.watch().isProfiling()) {
      LockstepNotice.print(
          "a worker JVM has diverged from the run that it simulates",
          "a workload that is not deterministic does that; otherwise please report it");
    } else if (!(request.input() instanceof ProcessInputEvent.Destroy)) {
      ended
          .exception()
          .ifPresent(thrown -> LockstepNotice.print("a worker JVM cannot simulate them", thrown));
    }
  }

  private WorkerJvmConnection worker() {
    if (lease == null) {
      lease = WorkerPool.SHARED.acquire(jvmOptions);
    }
    return lease.worker;
  }

  /** Replaces the run's processes by new ones that have handled its first requests. */
  private void rewind(ResponseStream.Position position) {
    releaseWorker();
    // If setting the simulation up has exceeded the hang timeout, it would kill this worker too.
    if (position.requests() > 0) {
      ResponseStream.Position reached =
          worker().repeat(plan.orElseThrow().limitedTo(position.requests()), timeout());
      if (!reached.equals(position)) {
        throw new SimulatorFailureException(
            "a worker JVM did not repeat the first " + position.requests() + " events of a run",
            new IllegalStateException("expected " + position + ", got " + reached));
      }
    }
    deferredDestroys.forEach(destroy -> worker().call(destroy, timeout()));
    deferredDestroys.clear();
  }

  /** Destroys the run's processes. One that starts afterwards runs in lockstep. */
  synchronized void end() {
    plan = Optional.empty();
    stream = null;
    deferredDestroys.clear();
    releaseWorker();
  }

  private void releaseWorker() {
    WorkerPool.Lease held = lease;
    lease = null;
    if (held != null) {
      try {
        held.worker.endRun(run, timeout());
      } finally {
        WorkerPool.SHARED.release(held);
      }
    }
  }

  private static Duration timeout() {
    return WorkerPool.SHARED.fallbackTimeout();
  }
}
