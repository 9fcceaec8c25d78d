package dev.faultline.cli.command.inspect;

import dev.faultline.campaign.HangException;
import dev.faultline.campaign.HungRunRecorder;
import dev.faultline.cli.support.CliEnvironment;
import dev.faultline.cli.support.ExitCode;
import dev.faultline.cli.support.ForegroundRunner;
import dev.faultline.cli.support.HangTimeoutOption;
import dev.faultline.cli.support.ScenarioOptions;
import dev.faultline.cli.support.SelectedScenario;
import dev.faultline.cli.support.ShellCommand;
import dev.faultline.cli.terminal.ExplanationFormatter;
import dev.faultline.cli.terminal.Rows;
import dev.faultline.execution.Execution;
import dev.faultline.execution.RunRecording;
import dev.faultline.reports.story.Account;
import dev.faultline.values.NodeNames;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** The {@code explain} command: describes what led to a violation. */
@Command(
    name = "explain",
    description = {
      "Explains in a few sentences what led to a violation.",
      "It reruns the scenario. A run's report.html has the same explanation with a diagram."
    },
    exitCodeList = {
      "0:the run was explained, whatever its verdict",
      "1:code hung or exited, and the run could not be explained",
      ExitCode.BAD_INPUT_HELP,
      ExitCode.INTERNAL_ERROR_HELP
    },
    footer = {
      "",
      "Examples:",
      "  faultline explain raft/flaw-r01-commit-by-counting",
      "  faultline explain faultline-out/my-scenario/latest"
    })
public final class ExplainCommand implements Callable<Integer> {
  private final CliEnvironment environment;

  @Mixin private ScenarioOptions options;

  @Mixin private HangTimeoutOption hangTimeout;

  public ExplainCommand(CliEnvironment environment) {
    this.environment = environment;
  }

  @Override
  public Integer call() {
    SelectedScenario selected = new SelectedScenario(environment, options, hangTimeout.duration());
    environment.report(selected.diagnosticsForInspection());

    String replay =
        ShellCommand.run(environment.command(), options, selected.scenario().seed(), false);
    String explanation;
    try {
      Execution execution = new Execution(selected.scenario(), selected.protocols(), false);
      RunRecording recorded =
          new ForegroundRunner(environment).record(execution, hangTimeout.duration());
      explanation =
          ExplanationFormatter.of(recorded.account(), recorded.run().names(), environment.ink());
    } catch (HangException hung) {
      Account upTo =
          HungRunRecorder.record(hung.hang(), selected.protocols())
              .orElseThrow(() -> hung)
              .account();
      explanation = ExplanationFormatter.of(upTo, NodeNames.NONE, environment.ink());
    }
    environment.print(explanation + new Rows(environment.ink()).gap().whole("replay", replay));
    return ExitCode.AS_EXPECTED;
  }
}
