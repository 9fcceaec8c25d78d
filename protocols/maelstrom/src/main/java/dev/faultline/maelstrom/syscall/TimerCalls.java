package dev.faultline.maelstrom.syscall;

import dev.faultline.maelstrom.kernel.Call;
import dev.faultline.maelstrom.kernel.IntervalTimer;
import dev.faultline.maelstrom.kernel.Kernel;
import dev.faultline.maelstrom.kernel.NodeEndedException;
import dev.faultline.maelstrom.kernel.SyscallResult;
import dev.faultline.maelstrom.kernel.TracedProcess;
import dev.faultline.maelstrom.kernel.TracedProcess.TimerId;
import dev.faultline.maelstrom.kernel.TracedProcess.TimerKind;
import dev.faultline.maelstrom.kernel.VirtualClock;
import dev.faultline.maelstrom.kernel.VirtualClock.Source;
import dev.faultline.maelstrom.linux.Descriptor;
import dev.faultline.maelstrom.linux.Errno;
import dev.faultline.maelstrom.linux.ErrnoException;
import dev.faultline.maelstrom.linux.Signals;
import dev.faultline.maelstrom.linux.Syscall;
import dev.faultline.maelstrom.linux.TraceeMemory;
import java.nio.ByteBuffer;
import java.util.Optional;
import java.util.function.LongConsumer;

/** Timers that send a signal, or make a descriptor readable. */
final class TimerCalls {
  private static final TimerId ALARM = new TimerId(TimerKind.ALARM, 0);
  private static final int ITIMER_REAL = 0;

  // The fields of struct sigevent.
  private static final int SIGNAL = 8;
  private static final int NOTIFY = 12;
  private static final int SIGEV_SIGNAL = 0;

  private final Kernel kernel;
  private final VirtualClock clock;
  private int nextPosixTimer;

  TimerCalls(Kernel kernel) {
    this.kernel = kernel;
    this.clock = kernel.clock();
  }

  SyscallResult alarm(Call call) {
    IntervalTimer timer = alarmOf(call.process());
    long remaining = Math.ceilDiv(remaining(timer), TimeStructs.NANOS_PER_SECOND);
    long seconds = Integer.toUnsignedLong(call.intArg(0));
    timer.set(
        seconds == 0 ? VirtualClock.NEVER : clock.after(seconds * TimeStructs.NANOS_PER_SECOND), 0);
    return SyscallResult.value(remaining);
  }

  SyscallResult setitimer(Call call) {
    return set(call, itimer(call), TimeStructs.TIMEVAL, 0, call.arg(1), call.arg(2));
  }

  SyscallResult getitimer(Call call) {
    return get(call, itimer(call), TimeStructs.TIMEVAL, call.arg(1));
  }

  SyscallResult timerCreate(Call call) {
    long event = call.arg(1);
    if (event != 0 && call.memory().readInt(event + NOTIFY) != SIGEV_SIGNAL) {
      throw NodeEndedException.unsupported("called timer_create without SIGEV_SIGNAL");
    }
    int signal = event == 0 ? Signals.SIGALRM : call.memory().readInt(event + SIGNAL);
    SignalCalls.requireValid(signal);
    IntervalTimer timer = signalling(call.process(), Source.of(call.intArg(0)), signal);
    call.memory().writeInt(call.arg(2), nextPosixTimer);
    call.process().timers().put(new TimerId(TimerKind.POSIX, nextPosixTimer++), timer);
    return SyscallResult.SUCCESS;
  }

  SyscallResult timerDelete(Call call) {
    return call.process().timers().remove(new TimerId(TimerKind.POSIX, call.intArg(0))) == null
        ? SyscallResult.error(Errno.EINVAL)
        : SyscallResult.SUCCESS;
  }

  /**
   * An eventfd takes the place of the timer. It has the same flags, and is read in the same way.
   */
  SyscallResult timerfdCreate(Call call) {
    Source source = Source.of(call.intArg(0));
    int number = (int) call.execute(Syscall.EVENTFD2, 0, call.arg(1));
    if (number >= 0) {
      TracedProcess process = call.process();
      LongConsumer expire =
          count -> {
            ByteBuffer increment = TraceeMemory.allocate(Long.BYTES).putLong(0, count);
            process.descriptors().inspect(number, file -> file.writeAvailable(increment));
            kernel.noteProgress();
          };
      process
          .timers()
          .put(new TimerId(TimerKind.DESCRIPTOR, number), new IntervalTimer(source, expire));
    }
    return SyscallResult.value(number);
  }

  /** Handles {@code timer_settime} and {@code timerfd_settime}. */
  SyscallResult settime(Call call, TimerKind kind) {
    IntervalTimer timer = find(call, kind);
    if (kind == TimerKind.DESCRIPTOR) {
      call.process().descriptors().inspect(call.intArg(0), Descriptor::resetCounter);
    }
    return set(call, timer, TimeStructs.TIMESPEC, call.intArg(1), call.arg(2), call.arg(3));
  }

  SyscallResult gettime(Call call, TimerKind kind) {
    return get(call, find(call, kind), TimeStructs.TIMESPEC, call.arg(1));
  }

  /** Sets a timer from a structure with the interval and then the first expiration. */
  private SyscallResult set(
      Call call, IntervalTimer timer, TimeStructs layout, int flags, long setting, long previous) {
    long interval = layout.read(call, setting);
    long first = layout.read(call, setting + TimeStructs.BYTES);
    get(call, timer, layout, previous);
    long deadline =
        (flags & ClockCalls.TIMER_ABSTIME) == 0
            ? clock.after(first)
            : clock.when(timer.source(), first);
    // Timers of CPU time serve profilers, and a program uses next to none of it.
    timer.set(first == 0 || timer.source() == Source.CPU ? VirtualClock.NEVER : deadline, interval);
    return SyscallResult.SUCCESS;
  }

  private SyscallResult get(Call call, IntervalTimer timer, TimeStructs layout, long address) {
    if (address != 0) {
      layout.write(call, address, timer.intervalNanos());
      layout.write(call, address + TimeStructs.BYTES, remaining(timer));
    }
    return SyscallResult.SUCCESS;
  }

  private long remaining(IntervalTimer timer) {
    return timer.deadline() == VirtualClock.NEVER ? 0 : clock.remaining(timer.deadline());
  }

  private IntervalTimer itimer(Call call) {
    return call.intArg(0) == ITIMER_REAL
        ? alarmOf(call.process())
        : new IntervalTimer(Source.CPU, count -> {});
  }

  private IntervalTimer alarmOf(TracedProcess process) {
    return process
        .timers()
        .computeIfAbsent(ALARM, id -> signalling(process, Source.MONOTONIC, Signals.SIGALRM));
  }

  private IntervalTimer signalling(TracedProcess process, Source source, int signal) {
    return new IntervalTimer(
        source, count -> kernel.processes().signal(process, Optional.empty(), signal));
  }

  private static IntervalTimer find(Call call, TimerKind kind) {
    IntervalTimer timer = call.process().timers().get(new TimerId(kind, call.intArg(0)));
    if (timer == null) {
      throw new ErrnoException(Errno.EINVAL);
    }
    return timer;
  }
}
