package dev.faultline.program.launcher;

import dev.faultline.program.wire.WorkerCommand;
import dev.faultline.program.wire.WorkerRequest;
import dev.faultline.program.wire.WorkerResponse;
import java.lang.ref.Cleaner;
import java.lang.ref.Reference;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;

/** Runs the processes of a simulation in a worker JVM. */
public final class RemoteProcessHost implements ProcessHost {
  private static final AtomicLong RUNS = new AtomicLong();

  /** With a Java debugger, a breakpoint must be hit once, and while the run is at its event. */
  public static final boolean NEEDS_LOCKSTEP =
      System.getenv().getOrDefault("FAULTLINE_WORKER_OPTS", "").contains("jdwp");

  /** Ends the sessions of simulations that were stepped and never finished. */
  private static final Cleaner CLEANER = Cleaner.create();

  private final long run = RUNS.incrementAndGet();
  private final WorkerSession session;
  private int started;

  /**
   * @param plan lets the worker run ahead; see {@link WorkerCommand.RunAhead}
   */
  public RemoteProcessHost(List<String> jvmOptions, Optional<String> plan, List<String> libraries) {
    this.session =
        new WorkerSession(
            run,
            jvmOptions,
            plan.map(text -> new WorkerCommand.RunAhead(run, text, libraries, Long.MAX_VALUE)));
    CLEANER.register(this, session::end);
  }

  @Override
  public long newProcess() {
    return WorkerRequest.processId(run, ++started);
  }

  @Override
  public WorkerResponse call(WorkerRequest request) {
    try {
      return session.call(request);
    } finally {
      Reference.reachabilityFence(this);
    }
  }

  @Override
  public void release() {
    session.end();
  }
}
