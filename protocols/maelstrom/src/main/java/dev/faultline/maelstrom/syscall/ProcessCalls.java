package dev.faultline.maelstrom.syscall;

import dev.faultline.maelstrom.kernel.Call;
import dev.faultline.maelstrom.kernel.Kernel;
import dev.faultline.maelstrom.kernel.NodeEndedException;
import dev.faultline.maelstrom.kernel.ProcessTable;
import dev.faultline.maelstrom.kernel.SyscallResult;
import dev.faultline.maelstrom.kernel.SyscallResult.Block;
import dev.faultline.maelstrom.kernel.TracedProcess;
import dev.faultline.maelstrom.kernel.TracedThread;
import dev.faultline.maelstrom.kernel.VirtualClock;
import dev.faultline.maelstrom.linux.Errno;
import dev.faultline.maelstrom.linux.Signals;
import dev.faultline.maelstrom.linux.Syscall;
import dev.faultline.maelstrom.linux.Tracee;
import java.util.List;
import java.util.Optional;
import java.util.function.ToLongFunction;

/** The creation and the end of threads and processes. */
final class ProcessCalls {
  private static final long CLONE_VM = 0x100;
  private static final long CLONE_PIDFD = 0x1000;
  private static final long CLONE_VFORK = 0x4000;
  private static final long CLONE_THREAD = 0x1_0000;
  private static final long CLONE_PARENT_SETTID = 0x10_0000;
  private static final long CLONE_CHILD_CLEARTID = 0x20_0000;
  private static final long CLONE_CHILD_SETTID = 0x100_0000;

  /** {@code CLONE_PARENT}, {@code CLONE_UNTRACED}, and the flags of namespaces. */
  private static final long UNSUPPORTED_FLAGS = 0x8000 | 0x80_0000 | 0x7e02_0000;

  /** What {@code clone} returns within Linux if a signal must be handled first. */
  private static final int ERESTARTNOINTR = 513;

  private static final int WNOHANG = 1;
  private static final int WNOWAIT = 0x100_0000;
  private static final int P_PID = 1;
  private static final int P_PIDFD = 3;

  // The fields of siginfo_t.
  private static final int INFO_ID = 16;
  private static final int INFO_BYTES = 28;

  private final Kernel kernel;
  private final ProcessTable table;

  ProcessCalls(Kernel kernel) {
    this.kernel = kernel;
    this.table = kernel.processes();
  }

  SyscallResult fork(Call call) {
    return clone(call, Signals.SIGCHLD, 0);
  }

  SyscallResult vfork(Call call) {
    return clone(call, CLONE_VM | CLONE_VFORK | Signals.SIGCHLD, 0);
  }

  SyscallResult clone(Call call, long flags, long stack) {
    if ((flags & UNSUPPORTED_FLAGS) != 0) {
      throw NodeEndedException.unsupported("called clone with flags 0x" + Long.toHexString(flags));
    } else if ((flags & CLONE_PIDFD) != 0) {
      return SyscallResult.error(Errno.EINVAL);
    }
    // With CLONE_VFORK the caller would block in Linux, so it waits in the scheduler instead.
    long realId = call.execute(Syscall.CLONE, flags & ~CLONE_VFORK, stack);
    if (realId == -ERESTARTNOINTR) {
      call.thread().tracee().setRegisters(call.entry().repeating());
      return SyscallResult.RESUME;
    } else if (realId < 0) {
      return SyscallResult.value(realId);
    }
    TracedThread child = addChild(call, flags, (int) realId);
    SyscallResult created = SyscallResult.preemptible(child.id());
    TracedProcess process = child.process();
    return (flags & CLONE_VFORK) == 0
        ? created
        : Block.until(
            () -> Optional.of(created).filter(c -> process.hasExecuted() || process.hasEnded()));
  }

