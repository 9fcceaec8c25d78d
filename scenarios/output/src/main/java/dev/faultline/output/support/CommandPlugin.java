package dev.faultline.output.support;

import picocli.CommandLine;

/** A command that a family adds to the command line. */
public interface CommandPlugin {

  CommandLine create(CliEnvironment environment);
}
