package dev.faultline.maelstrom.syscall;

import dev.faultline.maelstrom.kernel.Call;
import dev.faultline.maelstrom.kernel.Kernel;
import dev.faultline.maelstrom.kernel.ProcessTable;
import dev.faultline.maelstrom.kernel.SignalStops;
import dev.faultline.maelstrom.kernel.SyscallResult;
import dev.faultline.maelstrom.kernel.SyscallResult.Block;
import dev.faultline.maelstrom.kernel.TracedProcess;
import dev.faultline.maelstrom.kernel.TracedThread;
import dev.faultline.maelstrom.kernel.VirtualClock;
import dev.faultline.maelstrom.linux.Errno;
import dev.faultline.maelstrom.linux.ErrnoException;
import dev.faultline.maelstrom.linux.Signals;
import dev.faultline.maelstrom.linux.Syscall;
import dev.faultline.maelstrom.linux.Tracee;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/** Sends signals within a node, and waits for them. Linux delivers them when a thread next runs. */
final class SignalCalls {
  private final Kernel kernel;
  private final ProcessTable table;

  SignalCalls(Kernel kernel) {
    this.kernel = kernel;
    this.table = kernel.processes();
  }

  static void requireValid(int signal) {
    if (signal < 0 || signal > Signals.MAX) {
      throw new ErrnoException(Errno.EINVAL);
    }
  }

  /** All processes of a node form one process group. */
  SyscallResult kill(Call call) {
    int id = call.intArg(0);
    int signal = call.intArg(1);
    requireValid(signal);
    boolean isGroup = id == 0 || id == -table.rootId();
    List<TracedProcess> targets =
        table.processes().stream()
            .filter(process -> isGroup || process.id() == Math.abs(id))
            .toList();
    if (signal != 0) {
      targets.forEach(process -> table.signal(process, Optional.empty(), signal));
    }
    // The sender yields, so that the main thread can take a signal to their process.
    return targets.isEmpty() ? SyscallResult.error(Errno.ESRCH) : SyscallResult.emptyPoll(0);
  }

  /** Handles {@code tkill} and {@code tgkill}. */
  SyscallResult killThread(int id, int signal) {
    requireValid(signal);
    Optional<TracedThread> target =
        table.threads().stream().filter(thread -> thread.id() == id).findFirst();
    if (target.isEmpty()) {
      return SyscallResult.error(Errno.ESRCH);
    }
    // Go preempts goroutines with SIGURG. Unless they spin, their next function call does that too.
    if (signal != 0 && (signal != Signals.SIGURG || target.get().process().hasSpinLoops())) {
      table.signal(target.get().process(), target, signal);
    }
    return SyscallResult.SUCCESS;
  }

  Block pause() {
    return Block.until(VirtualClock.NEVER, () -> SyscallResult.RESUME).restartable();
  }

  SyscallResult sigsuspend(Call call) {
    return pause().withSignalMask(OptionalLong.of(call.memory().readLong(call.arg(0))));
  }

  SyscallResult sigtimedwait(Call call) {
    long awaited = call.memory().readLong(call.arg(0));
    long deadline = TimeStructs.TIMESPEC.deadline(call, call.arg(2), kernel.clock());
    return Block.until(deadline, () -> SyscallResult.emptyPoll(-Errno.EAGAIN))
        .orUntil(() ->
            (call.thread().pendingSignals() & awaited) == 0
                ? Optional.empty()
                : Optional.of(takeSignal(call)))
        .interruptible();
  }

  private SyscallResult takeSignal(Call call) {
    long signal = call.execute(Syscall.RT_SIGTIMEDWAIT);
    long address = call.arg(1);
    if (signal > 0 && address != 0) {
      ByteBuffer info = call.memory().read(address, Tracee.SIGINFO_BYTES);
      SignalStops.hideRealSender(info, table, call.process());
      call.memory().write(address, info);
    }
    return SyscallResult.value(signal);
  }
}
