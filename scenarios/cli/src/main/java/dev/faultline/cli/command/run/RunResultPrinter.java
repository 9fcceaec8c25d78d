package dev.faultline.cli.command.run;

import dev.faultline.execution.CompletedRun;
import dev.faultline.output.support.CliEnvironment;
import dev.faultline.output.terminal.ConciseRunSummary;
import dev.faultline.output.terminal.FlawDescription;
import dev.faultline.output.terminal.NextSteps;
import dev.faultline.output.terminal.Rows;
import dev.faultline.output.terminal.RunSummaryFormatter;
import dev.faultline.output.terminal.SummaryLayout;
import dev.faultline.output.terminal.Verbosity;
import dev.faultline.reports.story.ExplanationInput;
import dev.faultline.scenario.Protocols;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Prints the result of one run in its parts, each as soon as it is known. */
final class RunResultPrinter {
  private final CliEnvironment environment;
  private final Verbosity verbosity;
  private final Protocols protocols;
  private final boolean isAsWritten;
  private boolean hasPrintedVerdict;
  private @Nullable ConciseRunSummary concise;

  /**
   * Creates a printer.
   *
   * @param isAsWritten whether the scenario is unchanged, so that its {@code about} describes it
   */
  RunResultPrinter(
      CliEnvironment environment, Verbosity verbosity, Protocols protocols, boolean isAsWritten) {
    this.protocols = protocols;
    this.environment = environment;
    this.verbosity = verbosity;
    this.isAsWritten = isAsWritten;
  }

  private ConciseRunSummary concise(CompletedRun run) {
    if (concise == null) {
      concise = summary(run);
    }
    return concise;
  }

  private ConciseRunSummary summary(CompletedRun run) {
    ConciseRunSummary summary = new ConciseRunSummary(run, environment.ink());
    String about = run.scenario().about();
    boolean isDescribed = isAsWritten && run.asExpected() && !about.isBlank();
    summary.layout().context(isDescribed ? about : FlawDescription.of(run.scenario(), protocols));
    return summary;
  }

  /** Prints the first lines, unless it has done so already. */
  void verdict(CompletedRun run) {
    if (!hasPrintedVerdict) {
      hasPrintedVerdict = true;
      environment.print(
          switch (verbosity) {
            case QUIET -> concise(run).layout().format(verbosity);
            case NORMAL -> concise(run).layout().answer();
            case VERBOSE -> RunSummaryFormatter.verdict(run, environment.ink());
          });
    }
  }

  /**
   * Prints the verdict and its evidence.
   *
   * @param account records the run, if the evidence needs that
   */
  void evidence(CompletedRun run, Supplier<Optional<ExplanationInput>> account) {
    verdict(run);
    if (verbosity == Verbosity.VERBOSE) {
      environment.print(RunSummaryFormatter.details(run, environment.ink()));
    } else if (verbosity == Verbosity.NORMAL) {
      // The run of an early verdict lacks the diagnostics that were found since.
      ConciseRunSummary summary = summary(run);
      concise = summary;
      environment.print(protocols.secrets().redacted(summary.withEvidence(account).evidence()));
    }
  }

  /**
   * Prints the end.
   *
   * @param findings what the command found besides the run's result
   */
  void finish(CompletedRun run, Rows findings, NextSteps next) {
    if (verbosity == Verbosity.VERBOSE) {
      environment.print(findings.toString() + next.verbose());
    } else if (verbosity == Verbosity.NORMAL) {
      SummaryLayout layout = next.addTo(concise(run).layout());
      environment.print((findings.isEmpty() ? "" : "\n" + findings) + layout.tail());
    }
  }
}
