package dev.faultline.cli.watch;

import dev.faultline.output.support.CliEnvironment;
import java.util.List;

/** Runs a command line in this JVM. */
@FunctionalInterface
public interface Application {
  /** Returns the exit code. Argument files must have been expanded. */
  int run(CliEnvironment environment, List<String> arguments);
}
