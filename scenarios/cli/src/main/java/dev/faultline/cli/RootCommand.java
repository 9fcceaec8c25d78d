package dev.faultline.cli;

import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** The top-level command, which only provides help and requires a subcommand. */
@Command(
    name = "faultline",
    description =
        "Simulates distributed systems. The same scenario and seed always give the same run.",
    footer = {
      "",
      "Examples:",
      "  faultline list scenarios",
      "  faultline run raft/minority-partition",
      "  faultline fuzz raft/chaotic-network --seeds 100",
      "  faultline new scenario my-partition",
      "",
      "'faultline help COMMAND' or 'faultline COMMAND --help' explains a command."
    })
final class RootCommand implements Runnable {
  @Spec private CommandSpec spec;

  @Override
  public void run() {
    throw new ParameterException(spec.commandLine(), "expected a command");
  }
}
