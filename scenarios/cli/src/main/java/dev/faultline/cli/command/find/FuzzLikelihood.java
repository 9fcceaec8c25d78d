package dev.faultline.cli.command.find;

import dev.faultline.campaign.CancellableTasks;
import dev.faultline.campaign.HangException;
import dev.faultline.campaign.fuzz.FuzzFailure;
import dev.faultline.campaign.fuzz.FuzzPlan;
import dev.faultline.campaign.likelihood.LikelihoodAnalysis;
import dev.faultline.campaign.likelihood.LikelihoodAnalysis.Budget;
import dev.faultline.campaign.likelihood.LikelihoodAnalysis.Result;
import dev.faultline.campaign.run.SeedRun;
import dev.faultline.execution.Progress;
import dev.faultline.output.fuzz.CampaignFolder;
import dev.faultline.output.record.RunFolder;
import dev.faultline.output.support.CliEnvironment;
import dev.faultline.reports.page.Likelihood;
import dev.faultline.reports.page.PackedRun;
import dev.faultline.scenario.Scenario;
import dev.faultline.scenario.file.ScenarioWriter;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;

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
  /** With more failures than this, they share their runs, and none is forked as it was found. */
  private static final int FULL_BUDGETS = 3;

  private static final long RUNS = 900;

  /** The events that all failures of a page share. */
  private static final long EVENTS = 900_000;

  /** Follows the name of a failure in the label of its run before shrinking. */
  static final String AS_FOUND = ", as found";

  /**
   * Returns the page of a failure with its analysis, and writes the passing run to its folder. A
   * shrunk scenario leaves little to chance, so if it has no jump, the rest of the budget goes to
   * the run as it was found. That run follows if its curve has more than the two ends.
   *
   * @param failures the number of failures on the page
   * @param pageAsFound records the run as it was found, given the command that runs it
   */
  List<PackedRun> pages(
      PackedRun page,
      String name,
      FuzzFailure failure,
      int failures,
      Function<String, Optional<PackedRun>> pageAsFound)
      throws IOException {
    Optional<Budget> budget = budget(failure.scenario(), failures);
    Optional<Result> result = budget.flatMap(all -> analyse(name, failure.scenario(), all));
    if (result.isEmpty()) {
      return List.of(page);
    }
    Likelihood likelihood = result.get().likelihood();
    Optional<String> runPassing = writePassing(name, result.get());
    Path generated = folder.of(name).resolve(RunFolder.GENERATED);
    if (!Files.exists(generated)) {
      return List.of(page.with(likelihood, runPassing, Optional.empty()));
    }
    // By default the command has hardly more events than a campaign; --runs lifts that limit.
    Optional<String> fork =
        Optional.of(
            environment.commandLine(options.classPath, "likelihood", folder.of(name))
                + " --runs "
                + 2 * budget.orElseThrow().runs());
    SeedRun found = failure.group().smallest();
    Optional<PackedRun> asFound =
        budget
            .filter(all -> failure.minimal().isPresent() && failures <= FULL_BUDGETS)
            .filter(all -> result.get().complete() && likelihood.jumps().isEmpty())
            .flatMap(all -> analyse(name + AS_FOUND, found.scenario(), all.after(result.get())))
            .map(Result::likelihood)
            .filter(other -> other.curve().size() > 2)
            .flatMap(other ->
                pageAsFound
                    .apply(environment.commandLine(options.classPath, "run", generated))
                    .map(recorded -> recorded.with(other, Optional.empty(), fork)));
    if (asFound.isEmpty()) {
      return List.of(page.with(likelihood, runPassing, fork));
    }
    String pointer = "For the curve before shrinking, select the run “" + name + AS_FOUND + "”.";
    return List.of(page.with(likelihood.withRemark(pointer), runPassing, fork), asFound.get());
  }

  /** Writes the passing run, if there is one, and returns the command that runs it. */
  private Optional<String> writePassing(String name, Result result) throws IOException {
    if (result.passing().isEmpty() || !Files.isDirectory(folder.of(name))) {
      return Optional.empty();
    }
    Path file = folder.of(name).resolve(CampaignFolder.PASSING);
    environment
        .files()
        .update(
            file,
            new ScenarioWriter(plan.protocols()).print(result.passing().get(), Optional.empty()));
    return Optional.of(environment.commandLine(options.classPath, "run", file));
  }

  private Optional<Budget> budget(Scenario scenario, int failures) {
    if (options.likelihoodRuns != null) {
      return Optional.of(Budget.ofRuns(options.likelihoodRuns));
    }
    int shares = Math.max(failures, FULL_BUDGETS);
    return options.noLikelihood || options.noFiles || scenario.system().hasExternalProcesses()
        ? Optional.empty()
        : Optional.of(new Budget(RUNS * FULL_BUDGETS / shares, EVENTS / failures));
  }

  private Optional<Result> analyse(String name, Scenario scenario, Budget budget) {
    CancellableTasks tasks =
        new CancellableTasks(
            environment::isCancelled,
            plan.settings().jobs(),
            plan.settings().hangTimeout(),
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
