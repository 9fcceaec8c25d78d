package dev.faultline.campaign;

import dev.faultline.scenario.Scenario;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;

/** Calls of {@link System#exit} by code of a system under test. */
public final class ProgramExit {
  private ProgramExit() {}

  /** Is the program being ended by code that a simulation runs? */
  public static boolean isUnderWay() {
    return Thread.getAllStackTraces().values().stream().anyMatch(ProgramExit::isFromSimulation);
  }

  /** What a run has come to, if the program is being ended by the thread that does it. */
  public static Optional<Hang> of(Scenario running, Thread thread) {
    return callOn(thread)
        .map(stack -> Hang.of(running, Hang.Cause.EXITS, 0, Duration.ZERO, List.of(stack)));
  }

  /** Who made the call that a thread is in, if it is in one. */
  public static Optional<StackTraceElement> callerOn(Thread thread) {
    return callOn(thread).stream()
        .flatMap(Arrays::stream)
        .dropWhile(frame -> !isExit(frame))
        .filter(frame -> !frame.getClassName().startsWith("java."))
        .findFirst();
  }

  private static Optional<StackTraceElement[]> callOn(Thread thread) {
    return Optional.of(thread.getStackTrace()).filter(ProgramExit::isFromSimulation);
  }

  /**
   * Does a thread wait in such a call? It does not come back from there. One that works is not
   * asked for its stack, which would hold it up.
   */
  static boolean isCalledBy(Thread thread) {
    return thread.getState() != Thread.State.RUNNABLE && isFromSimulation(thread.getStackTrace());
  }

  private static boolean isFromSimulation(StackTraceElement[] stack) {
    return Arrays.stream(stack).anyMatch(ProgramExit::isExit)
        && Arrays.stream(stack).anyMatch(Hang::isEngine);
  }

  static boolean isExit(StackTraceElement frame) {
    return frame.getClassName().equals("java.lang.Runtime") && frame.getMethodName().equals("exit");
  }
}
