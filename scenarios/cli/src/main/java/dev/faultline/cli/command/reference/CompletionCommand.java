package dev.faultline.cli.command.reference;

import dev.faultline.output.support.CliEnvironment;
import dev.faultline.output.support.ExitCode;
import java.util.concurrent.Callable;
import picocli.AutoComplete;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Spec;

/** The {@code generate-completion} command: prints a shell completion script. */
@Command(
    name = "generate-completion",
    description = "Prints a script that completes commands and options in bash and zsh.",
    footer = {"", "Example:", "  source <(faultline generate-completion)"})
public final class CompletionCommand implements Callable<Integer> {
  private final CliEnvironment environment;

  @Spec private CommandSpec spec;

  public CompletionCommand(CliEnvironment environment) {
    this.environment = environment;
  }

  @Override
  public Integer call() {
    environment.out().println(AutoComplete.bash(spec.root().name(), spec.root().commandLine()));
    return ExitCode.AS_EXPECTED;
  }
}
