package dev.faultline.cli.command.inspect;

import dev.faultline.campaign.HangException;
import dev.faultline.campaign.HungRunRecorder;
import dev.faultline.execution.Execution;
import dev.faultline.execution.RunRecording;
import dev.faultline.output.support.CliEnvironment;
import dev.faultline.output.support.ExitCode;
import dev.faultline.output.support.ForegroundRunner;
import dev.faultline.output.support.HangTimeoutOption;
import dev.faultline.output.support.ScenarioOptions;
import dev.faultline.output.support.SelectedScenario;
import dev.faultline.output.support.ShellCommand;
import dev.faultline.output.support.VerbosityOptions;
import dev.faultline.output.terminal.DelayedProgressBar;
import dev.faultline.output.terminal.ExplanationFormatter;
import dev.faultline.output.terminal.MomentFormatter;
import dev.faultline.output.terminal.Rows;
import dev.faultline.output.terminal.SummaryLayout;
import dev.faultline.output.terminal.TerminalStyle;
import dev.faultline.output.terminal.Verbosity;
import dev.faultline.recording.RecordingWindow;
import dev.faultline.reports.story.DrawnState;
import dev.faultline.reports.story.ExplanationBuilder;
import dev.faultline.reports.story.ExplanationInput;
import dev.faultline.values.NodeNames;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Spec;

/** The {@code explain} command: describes what led to a violation, or a part of any run. */
@Command(
    name = "explain",
    description = {
      "Explains in a few sentences what led to a violation, or what a run did.",
      "Without a violation it lists the run's key moments, and tells the main one in steps.",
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
      "  faultline explain two-phase-commit/coordinator-dies",
      "  faultline explain raft/minority-partition --fault 2",
      "  faultline explain faultline-out/my-scenario/latest"
    })
public final class ExplainCommand implements Callable<Integer> {
  private final CliEnvironment environment;

  @Mixin private ScenarioOptions options;

  @Spec private CommandSpec spec;
  @Mixin private MomentOptions moment;
  @Mixin private VerbosityOptions verbosity;

  @Mixin private HangTimeoutOption hangTimeout;

  public ExplainCommand(CliEnvironment environment) {
    this.environment = environment;
  }

  @Override
  public Integer call() {
    boolean isOfMoment = moment.selectsOne(spec.commandLine());
    SelectedScenario selected =
        new SelectedScenario(environment, options, hangTimeout.duration()).reproducing(environment);
    environment.report(selected.diagnosticsForInspection());

    String replay =
        ShellCommand.run(environment.command(), options, selected.scenario().seed(), false);
    ExplanationInput account;
    NodeNames names = NodeNames.NONE;
    String context = selected.scenario().about();
    try {
      Execution execution = new Execution(selected.scenario(), selected.protocols(), false);
      RunRecording recorded =
          new ForegroundRunner(environment).record(execution, hangTimeout.duration());
      account = recorded.account();
      if (isOfMoment && account.recording().forgotten() > 0) {
        account = record(selected, moment.window(account, spec.commandLine()));
      }
      names = recorded.run().names();
      context = recorded.run().caveat().map(words -> "But " + words + ". ").orElse("") + context;
    } catch (HangException hung) {
      account =
          HungRunRecorder.record(hung.hang(), selected.protocols())
              .orElseThrow(() -> hung)
              .account();
    }
    environment.print(
        isOfMoment
            ? MomentFormatter.of(
                moment.find(account, stateOf(account), spec.commandLine()).named(names),
                verbosity.in(environment),
                environment.ink())
            : text(account, names, context, replay));
    return ExitCode.AS_EXPECTED;
  }

  private DrawnState stateOf(ExplanationInput account) {
    DrawnState state = DrawnState.of(account);
    state.failure().ifPresent(words -> environment.complain("faultline: " + words));
    return state;
  }

  /** Runs the scenario again, which is now known not to hang. */
  private ExplanationInput record(SelectedScenario selected, RecordingWindow window) {
    try (DelayedProgressBar bar = environment.startTask("recording")) {
      return new Execution(selected.scenario(), selected.protocols(), false)
          .record(window, bar)
          .account();
    }
  }

  private String text(ExplanationInput account, NodeNames names, String about, String replay) {
    TerminalStyle ink = environment.ink();
    Verbosity detail = verbosity.in(environment);
    Optional<SummaryLayout> concise =
        detail == Verbosity.VERBOSE
            ? Optional.empty()
            : ExplanationFormatter.concise(account, names, ink);
    if (concise.isPresent()) {
      return concise.get().next("Reproduce", replay).format(detail);
    }
    if (detail != Verbosity.QUIET && MomentFormatter.appliesTo(account)) {
      return MomentFormatter.ofRun(account, stateOf(account), names, about, replay, detail, ink);
    }
    return detail == Verbosity.QUIET
        ? new Rows(ink).line(0, names.in(ExplanationBuilder.of(account).headline())).toString()
        : ExplanationFormatter.of(account, names, ink)
            + new Rows(ink).gap().whole("replay", replay);
  }
}
