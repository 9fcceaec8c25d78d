package dev.faultline.cli.command.run;

import dev.faultline.output.support.CliEnvironment;
import dev.faultline.output.support.FamilyOptions;
import picocli.CommandLine.Command;

/** The {@code test} command: {@code run} as Maelstrom's users know it, which runs a node once. */
@Command(
    name = "test",
    modelTransformer = FamilyOptions.class,
    description = "Runs a Maelstrom node, with the options of 'maelstrom test'.",
    footer = {
      "",
      "Examples:",
      "  faultline test -w echo --bin ./node --node-count 1 --time-limit 10",
      "  faultline test -w broadcast --bin \"python3 node.py\" --nemesis partition --test-count 5"
    })
public final class TestCommand extends RunCommand {
  public TestCommand(CliEnvironment environment) {
    super(environment);
  }
}
