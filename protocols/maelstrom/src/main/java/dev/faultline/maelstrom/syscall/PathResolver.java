package dev.faultline.maelstrom.syscall;

import dev.faultline.maelstrom.kernel.Call;
import dev.faultline.maelstrom.linux.Errno;
import dev.faultline.maelstrom.linux.ErrnoException;
import dev.faultline.maelstrom.linux.ProcFs;
import dev.faultline.maelstrom.linux.RandomDeviceLibrary;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Turns the paths in a program's system calls into names, and finds the files behind those. */
final class PathResolver {
  /** These describe the real machine, or change from run to run. */
  private static final Pattern HIDDEN =
      Pattern.compile("/(proc|sys|dev(?!/shm))/.*", Pattern.DOTALL);

  private static final Pattern DEVICES = Pattern.compile("/dev/(null|zero|full|u?random)");
  private static final Pattern OWN_PROCESS =
      Pattern.compile("/proc/self(/(exe|cwd|maps|cmdline|environ|fd))?|/dev/fd");
  private static final Pattern DESCRIPTOR = Pattern.compile("/(?:dev|proc/self)/fd/(\\d+)");
  private static final List<String> STREAMS = List.of("/dev/stdin", "/dev/stdout", "/dev/stderr");

  private final PrivateFiles files;

  /**
   * A path in a system call.
   *
   * @param name the absolute path that the program means
   * @param literal the file that Linux would find, if links are ignored
   */
  record Resolved(Path name, Path literal) {}

  PathResolver(PrivateFiles files) {
    this.files = files;
  }

  /** Returns nothing for an empty path, which some calls take to mean their descriptor. */
  Optional<Resolved> resolve(Call call, PathArgument argument) {
    String text = call.memory().readPath(call.arg(argument.index()));
    if (text.isEmpty()) {
      return Optional.empty();
    }
    try {
      Path path = Path.of(text);
      Path base = path.isAbsolute() ? path : file(call, argument.baseLink(call));
      Path name = inOwnProcess(call, files.nameOf(base).resolve(path).normalize());
      if (HIDDEN.matcher(name.toString()).matches() && !isSpecial(name)) {
        throw new ErrnoException(Errno.ENOENT);
      }
      return Optional.of(new Resolved(name, base.resolve(path).normalize()));
    } catch (InvalidPathException notInTheEncodingOfThisJvm) {
      throw new ErrnoException(Errno.ENOENT);
    }
  }

  Path name(Call call, PathArgument path) {
    return resolve(call, path).orElseThrow(() -> new ErrnoException(Errno.ENOENT)).name();
  }

  /** Returns the name of the file behind a link such as {@code cwd} or {@code fd/3}. */
  Path nameBehind(Call call, String link) {
    return files.nameOf(file(call, link));
  }

  Path forReading(Path name) {
    return name.toString().equals(RandomDeviceLibrary.PATH)
        ? RandomDeviceLibrary.file()
        : files.forReading(name);
  }

  Path forWriting(Call call, Path name, boolean keepsContent) {
    if (DEVICES.matcher(name.toString()).matches()) {
      return name;
    }
    // Opening a descriptor by its name opens the file anew, possibly for writing.
    Optional<String> link = descriptorLink(name);
    if (link.isPresent()) {
      return target(call, link.get())
          .filter(Files::isRegularFile)
          .map(file -> files.forWriting(files.nameOf(file), keepsContent))
          .orElse(name);
    }
    return files.forWriting(name, keepsContent);
  }

  /** Returns what a link in {@code /proc} that would reveal a real id or path points to. */
  Optional<String> disguisedTarget(Call call, Path name) {
    if (name.toString().equals("/proc/self")) {
      return Optional.of(Integer.toString(call.process().id()));
    }
    return (name.toString().equals("/proc/self/cwd") ? Optional.of("cwd") : descriptorLink(name))
        .filter(link -> !STREAMS.contains(name.toString()))
        .flatMap(link -> target(call, link))
        .map(file -> files.nameOf(file).toString().replaceFirst(":\\[\\d+]$", ":[0]"));
  }

  boolean isPrivate(Call call, String link) {
    return !files.isEmpty()
        && target(call, link).filter(file -> !files.nameOf(file).equals(file)).isPresent();
  }

  /** Replaces the process id in a path into {@code /proc}. */
  private static Path inOwnProcess(Call call, Path name) {
    if (!name.startsWith("/proc") || name.getNameCount() < 2) {
      return name;
    }
    Path process = Path.of("/proc").resolve(name.getName(1));
    String id = name.getName(1).toString();
    return id.equals(Integer.toString(call.process().id()))
        ? Path.of("/proc/self").resolve(process.relativize(name))
        : name;
  }

  private static boolean isSpecial(Path name) {
    String text = name.toString();
    return DEVICES.matcher(text).matches()
        || OWN_PROCESS.matcher(text).matches()
        || descriptorLink(name).isPresent()
        || text.equals(RandomDeviceLibrary.PATH);
  }

  private static Optional<String> descriptorLink(Path name) {
    Matcher descriptor = DESCRIPTOR.matcher(name.toString());
    int stream = STREAMS.indexOf(name.toString());
    return descriptor.matches()
        ? Optional.of("fd/" + descriptor.group(1))
        : stream < 0 ? Optional.empty() : Optional.of("fd/" + stream);
  }

  private static Optional<Path> target(Call call, String link) {
    return ProcFs.link(call.thread().tracee().realId(), link);
  }

  private static Path file(Call call, String link) {
    return target(call, link)
        .filter(Path::isAbsolute)
        .orElseThrow(() -> new ErrnoException(Errno.EBADF));
  }
}
