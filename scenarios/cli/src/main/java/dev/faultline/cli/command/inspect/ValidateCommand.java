package dev.faultline.cli.command.inspect;

import dev.faultline.diagnostic.Diagnostic;
import dev.faultline.diagnostic.Diagnostics;
import dev.faultline.execution.ScenarioDiagnostics;
import dev.faultline.output.support.ClassPathOption;
import dev.faultline.output.support.CliEnvironment;
import dev.faultline.output.support.ExitCode;
import dev.faultline.scenario.Protocols;
import dev.faultline.scenario.Scenario;
import dev.faultline.scenario.ScenarioException;
import dev.faultline.scenario.file.ScenarioLoader;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** The {@code validate} command: checks scenarios without running them. */
@Command(
    name = "validate",
    description = "Checks scenarios without running them.",
    exitCodeList = {
      "0:all are valid",
      "1:a diagnostic is an error",
      ExitCode.BAD_INPUT_HELP,
      ExitCode.INTERNAL_ERROR_HELP
    },
    footer = {"", "Example:", "  faultline validate my-scenarios/*.yaml"})
public final class ValidateCommand implements Callable<Integer> {
  private final CliEnvironment environment;

  @Parameters(
      arity = "1..*",
      paramLabel = "SCENARIO",
      description = "scenario files, recorded runs, or names of library scenarios")
  private List<String> scenarios = List.of();

  @Mixin private ClassPathOption classPath;

  public ValidateCommand(CliEnvironment environment) {
    this.environment = environment;
  }

  @Override
  public Integer call() {
    Protocols protocols = classPath.protocols();
    return ExitCode.mostSevere(scenarios.stream().map(each -> validate(each, protocols)).toList());
  }

  private int validate(String argument, Protocols protocols) {
    try {
      Path file = environment.findScenario(argument);
      List<Diagnostic> ofInput = new ArrayList<>();
      Scenario scenario =
          new ScenarioLoader(protocols).reportingTo(ofInput::add).load(file, List.of());
      Diagnostics diagnostics = ScenarioDiagnostics.of(scenario, protocols, ofInput);
      diagnostics.lines().forEach(line -> environment.complain(argument + ": " + line));
      if (diagnostics.hasErrors()) {
        return ExitCode.NOT_AS_EXPECTED;
      }
      environment.out().println("ok  " + argument + "  (" + scenario.name() + ")");
      return ExitCode.AS_EXPECTED;
    } catch (ScenarioException e) {
      environment.complain(e.getMessage());
      return ExitCode.BAD_INPUT;
    }
  }
}
