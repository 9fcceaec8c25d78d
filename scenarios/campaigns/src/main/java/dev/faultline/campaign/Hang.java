package dev.faultline.campaign;

import dev.faultline.outside.DisposableClassLoader;
import dev.faultline.scenario.Scenario;
import dev.faultline.values.Durations;
import java.time.Duration;
import java.util.List;
import java.util.stream.Collectors;

/**
 * A hang: code of the system under test that never returned.
 *
 * @param scenario what was being run
 * @param code what kind of code it is
 * @param cause why it did not return
 * @param event the number of the last event that had started; 0 before the first event, and
 *     negative in an exhaustive search
 * @param time virtual time of the run
 * @param stack the stack trace when the hang was detected, one frame per line
 */
public record Hang(
    Scenario scenario, Code code, Cause cause, long event, Duration time, String stack) {
  /** The option that sets the timeout after which code counts as hanging. */
  public static final String TIMEOUT_OPTION = "--hang-after";

  /** The event of a hang in an exhaustive search, whose events have no numbers. */
  private static final long IN_SEARCH = -1;

  /** The kind of code that hangs. */
  public enum Code {
    /** A handler of a node: for its start, a message or a timer. */
    HANDLER,
    /** A check that is evaluated at every step, or after the run. */
    CHECK,
    /** Something else, such as the set-up of the system. */
    OTHER
  }

  /** Why code does not return. */
  public enum Cause {
    /** The code keeps using the processor, as in an endless loop. */
    WORKS,
    /** The code sleeps or is blocked. */
    WAITS,
    /** The code called {@code System.exit}. */
    EXITS
  }

  /** Describes the hang in one sentence that names {@link #TIMEOUT_OPTION}. */
  public String describe() {
    return describe(TIMEOUT_OPTION);
  }

  /** Describes the hang in one sentence, which calls the exceeded timeout {@code limit}. */
  public String describe(String limit) {
    String kind =
        switch (code) {
          case HANDLER -> "a handler";
          case CHECK -> "a check";
          case OTHER -> "the code";
        };
    String when =
        event == IN_SEARCH
            ? "during the search"
            : event == 0
                ? "at the start"
                : "after event " + event + " at " + Durations.format(time.toNanos());
    String who = event == IN_SEARCH ? kind : kind + " of seed " + scenario.seed();
    return switch (cause) {
      case WORKS -> who + " never returned, " + when + ": it worked for longer than " + limit;
      case WAITS ->
          who + " never returned, " + when + ": it slept or waited for longer than " + limit;
      case EXITS -> who + " called System.exit" + (event == 0 ? "" : ", " + when);
    };
  }

  /**
   * Creates a hang from the stack trace of the hung thread. The innermost frame of the simulator
   * tells whether a handler, a check or other code hangs.
   */
  static Hang of(
      Scenario scenario, Cause cause, long event, Duration time, List<StackTraceElement> stack) {
    Code code =
        stack.stream()
            .flatMap(frame -> SimulatorFrames.codeCalledBy(frame).stream())
            .findFirst()
            .orElse(Code.OTHER);
    String frames =
        withoutLoopCheck(stack).stream()
            .takeWhile(frame -> !SimulatorFrames.callsSystem(frame))
            .dropWhile(frame -> cause == Cause.EXITS && !SystemExitDetector.isExit(frame))
            .map(frame -> "at " + frame)
            .collect(Collectors.joining("\n"));
    boolean isInSearch = stack.stream().anyMatch(SimulatorFrames::isOfSearch);
    return new Hang(scenario, code, cause, isInSearch ? IN_SEARCH : event, time, frames);
  }

  /** Under {@code --watch}, a thread may be caught in the check that was added to its loop. */
  private static List<StackTraceElement> withoutLoopCheck(List<StackTraceElement> stack) {
    List<String> classes = stack.stream().map(StackTraceElement::getClassName).toList();
    return stack.subList(classes.indexOf(DisposableClassLoader.class.getName()) + 1, stack.size());
  }
}
