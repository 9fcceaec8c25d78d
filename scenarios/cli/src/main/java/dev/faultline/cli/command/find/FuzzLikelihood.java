package dev.faultline.cli.command.find;

import dev.faultline.campaign.CancellableTasks;
import dev.faultline.campaign.HangException;
import dev.faultline.campaign.fuzz.FuzzPlan;
import dev.faultline.campaign.likelihood.LikelihoodAnalysis;
import dev.faultline.campaign.likelihood.LikelihoodAnalysis.Budget;
import dev.faultline.cli.fuzz.CampaignFolder;
import dev.faultline.cli.record.AtomicFileWriter;
import dev.faultline.cli.support.CliEnvironment;
import dev.faultline.execution.Progress;
import dev.faultline.reports.page.PackedRun;
import dev.faultline.scenario.Scenario;
import dev.faultline.scenario.ScenarioWriter;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Adds the likelihood of failure and the nearest passing run to the failures on a campaign's page.
 *
 * @param notes receives the reason why a failure was not analysed
 */
record FuzzLikelihood(
    CliEnvironment environment,
    FuzzOptions options,
    FuzzPlan plan,
    CampaignFolder folder,
    Consumer<String> notes) {
  /** The default budget of a page with at most this many failures; more of them share it. */
  private static final int FULL_BUDGETS = 3;

  private static final long RUNS = 900;
  private static final long EVENTS = 300_000;

  /**
   * Returns the page of a failure with its analysis, and writes the passing run to its folder.
   *
   * @param failures the number of failures on the page
   */
  PackedRun addTo(PackedRun page, String name, Scenario scenario, int failures) throws IOException {
    Optional<LikelihoodAnalysis.Result> result =
        budget(scenario, failures).flatMap(budget -> analyse(name, scenario, budget));
    if (result.isEmpty()) {
      return page;
    }
    Path file = folder.of(name).resolve(CampaignFolder.PASSING);
    Optional<Scenario> passing =
        result.get().passing().filter(found -> Files.isDirectory(folder.of(name)));
    if (passing.isPresent()) {
      AtomicFileWriter.write(
          file, new ScenarioWriter(plan.protocols()).print(passing.get(), Optional.empty()));
    }
    return page.with(
        result.get().likelihood(),
        passing.map(found -> environment.commandLine(options.classPath, "run", file)),
        Optional.of(folder.of(name))
            .filter(own -> Files.exists(own.resolve(CampaignFolder.GENERATED)))
            .map(own -> environment.commandLine(options.classPath, "likelihood", own)));
  }

  private Optional<Budget> budget(Scenario scenario, int failures) {
    if (options.likelihoodRuns != null) {
      return Optional.of(Budget.ofRuns(options.likelihoodRuns));
    }
    int shares = Math.max(failures, FULL_BUDGETS);
    return options.noLikelihood || scenario.system().hasExternalProcesses()
        ? Optional.empty()
        : Optional.of(new Budget(RUNS * FULL_BUDGETS / shares, EVENTS * FULL_BUDGETS / shares));
  }

  private Optional<LikelihoodAnalysis.Result> analyse(
      String name, Scenario scenario, Budget budget) {
    CancellableTasks tasks =
        new CancellableTasks(
            environment::isCancelled,
            plan.settings().jobs(),
            plan.settings().patience(),
            CancellableTasks.SHORT_GRACE);
    try {
      return new LikelihoodAnalysis(plan.protocols(), tasks, budget)
          .of(scenario, Optional.empty(), Progress.NONE);
    } catch (HangException hung) {
      notes.accept("no likelihood for " + name + ": a fork hung");
    } catch (LikelihoodAnalysis.DivergedException diverged) {
      notes.accept("no likelihood for " + name + ": " + diverged.getMessage());
    }
    return Optional.empty();
  }
}
