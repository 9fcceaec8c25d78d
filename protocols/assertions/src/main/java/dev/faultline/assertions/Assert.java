package dev.faultline.assertions;

/**
 * Assertions for a program's own code. The methods are empty, and never throw: only the simulator
 * gives them a meaning, when it loads this class.
 *
 * <p>The message identifies an assertion. It should be a constant, so that the simulator finds the
 * assertions that were never reached. Values belong in the details, which are converted to text
 * only when an assertion fails.
 *
 * <p>This class is stable.
 */
@SuppressWarnings("RequireExplicitNullMarking") // The jar has no dependencies.
public final class Assert {
  private Assert() {}

  /** Fails the run if the condition is false. Some run of a campaign must reach this call. */
  public static void always(boolean condition, String message, Object... details) {}

  /** Fails the run. */
  public static void unreachable(String message, Object... details) {}

  /** Requires the condition to be true at least once in a campaign. */
  public static void sometimes(boolean condition, String message) {}

  /** Requires some run of a campaign to reach this call. */
  public static void reachable(String message) {}
}
