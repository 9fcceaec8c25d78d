package dev.faultline.maelstrom.kernel;

import dev.faultline.maelstrom.kernel.SyscallResult.Block;
import dev.faultline.maelstrom.kernel.SyscallResult.Kind;
import dev.faultline.maelstrom.kernel.TracedThread.Wait;
import dev.faultline.maelstrom.linux.ErrnoException;
import dev.faultline.maelstrom.linux.ProcFs;
import dev.faultline.maelstrom.linux.Signals;
import dev.faultline.maelstrom.linux.WaitStatus;
import dev.faultline.maelstrom.process.EndCause;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * Runs one thread of a node at a time, chosen by the seed. Threads switch only in system calls, and
 * none ever blocks in Linux: a call that would block waits here, with its thread stopped.
 */
final class Scheduler {
  /** A call takes up to this long. It varies, so that two nodes do not read the same times. */
  private static final int MAX_CALL_NANOS = 200;

  /** Several times what a runtime needs to handle a message, and to send a few. */
  private static final int CALLS_PER_MESSAGE = 200;

  private static final double SWITCH_PROBABILITY = 0.5;
  private static final double MIN_PREEMPTION_NANOS = 50_000;

  private final Kernel kernel;
  private final VirtualClock clock;
  private final SeededRandom random;
  private final SyscallHandler handler;
  private final SignalStops signalStops;
  private final RateLimit stopLimit;
  private final List<TracedThread> candidates = new ArrayList<>();

  Scheduler(Kernel kernel, SyscallHandler handler) {
    this.kernel = kernel;
    this.clock = kernel.clock();
    this.random = kernel.random();
    this.handler = handler;
    this.signalStops = new SignalStops(kernel);
    this.stopLimit =
        new RateLimit(
            clock,
            500_000,
            EndCause.LIMIT,
            "is probably in a busy loop: it made more than 500,000 system calls");
  }

  /** Notes a message for the node, whose handling is no busy loop. */
  void noteInput() {
    stopLimit.refund(CALLS_PER_MESSAGE);
  }

  /** Runs a thread until it blocks or is preempted. Returns false if none can run. */
  boolean runNext() {
    candidates.clear();
    for (TracedThread thread : kernel.processes().threads()) {
      Wait wait = thread.wait;
      boolean isUnchecked = wait != null && wait.checkedAt != kernel.activity();
      if (thread.signalled && isUnchecked) {
        // Linux too prefers the main thread for a signal to the process.
        run(thread);
        return true;
      } else if (wait == null
          || wait.block.deadline() <= clock.now()
          || (isUnchecked && wait.block.attempt().isPresent())) {
        candidates.add(thread);
      }
    }
    if (candidates.isEmpty()) {
      return false;
    }
    run(candidates.get(random.below(candidates.size())));
    return true;
  }

  /** Returns the earliest deadline of any blocked thread. */
  long nextDeadline() {
    long next = VirtualClock.NEVER;
    for (TracedThread thread : kernel.processes().threads()) {
      next = thread.wait == null ? next : Math.min(next, thread.wait.block.deadline());
    }
    return next;
  }

  private void run(TracedThread thread) {
    Wait wait = thread.wait;
    if (wait != null) {
      Optional<SyscallResult> result = check(wait);
      if (result.isEmpty()) {
        return;
      }
      thread.wait = null;
      if (!wait.isDescheduled) {
        thread.backoff.waited(clock.now() - wait.since);
      }
      if (!complete(wait.call, result.get())) {
        return;
      }
    }
    resume(thread);
  }

  private void resume(TracedThread thread) {
    kernel.running().set(thread);
    do {
      clock.publish(thread);
    } while (handleStop(thread, thread.tracee().resume(thread.takeSignal())));
  }

  /** Returns whether the thread keeps the processor. */
  private boolean handleStop(TracedThread thread, WaitStatus status) {
    if (status.stopSignal() == Signals.SIGSTOP) {
      // It comes at a real time, and so must not count towards the limit.
      return proceed(thread, SpinLoops.probe(thread));
    }
    stopLimit.add(1);
    if (status.hasEnded()) {
      kernel.processes().ended(thread, status);
      return false;
    } else if (status.stopSignal() == 0) {
      return !status.isSeccompStop() || handleCall(thread);
    }
    Optional<SpinLoops.Outcome> hit = status.isStep() ? SpinLoops.hit(thread) : Optional.empty();
    if (hit.isPresent()) {
      return proceed(thread, hit.get());
    }
    thread.deliver(signalStops.handle(thread, status.stopSignal()));
    return true;
  }

