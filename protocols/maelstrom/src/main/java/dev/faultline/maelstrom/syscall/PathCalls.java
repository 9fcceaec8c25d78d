package dev.faultline.maelstrom.syscall;

import dev.faultline.maelstrom.kernel.Call;
import dev.faultline.maelstrom.kernel.SyscallResult;
import dev.faultline.maelstrom.linux.Errno;
import dev.faultline.maelstrom.linux.SupportMemory;
import dev.faultline.maelstrom.linux.Syscall;
import dev.faultline.maelstrom.linux.TraceeMemory;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Optional;

/** The calls that take paths. A node reads the real files, and writes {@link PrivateFiles}. */
final class PathCalls {
  private static final int O_WRONLY = 0x1;
  private static final int O_ACCMODE = 0x3;
  private static final int O_CREAT = 0x40;
  private static final int O_EXCL = 0x80;
  private static final int O_TRUNC = 0x200;
  private static final int AT_REMOVEDIR = 0x200;
  static final int CREAT_FLAGS = O_WRONLY | O_CREAT | O_TRUNC;

  private final PrivateFiles files;
  private final PathResolver paths;

  PathCalls(PrivateFiles files, PathResolver paths) {
    this.files = files;
    this.paths = paths;
  }

  SyscallResult open(Call call, Syscall syscall, PathArgument path, int flags) {
    return (flags & (O_ACCMODE | O_CREAT | O_TRUNC)) == 0
        ? read(call, syscall, path)
        : write(call, syscall, path, (flags & (O_TRUNC | O_EXCL)) != O_TRUNC);
  }

  SyscallResult read(Call call, Syscall syscall, PathArgument path) {
    long[] arguments = argumentsForReading(call, path);
    return arguments[path.index()] == call.arg(path.index())
        ? SyscallResult.RESUME
        : SyscallResult.value(call.execute(syscall, arguments));
  }

  /** Returns the arguments of a call, with the path that Linux should read. */
  long[] argumentsForReading(Call call, PathArgument path) {
    long[] arguments = call.entry().arguments();
    paths
        .resolve(call, path)
        .ifPresent(resolved -> {
          Path file = paths.forReading(resolved.name());
          if (!file.equals(resolved.literal())) {
            arguments[path.index()] = place(call, 0, file);
          }
        });
    return arguments;
  }

  SyscallResult write(Call call, Syscall syscall, PathArgument path, boolean keepsContent) {
    return execute(
        call, syscall, path, paths.forWriting(call, paths.name(call, path), keepsContent));
  }

  /** Removing a file as if it were a folder fails, and so must leave its content. */
  SyscallResult remove(Call call, Syscall syscall, PathArgument path) {
    boolean expectsFolder =
        syscall == Syscall.RMDIR
            || (syscall == Syscall.UNLINKAT && (call.intArg(2) & AT_REMOVEDIR) != 0);
    return execute(call, syscall, path, files.forRemoval(paths.name(call, path), expectsFolder));
  }

  /** Handles {@code rename} and {@code link} in all their forms. */
  SyscallResult move(Call call, Syscall syscall, PathArgument from, PathArgument to) {
    Path source = paths.name(call, from);
    boolean isLink = syscall == Syscall.LINK || syscall == Syscall.LINKAT;
    long[] arguments = call.entry().arguments();
    arguments[to.index()] = place(call, 1, files.forWriting(paths.name(call, to), true));
    arguments[from.index()] =
        place(call, 0, isLink ? files.forWriting(source, true) : files.forRemoval(source, true));
    return SyscallResult.value(call.execute(syscall, arguments));
  }

  SyscallResult readlink(Call call, Syscall syscall, PathArgument path) {
    Optional<String> target =
        paths.resolve(call, path).flatMap(link -> paths.disguisedTarget(call, link.name()));
    if (target.isEmpty()) {
      return read(call, syscall, path);
    }
    byte[] bytes = target.get().getBytes(StandardCharsets.UTF_8);
    int length = Math.clamp(call.arg(path.index() + 2), 0, bytes.length);
    call.memory().write(call.arg(path.index() + 1), Arrays.copyOf(bytes, length));
    return SyscallResult.value(length);
  }

  SyscallResult getcwd(Call call) {
    byte[] name = TraceeMemory.terminated(paths.nameBehind(call, "cwd").toString());
    if (name.length > call.arg(1)) {
      return SyscallResult.error(Errno.ERANGE);
    }
    call.memory().write(call.arg(0), name);
    return SyscallResult.value(name.length);
  }

  private static SyscallResult execute(Call call, Syscall syscall, PathArgument path, Path file) {
    long[] arguments = call.entry().arguments();
    arguments[path.index()] = place(call, 0, file);
    return SyscallResult.value(call.execute(syscall, arguments));
  }

  /** Copies a path into the program, and returns its address. */
  private static long place(Call call, int slot, Path file) {
    call.memory().write(SupportMemory.pathSlot(slot), TraceeMemory.terminated(file.toString()));
    return SupportMemory.pathSlot(slot);
  }
}
