package dev.faultline.maelstrom.syscall;

import dev.faultline.maelstrom.kernel.Call;
import dev.faultline.maelstrom.kernel.SyscallResult;
import dev.faultline.maelstrom.kernel.VirtualClock;
import dev.faultline.maelstrom.linux.Errno;
import dev.faultline.maelstrom.linux.ErrnoException;
import dev.faultline.maelstrom.linux.FileStatus;
import dev.faultline.maelstrom.linux.ProcFs;
import dev.faultline.maelstrom.linux.SupportMemory;
import dev.faultline.maelstrom.linux.Syscall;
import dev.faultline.maelstrom.linux.TraceeMemory;
import java.nio.ByteBuffer;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.regex.Pattern;

/** The calls that take paths. A node reads the real files, and writes {@link PrivateFiles}. */
final class PathCalls {
  private static final int O_ACCMODE = 0x3;
  private static final int O_CREAT = 0x40;
  private static final int O_TRUNC = 0x200;
  static final int CREAT_FLAGS = 0x1 | O_CREAT | O_TRUNC;

  /** The offset of the three times in {@code struct stat}: access, modification and change. */
  private static final int STAT_TIMES = 72;

  /** These describe the real machine, or change from run to run. */
  private static final Pattern HIDDEN =
      Pattern.compile("/(proc|sys|dev(?!/shm))/.*", Pattern.DOTALL);

  /** The exceptions, which Linux also opens for writing. */
  private static final Pattern SPECIAL =
      Pattern.compile(
          "/dev/(null|zero|full|u?random|stdin|stdout|stderr|fd(/\\d+)?)"
              + "|/proc/self(/(exe|cwd|maps|cmdline|fd|fd/\\d+))?");

  private final VirtualClock clock;
  private final PrivateFiles files;

  PathCalls(VirtualClock clock, PrivateFiles files) {
    this.clock = clock;
    this.files = files;
  }

  /**
   * A path as a program wrote it, and as an absolute name.
   *
   * @param literal the file that Linux would find, if links are ignored
   */
  private record Named(Path name, Path literal) {}

  SyscallResult open(Call call, Syscall syscall, PathArgument path, int flags) {
    return (flags & (O_ACCMODE | O_CREAT | O_TRUNC)) == 0
        ? read(call, syscall, path)
        : write(call, syscall, path, (flags & O_TRUNC) == 0);
  }

  SyscallResult read(Call call, Syscall syscall, PathArgument path) {
    long[] arguments = call.entry().arguments();
    arguments[path.index()] = pathForReading(call, path);
    return arguments[path.index()] == call.arg(path.index())
        ? SyscallResult.RESUME
        : SyscallResult.value(call.execute(syscall, arguments));
  }

  /** Returns the address of the path that Linux should read in place of an argument. */
  long pathForReading(Call call, PathArgument path) {
    Optional<Named> named = resolve(call, path);
    Optional<Path> file = named.map(each -> files.forReading(each.name()));
    return file.equals(named.map(Named::literal))
        ? call.arg(path.index())
        : place(call, 0, file.orElseThrow());
  }

  SyscallResult write(Call call, Syscall syscall, PathArgument path, boolean keepsContent) {
    Path name = name(call, path);
    long[] arguments = call.entry().arguments();
    arguments[path.index()] =
        place(call, 0, isSpecial(name) ? name : files.forWriting(name, keepsContent));
    return SyscallResult.value(call.execute(syscall, arguments));
  }

  SyscallResult remove(Call call, Syscall syscall, PathArgument path) {
    long[] arguments = call.entry().arguments();
    arguments[path.index()] = place(call, 0, files.forRemoval(name(call, path)));
    return SyscallResult.value(call.execute(syscall, arguments));
  }

  SyscallResult rename(Call call, Syscall syscall, PathArgument from, PathArgument to) {
    long[] arguments = call.entry().arguments();
    arguments[from.index()] = place(call, 0, files.forRemoval(name(call, from)));
    arguments[to.index()] = place(call, 1, files.forWriting(name(call, to), false));
    return SyscallResult.value(call.execute(syscall, arguments));
  }

