package dev.faultline.cli.command.inspect;

import dev.faultline.output.support.CliEnvironment;
import dev.faultline.output.support.ExitCode;
import dev.faultline.output.support.ScenarioOptions;
import dev.faultline.output.support.SelectedScenario;
import dev.faultline.scenario.CheckSelection;
import dev.faultline.scenario.file.ScenarioWriter;
import dev.faultline.scenario.tree.SecretKeyDetector;
import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The {@code show} command: prints a scenario. */
@Command(
    name = "show",
    description = "Prints a scenario, as it is written or with every default filled in.",
    footer = {
      "",
      "Examples:",
      "  faultline show raft/minority-partition",
      "  faultline show raft/minority-partition --effective --set network.loss=2%%",
      "  faultline show raft/minority-partition --swarm --seed 7"
    })
public final class ShowCommand implements Callable<Integer> {
  private final CliEnvironment environment;

  @Mixin private ScenarioOptions options;

  @Option(
      names = "--effective",
      description = "fills in every default and override; implied by --seed, --set and --swarm")
  private boolean effective;

  public ShowCommand(CliEnvironment environment) {
    this.environment = environment;
  }

  @Override
  public Integer call() throws IOException {
    boolean changed =
        options.seed().isPresent() || options.swarm() || !options.overrides().isEmpty();
    SelectedScenario selected = new SelectedScenario(environment, options);
    environment.report(selected.inputDiagnostics());
    environment.print(effective || changed ? withDefaults(selected) : withoutSecrets(selected));
    return ExitCode.AS_EXPECTED;
  }

  private static String withDefaults(SelectedScenario selected) {
    return new ScenarioWriter(selected.protocols())
        .print(CheckSelection.withAllListed(selected.scenario()), Optional.empty());
  }

  /** A key that the run uses, such as a service named secrets, would be printed either way. */
  private String withoutSecrets(SelectedScenario selected) throws IOException {
    String written = Files.readString(selected.file());
    List<String> secrets = SecretKeyDetector.keysIn(written);
    if (secrets.isEmpty()
        || SecretKeyDetector.keysIn(withDefaults(selected)).containsAll(secrets)) {
      return written;
    }
    environment.remark(
        "note: the file seems to have a password, so the effective scenario is shown instead (--effective)");
    return withDefaults(selected);
  }
}
