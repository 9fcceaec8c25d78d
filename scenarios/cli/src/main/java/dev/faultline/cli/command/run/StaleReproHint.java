package dev.faultline.cli.command.run;

import dev.faultline.cli.support.ClassPathOption;
import dev.faultline.cli.support.CliEnvironment;
import dev.faultline.cli.support.ShellCommand;
import dev.faultline.cli.terminal.Rows;
import dev.faultline.scenario.Found;
import dev.faultline.simulation.RunResult;
import java.util.List;

/** Says what to do about a minimal scenario that has stopped testing for its bug. */
final class StaleReproHint {
  private StaleReproHint() {}

  /** Adds the command that looks for the bug anew, if a run missed what leads to it. */
  static void row(
      RunResult result,
      CliEnvironment environment,
      String scenario,
      ClassPathOption classPath,
      Rows rows) {
    if (Found.isMissedBy(result)) {
      rows.whole(
          "shrink again",
          ShellCommand.of(environment.command(), classPath, List.of("shrink", scenario)));
    }
  }
}