  SyscallResult getcwd(Call call) {
    byte[] name = TraceeMemory.terminated(files.nameOf(link(call, "cwd")).toString());
    if (name.length > call.arg(1)) {
      return SyscallResult.error(Errno.ERANGE);
    }
    call.memory().write(call.arg(0), name);
    return SyscallResult.value(name.length);
  }

  /** Handles {@code stat}, {@code lstat} and {@code newfstatat}. */
  SyscallResult stat(Call call, Syscall syscall, PathArgument path) {
    long[] arguments = call.entry().arguments();
    arguments[path.index()] = pathForReading(call, path);
    boolean isPrivate =
        !files.isEmpty()
            && resolve(call, path)
                .map(named -> !files.forReading(named.name()).equals(named.name()))
                .orElseGet(() -> isPrivate(call, path.baseLink(call)));
    return withoutRealTimes(
        call, call.execute(syscall, arguments), call.arg(path.index() + 1), isPrivate);
  }

  SyscallResult fstat(Call call) {
    boolean isPrivate = !files.isEmpty() && isPrivate(call, "fd/" + call.intArg(0));
    return withoutRealTimes(call, call.execute(Syscall.FSTAT), call.arg(1), isPrivate);
  }

  /**
   * A real file keeps its time of modification, by which runtimes validate their caches. The times
   * of folders and pipes are zero, and a private file has just been modified.
   */
  private SyscallResult withoutRealTimes(Call call, long result, long address, boolean isPrivate) {
    if (result == 0) {
      ByteBuffer stat = call.memory().read(address, FileStatus.BYTES);
      int modified = STAT_TIMES + TimeStructs.BYTES;
      long realTime =
          stat.getLong(modified) * TimeStructs.NANOS_PER_SECOND
              + stat.getLong(modified + Long.BYTES);
      long time =
          isPrivate
              ? clock.read(VirtualClock.Source.WALL)
              : FileStatus.of(stat).isRegular() ? realTime : 0;
      long seconds = time / TimeStructs.NANOS_PER_SECOND;
      long nanos = time % TimeStructs.NANOS_PER_SECOND;
      call.memory()
          .writeLongs(address + STAT_TIMES, seconds, nanos, seconds, nanos, seconds, nanos);
    }
    return SyscallResult.value(result);
  }

  private boolean isPrivate(Call call, String link) {
    return ProcFs.link(call.thread().tracee().id(), link)
        .filter(file -> !files.nameOf(file).equals(file))
        .isPresent();
  }

  private Path name(Call call, PathArgument path) {
    return resolve(call, path).orElseThrow(() -> new ErrnoException(Errno.ENOENT)).name();
  }

  /** Returns nothing for an empty path, which some calls take to mean their descriptor. */
  private Optional<Named> resolve(Call call, PathArgument argument) {
    String text = call.memory().readPath(call.arg(argument.index()));
    if (text.isEmpty()) {
      return Optional.empty();
    }
    try {
      Path path = Path.of(text);
      Path base = path.isAbsolute() ? path : link(call, argument.baseLink(call));
      Path name = (path.isAbsolute() ? path : files.nameOf(base)).resolve(path).normalize();
      if (HIDDEN.matcher(name.toString()).matches() && !isSpecial(name)) {
        throw new ErrnoException(Errno.ENOENT);
      }
      return Optional.of(new Named(name, base.resolve(path).normalize()));
    } catch (InvalidPathException notInTheEncodingOfThisJvm) {
      throw new ErrnoException(Errno.ENOENT);
    }
  }

  private static boolean isSpecial(Path name) {
    return SPECIAL.matcher(name.toString()).matches();
  }

  private static Path link(Call call, String name) {
    return ProcFs.link(call.thread().tracee().id(), name)
        .filter(Path::isAbsolute)
        .orElseThrow(() -> new ErrnoException(Errno.EBADF));
  }

  /** Copies a path into the program, and returns its address. */
  private static long place(Call call, int slot, Path file) {
    long address = SupportMemory.pathSlot(slot);
    call.memory().write(address, TraceeMemory.terminated(file.toString()));
    return address;
  }
}
