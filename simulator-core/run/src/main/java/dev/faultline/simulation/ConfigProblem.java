package dev.faultline.simulation;

import java.util.stream.Stream;

/**
 * A configuration warning or error: a setting that does not work as intended with the network or
 * the faults of a run.
 *
 * @param setting its path in the system's configuration
 * @param problem a phrase that follows a colon in the message
 * @param refused whether the scenario is rejected; otherwise it gets a warning
 */
public record ConfigProblem(String setting, String problem, boolean refused) {
  /** Returns a warning if its condition holds, as one row of a table of warnings. */
  public static Stream<ConfigProblem> warningIf(boolean holds, String setting, String problem) {
    return holds ? Stream.of(new ConfigProblem(setting, problem, false)) : Stream.empty();
  }

  /** Returns the message: the setting, a colon and the problem. */
  public String sentence() {
    return setting + ": " + problem;
  }
}
