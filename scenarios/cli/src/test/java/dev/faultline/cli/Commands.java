package dev.faultline.cli;

import dev.faultline.output.support.CliEnvironment;
import java.util.List;

/** Runs commands for the tests of other packages. */
public final class Commands {
  private Commands() {}

  public static int run(CliEnvironment environment, List<String> arguments) {
    return Faultline.runExpanded(environment, arguments);
  }
}
