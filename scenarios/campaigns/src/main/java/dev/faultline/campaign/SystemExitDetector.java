package dev.faultline.campaign;

import dev.faultline.scenario.Scenario;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;

/** Detects calls of {@link System#exit} by the system under test. */
public final class SystemExitDetector {
  SystemExitDetector() {}

  /** Returns whether any thread has called {@code System.exit} from within a simulation. */
  public static boolean isUnderWay() {
    return Thread.getAllStackTraces().values().stream()
        .anyMatch(SystemExitDetector::isFromSimulation);
  }

  /** Returns a {@link Hang} if the scenario's thread has called {@code System.exit}. */
  public static Optional<Hang> of(Scenario running, Thread thread) {
    return callOn(thread)
        .map(stack -> Hang.of(running, Hang.Cause.EXITS, 0, Duration.ZERO, List.of(stack)));
  }

  /** Returns the caller of {@code System.exit}, if the thread is in that call. */
  public static Optional<StackTraceElement> callerOn(Thread thread) {
    return callOn(thread).stream()
        .flatMap(Arrays::stream)
        .dropWhile(frame -> !isExit(frame))
        .filter(frame -> !frame.getClassName().startsWith("java."))
        .findFirst();
  }

  private static Optional<StackTraceElement[]> callOn(Thread thread) {
    return Optional.of(thread.getStackTrace()).filter(SystemExitDetector::isFromSimulation);
  }

  /**
   * Returns whether the thread is blocked in {@code System.exit}, which never returns. The stack of
   * a runnable thread is not inspected, because that would slow it down.
   */
  static boolean isCalledBy(Thread thread) {
    return thread.getState() != Thread.State.RUNNABLE && isFromSimulation(thread.getStackTrace());
  }

  private static boolean isFromSimulation(StackTraceElement[] stack) {
    return Arrays.stream(stack).anyMatch(SystemExitDetector::isExit)
        && Arrays.stream(stack).anyMatch(SimulatorFrames::callsSystem);
  }

  static boolean isExit(StackTraceElement frame) {
    return frame.getClassName().equals("java.lang.Runtime") && frame.getMethodName().equals("exit");
  }
}
