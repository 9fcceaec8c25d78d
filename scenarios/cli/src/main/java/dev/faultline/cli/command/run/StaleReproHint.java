package dev.faultline.cli.command.run;

import dev.faultline.cli.support.ClassPathOption;
import dev.faultline.cli.support.CliEnvironment;
import dev.faultline.cli.support.ShellCommand;
import dev.faultline.cli.terminal.Rows;
import dev.faultline.scenario.Found;
import dev.faultline.simulation.RunResult;
import java.util.List;

/** Suggests shrinking again when a minimal scenario no longer exercises its bug. */
final class StaleReproHint {
  private StaleReproHint() {}

  /**
   * Adds a row that suggests running {@code shrink} again, if the run did not report the witness
   * facts that lead to the bug.
   */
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
