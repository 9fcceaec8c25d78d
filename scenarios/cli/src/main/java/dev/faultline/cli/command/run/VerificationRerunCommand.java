package dev.faultline.cli.command.run;

import dev.faultline.execution.CompletedRun;
import dev.faultline.execution.Execution;
import dev.faultline.execution.Progress;
import dev.faultline.execution.RunRequest;
import dev.faultline.execution.Verification;
import dev.faultline.output.support.CliEnvironment;
import dev.faultline.output.support.ExitCode;
import dev.faultline.output.support.ScenarioOptions;
import dev.faultline.output.support.SelectedScenario;
import java.io.PrintWriter;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The hidden command that reruns a scenario in the second JVM of {@code run --verify}. */
@Command(
    name = VerificationRerunCommand.NAME,
    hidden = true,
    description = "Reruns a scenario for 'run --verify'.")
public final class VerificationRerunCommand implements Callable<Integer> {
  public static final String NAME = "twin";

  private final CliEnvironment environment;

  @Mixin private ScenarioOptions options;

  @Option(names = "--keep-going", description = "continues after a violation")
  private boolean keepGoing;

  @Option(names = Verification.STEPS, description = "prints every step")
  private boolean steps;

  public VerificationRerunCommand(CliEnvironment environment) {
    this.environment = environment;
  }

  @Override
  public Integer call() {
    Execution execution = new SelectedScenario(environment, options).execution(keepGoing);
    PrintWriter out = environment.out();
    if (steps) {
      execution.run(RunRequest.witnessedBy(Verification.teller(out::println)), Progress.NONE);
    } else {
      CompletedRun run = execution.run(RunRequest.withContents(), Progress.NONE);
      out.print(Verification.report(run, RunDeterminismVerifier.comparable(run)));
    }
    return ExitCode.AS_EXPECTED;
  }
}
