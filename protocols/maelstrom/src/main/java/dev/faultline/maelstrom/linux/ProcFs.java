package dev.faultline.maelstrom.linux;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/** What {@code /proc} says about the processes of this machine. */
public final class ProcFs {
  private ProcFs() {}

  /** The signal sets of a thread. */
  public record SignalState(long pending, long blocked, long ignored, long caught) {
    /** Returns whether a signal would interrupt a call that has this signal mask. */
    public boolean interrupts(long mask) {
      long discarded = ignored | (Signals.IGNORED_BY_DEFAULT & ~caught);
      return (pending & ~mask & ~discarded) != 0;
    }
  }

  public static SignalState signals(int threadId) {
    Map<String, String> status = status(threadId);
    Function<String, Long> set = key -> Long.parseUnsignedLong(status.getOrDefault(key, "0"), 16);
    // The supervisor stops a thread with SIGSTOP, at a time that must have no effect.
    return new SignalState(
        (set.apply("SigPnd") | set.apply("ShdPnd")) & ~Signals.bit(Signals.SIGSTOP),
        set.apply("SigBlk"),
        set.apply("SigIgn"),
        set.apply("SigCgt"));
  }

  /** Returns the resident memory of a thread's process; zero if it has ended. */
  public static long residentBytes(int threadId) {
    return 1024 * Long.parseLong(status(threadId).getOrDefault("VmRSS", "0").split(" ")[0]);
  }

  /** Returns the CPU time of a thread's process; zero if it has ended. */
  public static long cpuNanos(int threadId) {
    return ProcessHandle.of(threadId)
        .flatMap(process -> process.info().totalCpuDuration())
        .orElse(Duration.ZERO)
        .toNanos();
  }

  /** Returns whether a thread sleeps in the kernel, rather than waits for a processor or a disk. */
  public static boolean isAsleep(int threadId) {
    return status(threadId).getOrDefault("State", "").startsWith("S");
  }

  /** Returns the target of a link such as {@code cwd} or {@code fd/3}. */
  public static Optional<Path> link(int threadId, String name) {
    try {
      return Optional.of(Files.readSymbolicLink(Path.of("/proc/" + threadId + "/" + name)));
    } catch (IOException closed) {
      return Optional.empty();
    }
  }

  private static Map<String, String> status(int threadId) {
    Map<String, String> fields = new HashMap<>();
    try {
      Path file = Path.of("/proc/" + threadId + "/status");
      for (String line : Files.readAllLines(file, StandardCharsets.ISO_8859_1)) {
        String[] parts = line.split(":", 2);
        fields.put(parts[0], parts[1].strip());
      }
      return fields;
    } catch (IOException ended) {
      return Map.of();
    }
  }
}
