package dev.faultline.maelstrom.kernel;

import dev.faultline.maelstrom.linux.Libc;
import dev.faultline.maelstrom.linux.StandardPipes;
import dev.faultline.maelstrom.linux.Tracee;
import dev.faultline.maelstrom.linux.Tracer;
import dev.faultline.maelstrom.process.LaunchSpec;
import dev.faultline.maelstrom.process.ProcessOutput;
import dev.faultline.maelstrom.process.ProcessRequest;
import dev.faultline.maelstrom.process.ProcessResponse;
import java.util.List;
import java.util.OptionalLong;
import java.util.function.Function;

/** The state of one node's program, and what an event does to it. One thread uses it. */
public final class Kernel implements AutoCloseable {
  /** A wait of up to this length passes within the event, like those of Go's monitor thread. */
  private static final long SHORT_WAIT_NANOS = 100_000;

  /** How far an event can take the node's clock. */
  private static final long MAX_EVENT_NANOS = 1_000_000;

  /**
   * How long after the time of its event a line can have been printed. A later one waits for an
   * event of its own, so that no message arrives before the time that it was stamped with. It is
   * below the least latency, and above the sleep after which Go hands a message to its handler.
   */
  private static final long MAX_OUTPUT_LEAD_NANOS = 85_000;

  private final LaunchSpec spec;
  private final Tracer tracer;

  private final VirtualClock clock = new VirtualClock();
  private final SeededRandom random = new SeededRandom();
  private final FutexTable futexes = new FutexTable();
  private final SpinLimit spinLimit = new SpinLimit();
  private final RunningThread running = new RunningThread();
  private final ProcessTable processes;
  private final StandardInput input;
  private final StandardOutputs outputs;
  private final Scheduler scheduler;
  private long activity;
  private long progress;

  /**
   * @param handlers creates the handler of this kernel's system calls
   */
  public Kernel(
      LaunchSpec spec,
      Tracer tracer,
      StandardPipes pipes,
      Function<Kernel, SyscallHandler> handlers) {
    this.spec = spec;
    this.tracer = tracer;
    this.processes = new ProcessTable(this, spec.processNumber());
    this.input = new StandardInput(tracer.libc(), pipes.input());
    this.outputs = new StandardOutputs(clock, pipes.output(), pipes.error());
    this.scheduler = new Scheduler(this, handlers.apply(this));
  }

  /** Takes over a program that is stopped before its first instruction. */
  public void adopt(Tracee program, long seed) {
    random.reseed(~seed);
    processes.executed(processes.addRoot(program));
  }

  /** Runs the program until all its threads are blocked, or until it ends. */
  public ProcessResponse handle(ProcessRequest request) {
    clock.synchronize(request.nanoTime(), request.wallClockNanos());
    random.reseed(request.seed());
    if (request.line().isPresent()) {
      input.add(request.line().get());
      scheduler.noteInput();
    }
    try {
      long wakeAt = runUntilBlocked();
      List<ProcessOutput> lines = outputs.takeUntil(request.nanoTime() + MAX_OUTPUT_LEAD_NANOS);
      wakeAt = Math.min(wakeAt, outputs.nextTime());
      return new ProcessResponse(
          lines, wakeAt == VirtualClock.NEVER ? OptionalLong.empty() : OptionalLong.of(wakeAt));
    } catch (NodeEndedException e) {
      return end(e.toOutput());
    } finally {
      running.clear();
    }
  }

  /** Returns the last response of a program: what it has printed, and why it ended. */
  public ProcessResponse end(ProcessOutput.Ended ended) {
    outputs.endErrorLine();
    List<ProcessOutput> lines = outputs.takeUntil(VirtualClock.NEVER);
    lines.add(ended);
    return new ProcessResponse(lines, OptionalLong.empty());
  }

  /** Returns when the program next has something to do. */
  private long runUntilBlocked() {
    long limit = clock.now() + MAX_EVENT_NANOS;
    while (clock.now() < limit) {
      long nextTimer = fireTimers();
      if (input.flush()) {
        noteProgress();
      }
      if (!scheduler.runNext()) {
        long next = Math.min(nextTimer, scheduler.nextDeadline());
        if (next > clock.now() + SHORT_WAIT_NANOS) {
          return next;
        }
        clock.advanceTo(next);
      }
    }
    return clock.now();
  }

  /** Fires the timers that are due, and returns the next deadline of any. */
  private long fireTimers() {
    long next = VirtualClock.NEVER;
    for (TracedProcess process : processes.processes()) {
      for (IntervalTimer timer : List.copyOf(process.timers().values())) {
        timer.fireIfDue(clock);
        next = Math.min(next, timer.deadline());
      }
    }
    return next;
  }

  /** Notes an iteration of a spin loop. */
  void noteSpin() {
    spinLimit.add(input.hasUnread());
  }

  /** Notes that a thread has read from a pipe or written to one. */
  public void noteTransfer() {
    spinLimit.reset();
    noteProgress();
  }

  /** Notes that a blocked call may now be able to complete. */
  public void noteActivity() {
    activity++;
  }

  /** Notes that data has moved, which also ends the parks of threads that poll. */
  public void noteProgress() {
    noteActivity();
    progress++;
    processes.threads().forEach(thread -> thread.backoff.reset());
  }

  /** Notes that a thread has read a file or printed, so that it is not merely polling. */
  public void noteWork(TracedThread thread) {
    thread.backoff.reset();
  }

  long activity() {
    return activity;
  }

  long progress() {
    return progress;
  }

  public RunningThread running() {
    return running;
  }

  public LaunchSpec spec() {
    return spec;
  }

  public Tracer tracer() {
    return tracer;
  }

  public Libc libc() {
    return tracer.libc();
  }

  public VirtualClock clock() {
    return clock;
  }

  public SeededRandom random() {
    return random;
  }

  public FutexTable futexes() {
    return futexes;
  }

  public ProcessTable processes() {
    return processes;
  }

  public StandardOutputs outputs() {
    return outputs;
  }

  @Override
  public void close() {
    processes.close();
  }
}
