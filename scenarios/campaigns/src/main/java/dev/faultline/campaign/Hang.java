package dev.faultline.campaign;

import dev.faultline.scenario.Scenario;
import dev.faultline.values.Durations;
import java.time.Duration;
import java.util.List;
import java.util.stream.Collectors;

/**
 * Code that never returned.
 *
 * @param scenario what was being run
 * @param code what kind of code it is
 * @param cause why it did not return
 * @param event the number of the last event that was over or had begun; 0 when the run had not
 * @param time virtual time of the run
 * @param stack where the code was when it was looked at, a frame a line
 */
public record Hang(
    Scenario scenario, Code code, Cause cause, long event, Duration time, String stack) {
  /** The option that sets the timeout after which code counts as hanging. */
  public static final String TIMEOUT_OPTION = "--hang-after";

  private static final String NODES = "dev.faultline.node.";
  private static final String SIMULATION = "dev.faultline.simulation.";
  private static final String SET_UP = "dev.faultline.simulation.Guarded";

  /** Who called what never returned. */
  public enum Code {
    /** A node: at its start, for a message, at a timer. */
    HANDLER,
    /** A rule that is judged at every step, or after the run. */
    CHECK,
    /** Something else, such as the set-up of the system. */
    OTHER
  }

  /** Why code does not return. */
  public enum Cause {
    /** It works on and on. */
    WORKS,
    /** It sleeps, or waits for what does not come. */
    WAITS,
    /** It ends the program, as far as that is up to it. */
    EXITS
  }

  /** Code that works on and on. */
  public Hang(Scenario scenario, Code code, long event, Duration time, String stack) {
    this(scenario, code, Cause.WORKS, event, time, stack);
  }

  /** Describes the hang in one sentence that names {@link #TIMEOUT_OPTION}. */
  public String describe() {
    return describe(TIMEOUT_OPTION);
  }

  /**
   * Describes the hang in one sentence.
   *
   * @param limit the name of the timeout that was exceeded
   */
  public String describe(String limit) {
    String kind =
        switch (code) {
          case HANDLER -> "a handler";
          case CHECK -> "a check";
          case OTHER -> "the code";
        };
    String when =
        event == 0
            ? "at the start"
            : "after event " + event + " at " + Durations.format(time.toNanos());
    String who = kind + " of seed " + scenario.seed();
    return switch (cause) {
      case WORKS -> who + " never returned, " + when + ": it worked for longer than " + limit;
      case WAITS ->
          who + " never returned, " + when + ": it slept or waited for longer than " + limit;
      case EXITS -> who + " called System.exit" + (event == 0 ? "" : ", " + when);
    };
  }

  /** A hang, told by the stack of the thread: below the code there is what called it. */
  static Hang of(
      Scenario scenario, Cause cause, long event, Duration time, List<StackTraceElement> stack) {
    Code code =
        stack.stream()
            .filter(Hang::isEngine)
            .findFirst()
            .map(Hang::codeCalledBy)
            .orElse(Code.OTHER);
    String frames =
        stack.stream()
            .takeWhile(frame -> !isEngine(frame))
            .dropWhile(frame -> cause == Cause.EXITS && !ProgramExit.isExit(frame))
            .map(frame -> "at " + frame)
            .collect(Collectors.joining("\n"));
    return new Hang(scenario, code, cause, event, time, frames);
  }

  private static Code codeCalledBy(StackTraceElement frame) {
    if (frame.getClassName().startsWith(NODES)) {
      return Code.HANDLER;
    }
    return frame.getClassName().startsWith(SET_UP) ? Code.OTHER : Code.CHECK;
  }

  static boolean isEngine(StackTraceElement frame) {
    return frame.getClassName().startsWith(NODES) || frame.getClassName().startsWith(SIMULATION);
  }
}
