package dev.faultline.output.support;

import dev.faultline.diagnostic.Diagnostics;
import dev.faultline.output.terminal.Verbosity;
import dev.faultline.scenario.Protocols;
import dev.faultline.scenario.Scenario;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;

/** Serves {@code run --real} for a protocol that is a model of a real system. */
public interface RealSystemPlugin {
  /**
   * What the user asked for.
   *
   * @param diagnostics those of the scenario on the model, which the summary shows
   * @param installation where the real system is
   * @param out the folder for the results of all scenarios; empty to write nothing
   * @param replay the command that repeats the run
   */
  record Request(
      Scenario scenario,
      Protocols protocols,
      Diagnostics diagnostics,
      Path installation,
      Optional<Path> out,
      Duration hangTimeout,
      Verbosity verbosity,
      String replay) {}

  /** Returns the name of the model's protocol. */
  String protocol();

  /** Runs the scenario on the real system, prints the result, and returns the exit code. */
  int run(Request request, CliEnvironment environment);
}