  private TracedThread addChild(Call call, long flags, int realId) {
    Tracee tracee = kernel.tracer().tracee(realId);
    tracee.await();
    TracedThread child =
        (flags & CLONE_THREAD) != 0
            ? table.addThread(tracee, call.process())
            : table.addProcess(tracee, call.process().id());
    tracee.setRegisters(call.entry().inChild(tracee.registers()));
    if ((flags & CLONE_PARENT_SETTID) != 0) {
      call.memory().writeInt(call.arg(2), child.id());
    }
    if ((flags & CLONE_CHILD_SETTID) != 0) {
      tracee.memory().writeInt(call.arg(3), child.id());
    }
    if ((flags & CLONE_CHILD_CLEARTID) != 0) {
      child.setClearIdAddress(call.arg(3));
    }
    return child;
  }

  SyscallResult setTidAddress(Call call) {
    call.execute(Syscall.SET_TID_ADDRESS);
    call.thread().setClearIdAddress(call.arg(0));
    return SyscallResult.value(call.thread().id());
  }

  SyscallResult execve(Call call, long[] arguments) {
    if (!call.thread().isMain()) {
      throw NodeEndedException.unsupported("called execve outside its main thread");
    }
    long result = call.execute(Syscall.EXECVE, arguments);
    if (result < 0) {
      return SyscallResult.value(result);
    }
    table.executed(call.thread());
    return SyscallResult.RESUME;
  }

  /**
   * Ends one thread. A main thread exits last, because Linux would not report its exit earlier, and
   * would no longer give access to the descriptors of its process.
   */
  SyscallResult exit(Call call) {
    TracedThread thread = call.thread();
    if (!thread.isMain()) {
      thread.exitAlone();
      return SyscallResult.RESUME;
    }
    if (thread.clearIdAddress() != 0 && call.process().threadCount() > 1) {
      call.memory().writeInt(thread.clearIdAddress(), 0);
      kernel.futexes().wakeJoiners(thread);
    }
    return Block.until(
        () -> Optional.of(SyscallResult.RESUME).filter(r -> call.process().threadCount() == 1));
  }

  SyscallResult wait4(Call call) {
    return awaitChild(
        call,
        call.intArg(0),
        call.intArg(2),
        child -> {
          long result =
              call.execute(Syscall.WAIT4, child.realId(), call.arg(1), call.arg(2) | WNOHANG, 0);
          ClockCalls.clearUsage(call, call.arg(3));
          return result < 0 ? result : child.id();
        });
  }

  SyscallResult waitid(Call call) {
    if (call.intArg(0) == P_PIDFD) {
      return SyscallResult.error(Errno.EINVAL);
    }
    long info = call.arg(2);
    call.memory().write(info, new byte[INFO_BYTES]);
    return awaitChild(
        call,
        call.intArg(0) == P_PID ? call.intArg(1) : 0,
        call.intArg(3),
        child -> {
          long result =
              call.execute(Syscall.WAITID, P_PID, child.realId(), info, call.arg(3) | WNOHANG, 0);
          call.memory().writeInt(info + INFO_ID, child.id());
          ClockCalls.clearUsage(call, call.arg(4));
          return result;
        });
  }

  /** Waits for the end of the child with an id, or of any if that is not positive. */
  private SyscallResult awaitChild(
      Call call, int id, int options, ToLongFunction<TracedProcess> collect) {
    long deadline = (options & WNOHANG) == 0 ? VirtualClock.NEVER : kernel.clock().now();
    return Block.until(deadline, () -> SyscallResult.emptyPoll(0))
        .orUntil(() -> {
          List<TracedProcess> children =
              table.processes().stream()
                  .filter(process -> process.parentId() == call.process().id())
                  .filter(process -> id <= 0 || process.id() == id)
                  .toList();
          if (children.isEmpty()) {
            return Optional.of(SyscallResult.error(Errno.ECHILD));
          }
          Optional<TracedProcess> ended =
              children.stream().filter(TracedProcess::hasEnded).findFirst();
          if ((options & WNOWAIT) == 0) {
            ended.ifPresent(table.processes()::remove);
          }
          return ended.map(child -> SyscallResult.value(collect.applyAsLong(child)));
        })
        .onSignal(() -> restartAfterSignal(call));
  }

  /** Linux does not know the ids in the call, so it must not execute that. */
  private static SyscallResult restartAfterSignal(Call call) {
    call.execute(Syscall.GETPID);
    call.thread().tracee().setRegisters(call.entry().interrupted());
    return SyscallResult.RESUME;
  }
}
