package dev.faultline.output.support;

import dev.faultline.execution.ChildProcessKiller;
import dev.faultline.execution.DeterminismCheckJvm;
import dev.faultline.execution.JavaExecutable;
import dev.faultline.scenario.Scenario;
import dev.faultline.workload.WorkloadSettings;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalInt;
import java.util.stream.Stream;

/**
 * Delegates a long run to a child JVM with the optimizing compiler (C2).
 *
 * <p>The launcher starts {@code run} with C1 only, which is faster for short runs. It cannot tell
 * the length of a run, and a running JVM cannot enable C2.
 */
public final class OptimizingJvmLauncher {
  /** The launcher's JVM options for a long run, separated by commas. Without it none is started. */
  private static final String OPTIONS = "faultline.longRunOptions";

  /** Set in the child JVM, to the process id of its parent. */
  private static final String PARENT = "faultline.parent";

  /** The exit code after SIGKILL, which is also what the kernel's OOM killer sends. */
  private static final int KILLED = 137;

  /** The number of operations at which C2 recovers its own cost and that of the second start. */
  private static final double MIN_OPERATIONS = 250_000;

  private OptimizingJvmLauncher() {}

  /** Returns whether this JVM was started by {@link #delegate}. */
  static boolean isChild() {
    return Long.getLong(PARENT) != null;
  }

  /**
   * Runs the command in a child JVM with this process's streams, if that pays off.
   *
   * @return the command's exit code, or empty if the caller must run the command itself
   */
  public static OptionalInt delegate(
      CliEnvironment environment, SelectedScenario selected, List<String> arguments) {
    String options = System.getProperty(OPTIONS);
    if (isChild()
        || environment.listener().isWatching()
        || options == null
        || !isLong(selected.scenario())
        || !isReadableAgain(selected.file())) {
      return OptionalInt.empty();
    }
    Process child;
    try {
      ProcessBuilder builder = new ProcessBuilder(command(options, arguments)).inheritIO();
      builder.environment().putAll(selected.protocols().secrets().environment());
      child = builder.start();
    } catch (IOException e) {
      // This JVM gives the same result, only later.
      return OptionalInt.empty();
    }
    ChildProcessKiller killer = ChildProcessKiller.on(child);
    int code = child.onExit().join().exitValue();
    killer.cancel();
    if (code == KILLED) {
      environment.complain("faultline: the JVM of the run was killed, perhaps for lack of memory");
    }
    return OptionalInt.of(code);
  }

  /** Makes a child JVM end with its parent, which cannot end it after a SIGKILL. */
  public static void haltWithParentIfChild() {
    if (!isChild()) {
      return;
    }
    Runnable halt = () -> Runtime.getRuntime().halt(KILLED);
    ProcessHandle.of(Long.getLong(PARENT, 0))
        .ifPresentOrElse(
            parent -> {
              var unused = parent.onExit().thenRun(halt);
            },
            halt);
  }

  private static boolean isLong(Scenario scenario) {
    return scenario
        .workload()
        .flatMap(WorkloadSettings::rate)
        .filter(rate -> scenario.duration().toNanos() / rate.meanNanos() >= MIN_OPERATIONS)
        .isPresent();
  }

  /** A pipe has been consumed, and a name such as /dev/fd/3 is valid only in this process. */
  private static boolean isReadableAgain(Path file) {
    return Files.isRegularFile(file)
        && Stream.of("/dev/fd", "/dev/stdin", "/proc").noneMatch(file::startsWith);
  }

  private static List<String> command(String options, List<String> arguments) {
    List<String> command = new ArrayList<>();
    command.add(JavaExecutable.PATH);
    command.addAll(ManagementFactory.getRuntimeMXBean().getInputArguments());
    // Of two values for one option, the JVM takes the later.
    command.addAll(List.of(options.split(",")));
    command.add("-D" + PARENT + "=" + ProcessHandle.current().pid());
    command.addAll(List.of("-cp", System.getProperty("java.class.path"), DeterminismCheckJvm.MAIN));
    command.addAll(List.of(CommandLines.escaped(arguments)));
    return command;
  }
}
