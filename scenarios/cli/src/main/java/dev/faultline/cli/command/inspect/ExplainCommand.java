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
import dev.faultline.cli.support.VerbosityOptions;
import dev.faultline.cli.terminal.ExplanationFormatter;
import dev.faultline.cli.terminal.Ink;
import dev.faultline.cli.terminal.Rows;
import dev.faultline.cli.terminal.SummaryLayout;
import dev.faultline.cli.terminal.Verbosity;
import dev.faultline.execution.Execution;
import dev.faultline.execution.RunRecording;
import dev.faultline.reports.story.Account;
import dev.faultline.reports.story.ExplanationBuilder;
import dev.faultline.values.NodeNames;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** The {@code explain} command: describes what led to a violation. */
@Command(
    name = "explain",
    description = {
      "Explains in a few sentences what led to a violation.",
      "It reruns the scenario. --verbose adds the fields of messages and states; a run's",
      "report.html has them with a diagram."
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

  @Mixin private VerbosityOptions verbosity;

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
    Account account;
    NodeNames names = NodeNames.NONE;
    try {
      Execution execution = new Execution(selected.scenario(), selected.protocols(), false);
      RunRecording recorded =
          new ForegroundRunner(environment).record(execution, hangTimeout.duration());
      account = recorded.account();
      names = recorded.run().names();
    } catch (HangException hung) {
      account =
          HungRunRecorder.record(hung.hang(), selected.protocols())
              .orElseThrow(() -> hung)
              .account();
    }
    environment.print(text(account, names, replay));
    return ExitCode.AS_EXPECTED;
  }

  private String text(Account account, NodeNames names, String replay) {
    Ink ink = environment.ink();
    Verbosity detail = verbosity.in(environment);
    Optional<SummaryLayout> concise =
        detail == Verbosity.VERBOSE
            ? Optional.empty()
            : ExplanationFormatter.concise(account, names, ink);
    if (concise.isPresent()) {
      return concise.get().next("Reproduce", replay).format(detail);
    }
    return detail == Verbosity.QUIET
        ? new Rows(ink).line(0, names.in(ExplanationBuilder.of(account).headline())).toString()
        : ExplanationFormatter.of(account, names, ink)
            + new Rows(ink).gap().whole("replay", replay);
  }
}
