package dev.faultline.maelstrom.syscall;

import dev.faultline.maelstrom.kernel.Call;
import dev.faultline.maelstrom.kernel.Kernel;
import dev.faultline.maelstrom.kernel.SyscallResult;
import dev.faultline.maelstrom.kernel.VirtualClock;
import dev.faultline.maelstrom.linux.Errno;
import dev.faultline.maelstrom.linux.TraceeMemory;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.BitSet;

/** What a program can learn about its machine. */
final class MachineCalls {
  private static final long MEMORY_BYTES = 8L << 30;
  private static final int SYSINFO_BYTES = 112;
  private static final int PR_SET_NAME = 15;
  private static final int PR_GET_NAME = 16;

  private final Kernel kernel;

  MachineCalls(Kernel kernel) {
    this.kernel = kernel;
  }

  SyscallResult getrandom(Call call) {
    int length = Math.clamp(call.arg(1), 0, DescriptorCalls.MAX_TRANSFER_BYTES);
    call.memory().write(call.arg(0), kernel.random().bytes(length));
    return SyscallResult.value(length);
  }

  SyscallResult schedGetaffinity(Call call) {
    int processors = kernel.spec().processors();
    int length = Math.ceilDiv(processors, Long.SIZE) * Long.BYTES;
    if (call.intArg(1) < length) {
      return SyscallResult.error(Errno.EINVAL);
    }
    BitSet mask = new BitSet();
    mask.set(0, processors);
    call.memory().write(call.arg(2), Arrays.copyOf(mask.toByteArray(), length));
    return SyscallResult.value(length);
  }

  /** Handles calls whose results are integers that are zero here, given their addresses. */
  SyscallResult zeros(Call call, long... addresses) {
    for (long address : addresses) {
      if (address != 0) {
        call.memory().writeInt(address, 0);
      }
    }
    return SyscallResult.SUCCESS;
  }

  SyscallResult sysinfo(Call call) {
    long uptime = kernel.clock().read(VirtualClock.Source.MONOTONIC) / TimeStructs.NANOS_PER_SECOND;
    ByteBuffer info =
        TraceeMemory.allocate(SYSINFO_BYTES)
            .putLong(0, uptime)
            .putLong(/* totalram */ 32, MEMORY_BYTES)
            .putLong(/* freeram */ 40, MEMORY_BYTES / 2)
            .putInt(/* mem_unit */ 104, 1);
    call.memory().write(call.arg(0), info);
    return SyscallResult.SUCCESS;
  }

  /** Only thread names are supported. Other options could undo the setup of the process. */
  SyscallResult prctl(Call call) {
    return call.intArg(0) == PR_SET_NAME || call.intArg(0) == PR_GET_NAME
        ? SyscallResult.RESUME
        : SyscallResult.error(Errno.EINVAL);
  }

  SyscallResult prlimit(Call call) {
    return call.intArg(0) == 0 ? SyscallResult.RESUME : SyscallResult.error(Errno.EPERM);
  }
}
