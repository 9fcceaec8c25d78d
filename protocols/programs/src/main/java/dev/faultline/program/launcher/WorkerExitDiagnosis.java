package dev.faultline.program.launcher;

import dev.faultline.program.wire.FailureKind;
import dev.faultline.program.wire.ProcessOutputAction;
import dev.faultline.program.worker.RealServerException;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Explains why a worker has ended, in words that are the same in every run. */
final class WorkerExitDiagnosis {

  private static final Pattern OUT_OF_MEMORY =
      Pattern.compile("Terminating due to (java.lang.OutOfMemoryError: [^:\\n]*)");
  private static final Pattern SIGNAL = Pattern.compile("(?m)^# +(SIGSEGV|SIGBUS) ");

  /**
   * The innermost frames of a crash report, which are in a call of {@code Unsafe} or in Java code.
   */
  private static final Pattern IN_JAVA =
      Pattern.compile("(?m)^# ([Jj] |V .*Unsafe_)|^Java frames:.*\\n.*\\.Unsafe\\.");

  /** A frame of a class that is neither in a module of the JDK, nor generated, nor the worker's. */
  private static final Pattern GUEST_FRAME =
      Pattern.compile("at (?!dev\\.faultline\\.program\\.)[^/]*");

  private static final int SIGKILL_STATUS = 137;
  private static final int MAX_LINES = 20;

  private WorkerExitDiagnosis() {}

  /** Describes a hang, given a thread dump, in which only the running thread of a guest appears. */
  static ProcessOutputAction.Fail hang(String errors) {
    String frames =
        errors
            .substring(Math.max(0, errors.lastIndexOf("Full thread dump")))
            .lines()
            .map(String::strip)
            .filter(GUEST_FRAME.asMatchPredicate())
            .limit(MAX_LINES)
            .map(frame -> "  " + frame + "\n")
            .collect(Collectors.joining());
    return new ProcessOutputAction.Fail(
        FailureKind.HANG,
        "never blocked: it ran for longer than --hang-after",
        frames.isEmpty() ? "" : "the running thread\n" + frames);
  }

  /** Returns the failure of the guest; empty if the simulator or the machine is to blame. */
  static Optional<ProcessOutputAction.Fail> ofGuest(WorkerProcess.Exit exit) {
    return find(OUT_OF_MEMORY, exit)
        .map(error -> "killed its JVM with " + error)
        .or(() ->
            find(SIGNAL, exit)
                .filter(signal -> IN_JAVA.matcher(exit.errors()).find())
                .map(signal -> "crashed its JVM with " + signal + ", an invalid memory access"))
        .map(reason -> new ProcessOutputAction.Fail(FailureKind.EXIT, reason, ""));
  }

  /** Describes an exit for which no guest is to blame. */
  static String ofWorker(WorkerProcess.Exit exit) {
    if (exit.status() == RealServerException.EXIT_STATUS) {
      return exit.errors().strip();
    }
    return exit.status() == SIGKILL_STATUS
        ? "a worker JVM was killed from outside; if memory ran out, use fewer --jobs"
        : "a worker JVM failed with status "
            + exit.status()
            + ": "
            + exit.errors().lines().limit(MAX_LINES).collect(Collectors.joining("\n"));
  }

  private static Optional<String> find(Pattern pattern, WorkerProcess.Exit exit) {
    return pattern.matcher(exit.errors()).results().findFirst().map(match -> match.group(1));
  }
}
