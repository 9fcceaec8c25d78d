package dev.faultline.cli.command.reference;

import dev.faultline.output.support.ExitCode;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;
import picocli.CommandLine.UnmatchedArgumentException;

/** The {@code help} command. Unlike picocli's own, it reaches nested commands. */
@Command(
    name = "help",
    description = "Prints the help of a command, or lists the commands.",
    footer = {"", "Examples:", "  faultline help run", "  faultline help import traces"})
public final class HelpCommand implements Callable<Integer> {
  @Parameters(paramLabel = "COMMAND", description = "a command, and its subcommand if it has any")
  private List<String> names = new ArrayList<>();

  @Spec private CommandSpec spec;

  @Override
  public Integer call() {
    CommandLine command = spec.root().commandLine();
    for (String name : names) {
      CommandLine subcommand = command.getSubcommands().get(name);
      if (subcommand == null) {
        throw new UnmatchedArgumentException(command, List.of(name));
      }
      command = subcommand;
    }
    command.usage(command.getOut());
    return ExitCode.AS_EXPECTED;
  }
}
