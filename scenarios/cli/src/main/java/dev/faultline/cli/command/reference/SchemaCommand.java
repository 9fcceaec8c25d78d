package dev.faultline.cli.command.reference;

import dev.faultline.output.support.ClassPathOption;
import dev.faultline.output.support.CliEnvironment;
import dev.faultline.output.support.ExitCode;
import dev.faultline.scenario.file.ScenarioSchema;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** The {@code schema} command: prints the JSON Schema of scenario files. */
@Command(
    name = "schema",
    description = "Prints the JSON Schema of scenarios, for editors.",
    footer = {"", "Example:", "  faultline schema > scenario.schema.json"})
public final class SchemaCommand implements Callable<Integer> {
  private final CliEnvironment environment;

  @Mixin private ClassPathOption classPath;

  public SchemaCommand(CliEnvironment environment) {
    this.environment = environment;
  }

  @Override
  public Integer call() {
    environment.out().print(ScenarioSchema.generate(classPath.protocols()));
    return ExitCode.AS_EXPECTED;
  }
}
