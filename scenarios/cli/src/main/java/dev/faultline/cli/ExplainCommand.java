package dev.faultline.cli;

import dev.faultline.cli.record.PageRuns;
import dev.faultline.cli.terminal.LateBar;
import dev.faultline.cli.terminal.Rows;
import dev.faultline.cli.terminal.StoryText;
import dev.faultline.execution.CompletedRun;
import dev.faultline.execution.Execution;
import dev.faultline.recording.Recording;
import dev.faultline.reports.page.PageRun;
import dev.faultline.reports.story.Account;
import dev.faultline.reports.story.Storyteller;
import dev.faultline.simulation.RunResult;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** Tells what led to a violation. */
@Command(
    name = "explain",
    description = {
      "Tells in a few sentences what led to a violation.",
      "Runs the scenario again; the page report.html of a run has the same story with a picture."
    },
    footer = {
      "",
      "Examples:",
      "  faultline explain raft/flaw-r01-commit-by-counting",
      "  faultline explain faultline-out/my-scenario/latest"
    })
final class ExplainCommand implements Callable<Integer> {
  private final Surroundings surroundings;

  @Mixin private ScenarioOptions options;

  @Mixin private PatienceOption patience;

  ExplainCommand(Surroundings surroundings) {
    this.surroundings = surroundings;
  }

  @Override
  public Integer call() {
    ScenarioSource source = new ScenarioSource(surroundings, options);
    Recording recording = new Recording();
    String replay =
        CommandText.run(surroundings.command(), options, source.scenario().seed(), false);
    String told;
    try (LateBar bar = surroundings.bar("running")) {
      Execution execution = new Execution(source.scenario(), source.protocols(), false);
      CompletedRun run =
          Watched.call(
              patience.duration(), vigil -> execution.watchedBy(vigil).recordTo(recording, bar));
      told = told(source, run, recording);
    } catch (NeverReturned stuck) {
      PageRun upTo =
          HangPage.of(stuck.hang(), source.protocols(), surroundings.version().toString(), replay)
              .orElseThrow(() -> stuck);
      told = StoryText.of(upTo.story(), upTo.account().result(), surroundings.ink());
    }
    surroundings.out().print(told);
    surroundings.out().print(new Rows(surroundings.ink()).gap().whole("replay", replay));
    surroundings.out().flush();
    return ExitCode.AS_EXPECTED;
  }

  private String told(ScenarioSource source, CompletedRun run, Recording recording) {
    RunResult result = run.result();
    Account account = PageRuns.account(source.scenario(), source.protocols(), result, recording);
    return StoryText.of(Storyteller.of(account), result, run.names(), surroundings.ink());
  }
}
