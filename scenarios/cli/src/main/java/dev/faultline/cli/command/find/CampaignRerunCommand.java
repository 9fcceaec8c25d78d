package dev.faultline.cli.command.find;

import dev.faultline.execution.Execution;
import dev.faultline.execution.SecondJvmCheck;
import dev.faultline.output.support.ClassPathOption;
import dev.faultline.output.support.CliEnvironment;
import dev.faultline.output.support.ExitCode;
import dev.faultline.scenario.Protocols;
import dev.faultline.scenario.file.ScenarioLoader;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** The hidden command that reruns scenarios in a second JVM for the determinism canary. */
@Command(
    name = CampaignRerunCommand.NAME,
    hidden = true,
    description = "Reruns seeds for the determinism check of 'fuzz'.")
public final class CampaignRerunCommand implements Callable<Integer> {
  public static final String NAME = "canary";

  private final CliEnvironment environment;

  @Parameters(arity = "1..*", description = "scenario files")
  private List<Path> files = List.of();

  @Mixin private ClassPathOption classPath;

  public CampaignRerunCommand(CliEnvironment environment) {
    this.environment = environment;
  }

  @Override
  public Integer call() {
    Protocols protocols = classPath.protocols();
    ScenarioLoader loader = new ScenarioLoader(protocols);
    for (Path file : files) {
      Execution execution = new Execution(loader.load(file, List.of()), protocols, false);
      environment.out().println(SecondJvmCheck.fingerprint(execution));
    }
    return ExitCode.AS_EXPECTED;
  }
}
