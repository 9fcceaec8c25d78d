package dev.faultline.maelstrom.syscall;

import dev.faultline.maelstrom.kernel.Call;
import dev.faultline.maelstrom.kernel.SyscallResult;
import dev.faultline.maelstrom.kernel.VirtualClock;
import dev.faultline.maelstrom.linux.FileStatus;
import dev.faultline.maelstrom.linux.Syscall;
import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.Map;

/** The status of files, without what differs from run to run. */
final class StatCalls {
  // The fields of struct stat. The times are those of access, modification and change.
  private static final int INODE = 8;
  private static final int TIMES = 72;
  private static final int MODIFIED = TIMES + TimeStructs.BYTES;

  private final VirtualClock clock;
  private final PathResolver paths;
  private final PathCalls calls;

  /** The numbers that stand for the inodes of pipes and private files. */
  private final Map<Long, Long> inodes = new HashMap<>();

  StatCalls(VirtualClock clock, PathResolver paths, PathCalls calls) {
    this.clock = clock;
    this.paths = paths;
    this.calls = calls;
  }

  /** Handles {@code stat}, {@code lstat} and {@code newfstatat}. */
  SyscallResult stat(Call call, Syscall syscall, PathArgument path) {
    boolean isPrivate =
        paths
            .resolve(call, path)
            .map(file -> !paths.forReading(file.name()).equals(file.name()))
            .orElseGet(() -> paths.isPrivate(call, path.baseLink(call)));
    long result = call.execute(syscall, calls.argumentsForReading(call, path));
    return rewrite(call, result, call.arg(path.index() + 1), isPrivate);
  }

  SyscallResult fstat(Call call) {
    boolean isPrivate = paths.isPrivate(call, "fd/" + call.intArg(0));
    return rewrite(call, call.execute(Syscall.FSTAT), call.arg(1), isPrivate);
  }

  /**
   * A real file keeps its time of modification, by which runtimes validate their caches. The times
   * of folders and pipes are zero, and a private file has just been modified.
   */
  private SyscallResult rewrite(Call call, long result, long address, boolean isPrivate) {
    if (result == 0) {
      ByteBuffer stat = call.memory().read(address, FileStatus.BYTES);
      FileStatus file = FileStatus.of(stat);
      if (isPrivate || file.canBlock()) {
        stat.putLong(INODE, inodes.computeIfAbsent(file.inode(), real -> inodes.size() + 1L));
      }
      long modified =
          stat.getLong(MODIFIED) * TimeStructs.NANOS_PER_SECOND
              + stat.getLong(MODIFIED + Long.BYTES);
      long time =
          isPrivate ? clock.read(VirtualClock.Source.WALL) : file.isRegular() ? modified : 0;
      stat.position(TIMES);
      for (int field = 0; field < 3; field++) {
        stat.putLong(time / TimeStructs.NANOS_PER_SECOND);
        stat.putLong(time % TimeStructs.NANOS_PER_SECOND);
      }
      call.memory().write(address, stat);
    }
    return SyscallResult.value(result);
  }
}
