package dev.faultline.maelstrom.syscall;

import dev.faultline.maelstrom.kernel.Call;
import dev.faultline.maelstrom.kernel.SyscallResult;
import dev.faultline.maelstrom.kernel.SyscallResult.Block;
import dev.faultline.maelstrom.kernel.VirtualClock;
import dev.faultline.maelstrom.kernel.VirtualClock.Source;
import dev.faultline.maelstrom.linux.Errno;
import dev.faultline.maelstrom.linux.Vdso;

/** Clocks and sleeps. */
final class ClockCalls {
  static final int TIMER_ABSTIME = 1;

  private static final long NANOS_PER_TICK = 10_000_000;
  private static final int RUSAGE_BYTES = 144;

  /** Linux prolongs a sleep by as much. It spares most wake-ups of Go's monitor thread. */
  private static final long TIMER_SLACK_NANOS = 50_000;

  private final VirtualClock clock;

  ClockCalls(VirtualClock clock) {
    this.clock = clock;
  }

  SyscallResult clockGettime(Call call) {
    TimeStructs.TIMESPEC.write(call, call.arg(1), clock.read(Source.of(call.intArg(0))));
    boolean exhaustedVdso =
        Vdso.contains(call.entry().instructionPointer()) && Source.of(call.intArg(0)) != Source.CPU;
    return exhaustedVdso
        ? new SyscallResult.Return(0, SyscallResult.Kind.VDSO_EXHAUSTED)
        : reading(0);
  }

  SyscallResult clockGetres(Call call) {
    TimeStructs.TIMESPEC.write(call, call.arg(1), 1);
    return SyscallResult.SUCCESS;
  }

  SyscallResult gettimeofday(Call call) {
    TimeStructs.TIMEVAL.write(call, call.arg(0), clock.read(Source.WALL));
    if (call.arg(1) != 0) {
      call.memory().writeLongs(call.arg(1), 0);
    }
    return reading(0);
  }

  SyscallResult time(Call call) {
    long seconds = clock.read(Source.WALL) / TimeStructs.NANOS_PER_SECOND;
    if (call.arg(0) != 0) {
      call.memory().writeLongs(call.arg(0), seconds);
    }
    return reading(seconds);
  }

  SyscallResult times(Call call) {
    if (call.arg(0) != 0) {
      call.memory().writeLongs(call.arg(0), clock.read(Source.CPU) / NANOS_PER_TICK, 0, 0, 0);
    }
    return reading(clock.read(Source.MONOTONIC) / NANOS_PER_TICK);
  }

  SyscallResult getrusage(Call call) {
    clearUsage(call, call.arg(1));
    TimeStructs.TIMEVAL.write(call, call.arg(1), clock.read(Source.CPU));
    return reading(0);
  }

  /** Writes an empty {@code struct rusage}, unless the address is null. */
  static void clearUsage(Call call, long address) {
    if (address != 0) {
      call.memory().write(address, new byte[RUSAGE_BYTES]);
    }
  }

  SyscallResult nanosleep(Call call) {
    return sleep(call, clock.after(TimeStructs.TIMESPEC.read(call, call.arg(0))), call.arg(1));
  }

  SyscallResult clockNanosleep(Call call) {
    long time = TimeStructs.TIMESPEC.read(call, call.arg(2));
    return (call.intArg(1) & TIMER_ABSTIME) == 0
        ? sleep(call, clock.after(time), call.arg(3))
        : sleep(call, clock.when(Source.of(call.intArg(0)), time), 0);
  }

  private SyscallResult sleep(Call call, long deadline, long remainderAddress) {
    long end = deadline == VirtualClock.NEVER ? deadline : deadline + TIMER_SLACK_NANOS;
    return Block.until(end, () -> SyscallResult.SUCCESS)
        .onSignal(() -> {
          TimeStructs.TIMESPEC.write(call, remainderAddress, clock.remaining(deadline));
          return SyscallResult.error(Errno.EINTR);
        });
  }

  private static SyscallResult reading(long value) {
    return new SyscallResult.Return(value, SyscallResult.Kind.CLOCK_READING);
  }
}
