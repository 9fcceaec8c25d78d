package dev.faultline.cli.command.run;

import dev.faultline.output.support.ClassPathOption;
import dev.faultline.output.support.CliEnvironment;
import dev.faultline.output.terminal.NextSteps;
import dev.faultline.scenario.Found;
import dev.faultline.simulation.RunResult;

/** Suggests shrinking again when a minimal scenario no longer exercises its bug. */
final class OutdatedReproducerHint {
  private OutdatedReproducerHint() {}

  /** Adds the {@code shrink} command if the run missed the facts that led to the bug. */
  static void add(
      RunResult result,
      CliEnvironment environment,
      String scenario,
      ClassPathOption classPath,
      NextSteps next) {
    if (Found.isMissedBy(result)) {
      next.add("shrink again", environment.commandLine(classPath, "shrink", scenario));
    }
  }
}
