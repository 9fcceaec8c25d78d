package dev.faultline.cli;

import dev.faultline.cli.support.CliEnvironment;

/** Runs commands for the tests of other packages. */
public final class Commands {
  private Commands() {}

  public static int run(CliEnvironment environment, String... arguments) {
    return new Faultline(environment).run(arguments);
  }
}