  private boolean proceed(TracedThread thread, SpinLoops.Outcome outcome) {
    return switch (outcome) {
      case SpinLoops.Running running -> true;
      case SpinLoops.Stopped(WaitStatus status) -> handleStop(thread, status);
      case SpinLoops.Spun spun -> {
        kernel.noteSpin();
        yield !preempt(new Call(thread, thread.tracee().registers()), Kind.EMPTY_POLL);
      }
    };
  }

  /** Returns whether the thread keeps the processor. */
  private boolean handleCall(TracedThread thread) {
    Call call = new Call(thread, thread.tracee().registers());
    SyscallResult result;
    try {
      result = handler.handle(call);
    } catch (ErrnoException e) {
      result = SyscallResult.error(e.errno());
    }
    return !thread.process().hasEnded() && complete(call, result);
  }

  /** Returns whether the thread keeps the processor. */
  private boolean complete(Call call, SyscallResult result) {
    return switch (result) {
      case SyscallResult.Resume resume -> true;
      case SyscallResult.Return(long value, Kind kind) -> {
        call.thread().tracee().setRegisters(call.entry().returning(value));
        yield kind == Kind.PLAIN || !preempt(call, kind);
      }
      case Block block -> {
        Wait wait = new Wait(call, block, clock.now());
        Optional<SyscallResult> immediate = check(wait);
        call.thread().wait = immediate.isEmpty() ? wait : null;
        yield immediate.isPresent() && complete(call, immediate.get());
      }
    };
  }

  /** Returns the result of a wait, if it is over. */
  private Optional<SyscallResult> check(Wait wait) {
    wait.checkedAt = kernel.activity();
    Block block = wait.block;
    try {
      Optional<SyscallResult> result = block.attempt().flatMap(SyscallResult.Attempt::run);
      if (result.isPresent()) {
        return result;
      }
      return block.deadline() <= clock.now()
          ? Optional.of(block.onTimeout().get())
          : block.onSignal().filter(unused -> isInterrupted(wait)).map(Supplier::get);
    } catch (ErrnoException e) {
      return Optional.of(SyscallResult.error(e.errno()));
    }
  }

  private static boolean isInterrupted(Wait wait) {
    TracedThread thread = wait.call.thread();
    if (!thread.signalled) {
      return false;
    }
    ProcFs.SignalState signals = ProcFs.signals(thread.tracee().realId());
    thread.signalled = signals.pending() != 0;
    return signals.interrupts(wait.block.signalMask().orElse(signals.blocked()));
  }

  /** Returns whether a thread loses the processor after a call. */
  private boolean preempt(Call call, Kind kind) {
    clock.spend(random.below(MAX_CALL_NANOS));

    long parkNanos = call.thread().backoff.parkNanos(kind);
    if (parkNanos > 0) {
      long progress = kernel.progress();
      deschedule(
          call,
          delay(parkNanos)
              .orUntil(() ->
                  Optional.of(SyscallResult.RESUME).filter(r -> kernel.progress() != progress)));
      return true;
    }
    // Delays would only prolong the startup of a runtime, which ends with its first message.
    if (kernel.outputs().hasSentMessage()
        && random.fraction() < kernel.spec().preemption().value()) {
      deschedule(call, delay(preemptionNanos()));
      return true;
    }
    return kind == Kind.EMPTY_POLL || random.fraction() < SWITCH_PROBABILITY;
  }

  /** Draws a delay whose logarithm is uniform, since races have windows of any size. */
  private long preemptionNanos() {
    double longest = (double) kernel.spec().preemptionDelay().toNanos();
    double ratio = Math.min(1, MIN_PREEMPTION_NANOS / longest);
    return (long) (longest * StrictMath.pow(ratio, random.fraction()));
  }

  private Block delay(long nanos) {
    return Block.until(clock.after(nanos), () -> SyscallResult.RESUME);
  }

  private void deschedule(Call call, Block until) {
    Wait wait = new Wait(call, until, clock.now());
    wait.checkedAt = kernel.activity();
    wait.isDescheduled = true;
    call.thread().wait = wait;
  }
}
