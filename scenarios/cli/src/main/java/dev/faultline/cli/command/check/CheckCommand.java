package dev.faultline.cli.command.check;

import dev.faultline.check.Verdict;
import dev.faultline.histories.HistoryInputException;
import dev.faultline.histories.HistoryReader;
import dev.faultline.histories.syntax.HistoryInputLimits;
import dev.faultline.output.check.CompletedHistoryCheck;
import dev.faultline.output.check.HistoryCheckJson;
import dev.faultline.output.check.HistoryCheckListFormatter;
import dev.faultline.output.check.HistoryCheckOutcome;
import dev.faultline.output.check.HistorySource;
import dev.faultline.output.check.HistorySourceResolver;
import dev.faultline.output.support.CliEnvironment;
import dev.faultline.output.support.ExitCode;
import dev.faultline.output.support.ResultPrinter;
import dev.faultline.output.support.ShellCommand;
import dev.faultline.output.support.VerbosityOptions;
import dev.faultline.output.terminal.DelayedProgressBar;
import dev.faultline.output.terminal.HistoryCheckSummary;
import dev.faultline.output.terminal.Verbosity;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** The {@code check} command: checks history files against consistency models. */
@Command(
    name = "check",
    description = "Checks recorded histories for consistency and isolation anomalies.",
    exitCodeList = {
      "0:every model passed",
      "1:a model is violated",
      "2:undecided: a search reached its limit, there was nothing to check, or --strict refused"
          + " a pass with a warning",
      "64:bad usage, or a history that is malformed or too large",
      "70:internal error, or results that could not be written"
    },
    footer = {
      "",
      "Consistency models (not every data type has all):",
      "  linearizable, sequential, causal, read-your-writes, monotonic-reads, monotonic-writes,",
      "  writes-follow-reads, eventual",
      "Isolation levels, for list-append and rw-register:",
      "  strict-serializable, serializable, snapshot-isolation, repeatable-read, consistent-view,",
      "  update-atomic, read-atomic, monotonic-atomic-view, cursor-stability, read-committed,",
      "  read-uncommitted, strong-snapshot-isolation, strong-read-committed, strong-read-uncommitted,",
      "  strong-session-serializable, strong-session-snapshot-isolation,",
      "  strong-session-read-committed, strong-session-read-uncommitted",
      "",
      "Examples:",
      "  faultline check history.edn --model cas-register",
      "  faultline check history.edn --model list-append --consistency serializable",
      "  faultline check history.edn --model kv --consistency all",
      "  faultline check store --model bank --total-amount 100 --junit-xml check.xml",
      "  faultline check faultline-out/raft-calm/latest/history.jsonl --model kv"
    })
public final class CheckCommand implements Callable<Integer> {
  private final CliEnvironment environment;

  @Parameters(
      paramLabel = "HISTORY",
      arity = "1..*",
      description =
          "a history from a run, Jepsen or Porcupine, which may be compressed with gzip; or a"
              + " folder of Jepsen's, such as store/latest, store/NAME or store")
  private List<Path> arguments;

  @Mixin private HistoryOptions options;

  @Option(names = "--json", description = "prints the result as one JSON object")
  private boolean json;

  @Mixin private HistoryCheckOutputFiles files;

  @Mixin private VerbosityOptions verbosity;

  @Spec private CommandSpec spec;

  public CheckCommand(CliEnvironment environment) {
    this.environment = environment;
  }

  @Override
  public Integer call() throws IOException {
    List<HistorySource> sources = HistorySourceResolver.of(arguments);
    files.validate(sources, environment.files(), spec.commandLine());
    files.removeEarlierResults(sources, environment.files());
    HistoryReader reader = options.reader();
    boolean foundNone = sources.size() == 1 && sources.getFirst().problem().isPresent();
    return HistorySourceResolver.nameOneHistory(arguments) || foundNone
        ? checkOne(sources.getFirst(), reader)
        : checkAll(sources, reader);
  }

