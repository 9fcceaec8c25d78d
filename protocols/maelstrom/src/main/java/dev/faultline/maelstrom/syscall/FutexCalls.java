package dev.faultline.maelstrom.syscall;

import dev.faultline.maelstrom.kernel.Call;
import dev.faultline.maelstrom.kernel.FutexTable;
import dev.faultline.maelstrom.kernel.Kernel;
import dev.faultline.maelstrom.kernel.NodeEndedException;
import dev.faultline.maelstrom.kernel.SyscallResult;
import dev.faultline.maelstrom.kernel.SyscallResult.Block;
import dev.faultline.maelstrom.kernel.VirtualClock;
import dev.faultline.maelstrom.kernel.VirtualClock.Source;
import dev.faultline.maelstrom.linux.Errno;

/** The operations of {@code futex(2)} on which runtimes build their locks and conditions. */
final class FutexCalls {
  private static final int WAIT = 0;
  private static final int WAKE = 1;
  private static final int REQUEUE = 3;
  private static final int CMP_REQUEUE = 4;
  private static final int WAIT_BITSET = 9;
  private static final int WAKE_BITSET = 10;
  private static final int PRIVATE = 128;
  private static final int CLOCK_REALTIME = 256;

  private final FutexTable futexes;
  private final VirtualClock clock;

  FutexCalls(Kernel kernel) {
    this.futexes = kernel.futexes();
    this.clock = kernel.clock();
  }

  SyscallResult futex(Call call) {
    int operation = call.intArg(1) & ~(PRIVATE | CLOCK_REALTIME);
    return switch (operation) {
      case WAIT ->
          await(call, FutexTable.ANY_BIT, TimeStructs.TIMESPEC.deadline(call, call.arg(3), clock));
      case WAIT_BITSET -> await(call, call.intArg(5), absoluteDeadline(call));
      case WAKE -> woken(wake(call, FutexTable.ANY_BIT));
      case WAKE_BITSET -> woken(wake(call, call.intArg(5)));
      case REQUEUE -> requeue(call);
      case CMP_REQUEUE ->
          holds(call, call.intArg(5)) ? requeue(call) : SyscallResult.error(Errno.EAGAIN);
      default -> throw NodeEndedException.unsupported("called futex with operation " + operation);
    };
  }

  private SyscallResult await(Call call, int bits, long deadline) {
    if (!holds(call, call.intArg(2))) {
      return SyscallResult.error(Errno.EAGAIN);
    }
    futexes.enqueue(call.thread(), call.arg(0), bits);
    return Block.until(deadline, () -> cancel(call, SyscallResult.emptyPoll(-Errno.ETIMEDOUT)))
        .onSignal(() -> cancel(call, SyscallResult.error(Errno.EINTR)));
  }

  private SyscallResult cancel(Call call, SyscallResult result) {
    futexes.cancel(call.thread());
    return result;
  }

  private int wake(Call call, int bits) {
    if ((call.intArg(1) & PRIVATE) == 0) {
      futexes.wakeOtherProcesses(call.process(), call.arg(0));
    }
    return futexes.wake(call.process(), call.arg(0), bits, call.intArg(2));
  }

  private SyscallResult requeue(Call call) {
    int woken = wake(call, FutexTable.ANY_BIT);
    return woken(woken + futexes.requeue(call.process(), call.arg(0), call.arg(4), call.intArg(3)));
  }

  private long absoluteDeadline(Call call) {
    Source source = (call.intArg(1) & CLOCK_REALTIME) == 0 ? Source.MONOTONIC : Source.WALL;
    return call.arg(3) == 0
        ? VirtualClock.NEVER
        : clock.when(source, TimeStructs.TIMESPEC.read(call, call.arg(3)));
  }

  private static boolean holds(Call call, int expected) {
    return call.memory().readInt(call.arg(0)) == expected;
  }

  private static SyscallResult woken(int count) {
    return count == 0 ? SyscallResult.SUCCESS : SyscallResult.preemptible(count);
  }
}