  private int checkOne(HistorySource source, HistoryReader reader) throws IOException {
    HistoryCheckOutcome outcome =
        check(source, reader, spec.root().commandLine().getParseResult().expandedArgs());
    if (outcome instanceof CompletedHistoryCheck check) {
      ResultPrinter printer = new ResultPrinter(environment, verbosity.in(environment));
      if (json) {
        environment.print(HistoryCheckJson.of(check, environment.version()));
        check.warnings().forEach(environment::warn);
      } else {
        printer.summary(
            () ->
                HistoryCheckSummary.concise(
                    check.conciseView(), check.allModels(), environment.ink()),
            () ->
                check.allModels()
                    ? HistoryCheckSummary.ofAllModels(check.view(), environment.ink())
                    : HistoryCheckSummary.of(check.view(), environment.ink()));
      }
      files.writeJUnitXml(List.of(check), environment.files());
      files.write(check, environment);
      files.present(source, false, printer.next(), environment);
      finish(printer);
    }
    return exitCode(outcome);
  }

  private int checkAll(List<HistorySource> sources, HistoryReader reader) throws IOException {
    HistoryCheckListFormatter list = new HistoryCheckListFormatter(sources, environment.ink());
    Verbosity detail = verbosity.in(environment);
    List<HistoryCheckOutcome> outcomes = new ArrayList<>();
    try (DelayedProgressBar bar = environment.startTask("checking")) {
      for (HistorySource source : sources) {
        HistoryCheckOutcome outcome = check(source, reader, argumentsForOnly(source));
        outcomes.add(outcome);
        if (!json && detail == Verbosity.VERBOSE) {
          environment.print(list.line(outcome));
        } else {
          bar.at((double) outcomes.size() / sources.size());
        }
        if (outcome instanceof CompletedHistoryCheck check) {
          files.write(check, environment);
        }
      }
    }
    List<CompletedHistoryCheck> checks = HistoryCheckOutcome.completed(outcomes);
    if (json) {
      environment.print(HistoryCheckJson.ofAll(outcomes, environment.version()));
      for (CompletedHistoryCheck check : checks) {
        check.warnings().forEach(warning -> environment.warn(check.file() + ": " + warning));
      }
    }
    Verdict verdict =
        HistoryCheckOutcome.worst(checks.stream().map(CompletedHistoryCheck::verdict).toList());
    Optional<CompletedHistoryCheck> worst =
        checks.stream().filter(check -> check.verdict() == verdict).findFirst();
    ResultPrinter printer = new ResultPrinter(environment, detail);
    if (!json) {
      printer.summary(() -> list.concise(outcomes, worst), () -> list.total(outcomes, worst));
    }
    files.writeJUnitXml(outcomes, environment.files());
    worst.ifPresent(check -> files.present(check.source(), true, printer.next(), environment));
    finish(printer);
    return ExitCode.mostSevere(outcomes.stream().map(CheckCommand::exitCode).toList());
  }

  private static int exitCode(HistoryCheckOutcome outcome) {
    if (outcome instanceof HistoryCheckOutcome.Unreadable) {
      return ExitCode.BAD_INPUT;
    }
    return switch (outcome.verdict()) {
      case PASS -> ExitCode.AS_EXPECTED;
      case VIOLATION -> ExitCode.NOT_AS_EXPECTED;
      case UNDECIDED -> ExitCode.UNDECIDED;
    };
  }

  /** Checks a history, or prints the line that says why it cannot be read. */
  private HistoryCheckOutcome check(
      HistorySource source, HistoryReader reader, List<String> again) {
    try {
      return source.problem().isPresent()
          ? unreadable(source, source.path() + ": " + source.problem().get())
          : CompletedHistoryCheck.of(
              source,
              reader,
              options.model(),
              options.assumptions(),
              options::consistency,
              options.allModels(),
              ShellCommand.of(environment.command(), again));
    } catch (HistoryInputException e) {
      return unreadable(source, String.valueOf(e.getMessage()));
    } catch (OutOfMemoryError e) {
      return unreadable(source, source.path() + ": " + HistoryInputLimits.heapTooSmall());
    }
  }

  private HistoryCheckOutcome unreadable(HistorySource source, String message) {
    environment.complain(message);
    return new HistoryCheckOutcome.Unreadable(source, message);
  }

  /** Returns the arguments that check one of several histories, and replace no results. */
  private List<String> argumentsForOnly(HistorySource source) {
    List<String> words = new ArrayList<>(List.of(spec.name(), source.path().toString()));
    words.addAll(options.arguments());
    words.add("--no-files");
    return words;
  }

  private void finish(ResultPrinter printer) {
    if (!json) {
      printer.finish();
    }
  }
}
