package dev.faultline.cli.command.run;

import dev.faultline.campaign.publish.GitHubActionsFormatter;
import dev.faultline.campaign.publish.JUnitXml;
import dev.faultline.output.record.JsonHelpers;
import dev.faultline.output.support.CliEnvironment;
import dev.faultline.output.support.ExitCode;
import dev.faultline.output.support.GitHubActionsPublisher;
import dev.faultline.output.terminal.Rows;
import dev.faultline.output.terminal.TerminalStyle;
import dev.faultline.output.terminal.Verbosity;
import dev.faultline.values.NumberFormats;
import java.io.IOException;
import java.util.List;
import tools.jackson.core.JsonGenerator;

/** Prints a line for each scenario of a batch, then the failures in full, and the conclusion. */
final class BatchReporter {
  /** One long path must not push all verdicts to the right. */
  private static final int MAX_COLUMN_WIDTH = 48;

  private static final int MAX_SKIPPED_SHOWN = 5;

  private final CliEnvironment environment;
  private final Verbosity verbosity;
  private final boolean json;
  private final int columnWidth;

  BatchReporter(
      CliEnvironment environment, Verbosity verbosity, boolean json, List<String> arguments) {
    this.environment = environment;
    this.verbosity = verbosity;
    this.json = json;
    this.columnWidth =
        Math.min(MAX_COLUMN_WIDTH, arguments.stream().mapToInt(String::length).max().orElse(0));
  }

  /** Prints the line of a scenario. */
  void line(BatchResult result) {
    if (json) {
      return;
    }
    String warnings =
        result.asExpected() && result.warnings() > 0
            ? "; " + NumberFormats.count(result.warnings(), "warning")
            : "";
    String mark =
        coloured(result.code(), result.asExpected() ? "✓" : isUndecided(result) ? "?" : "✗");
    String argument = Rows.pad(result.argument(), columnWidth + 1);
    print(mark + " " + argument + " " + result.headline() + warnings + "\n");
  }

  /** Prints what follows the lines. */
  void finish(List<BatchResult> results, List<String> skipped, int code) throws IOException {
    results.forEach(this::details);
    String conclusion = conclusion(results);
    if (json) {
      environment.print(json(results, skipped, code));
    } else {
      if (verbosity != Verbosity.QUIET) {
        print("\n" + skipped(skipped));
      }
      print(coloured(code, word(code)) + "  " + conclusion + "\n");
    }
    List<JUnitXml.Suite> suites = results.stream().map(BatchResult::suite).toList();
    GitHubActionsPublisher.publish(
        environment,
        () -> GitHubActionsFormatter.annotationsOfRuns(suites),
        () -> GitHubActionsFormatter.summaryOfRuns(suites, conclusion));
  }

  private void details(BatchResult result) {
    boolean isInFull =
        !json
            && verbosity != Verbosity.QUIET
            && (verbosity == Verbosity.VERBOSE || !result.asExpected());
    if (isInFull && !(result.out() + result.err()).isEmpty()) {
      print("\n" + environment.ink().strong("--- " + result.argument()) + "\n");
      environment.print(result.out());
    }
    if (!result.err().isEmpty()) {
      environment.complain(result.err().stripTrailing());
    }
  }

  private String skipped(List<String> paths) {
    int shown = verbosity == Verbosity.VERBOSE ? paths.size() : MAX_SKIPPED_SHOWN;
    return paths.isEmpty()
        ? ""
        : "Skipped as results or other YAML files: "
            + String.join(", ", paths.stream().limit(shown).toList())
            + (paths.size() > shown ? " and " + (paths.size() - shown) + " more" : "")
            + "\n";
  }

  private static String conclusion(List<BatchResult> results) {
    long failed = results.stream().filter(result -> !result.asExpected()).count();
    long undecided = results.stream().filter(BatchReporter::isUndecided).count();
    String all = NumberFormats.count(results.size(), "scenario");
    if (failed == 0) {
      return all + " ended as expected";
    }
    return NumberFormats.count(failed)
        + " of "
        + all
        + " did not end as expected"
        + (undecided == 0 || undecided == failed ? "" : ", " + undecided + " of them undecided");
  }

  private static boolean isUndecided(BatchResult result) {
    return result.code() == ExitCode.UNDECIDED;
  }

  private static String word(int code) {
    return switch (code) {
      case ExitCode.AS_EXPECTED -> "PASS";
      case ExitCode.UNDECIDED -> "UNDECIDED";
      default -> "FAIL";
    };
  }

  private String coloured(int code, String text) {
    TerminalStyle ink = environment.ink();
    return switch (code) {
      case ExitCode.AS_EXPECTED -> ink.good(text);
      case ExitCode.UNDECIDED -> ink.doubtful(text);
      default -> ink.bad(text);
    };
  }

  private void print(String text) {
    environment.print(environment.ink().legible(text));
  }

  private static String json(List<BatchResult> results, List<String> skipped, int code) {
    return JsonHelpers.document(document -> {
      document.writeNumberProperty("exitCode", code);
      JsonHelpers.objects(document, "scenarios", results, result -> write(result, document));
      JsonHelpers.strings(document, "skipped", skipped);
    });
  }

  private static void write(BatchResult result, JsonGenerator document) {
    document.writeStringProperty("file", result.argument());
    document.writeNumberProperty("exitCode", result.code());
    document.writeStringProperty("message", result.headline());
    if (!result.out().isEmpty()) {
      document.writeName("result");
      document.writeRawValue(result.out().strip().replace("\n", "\n    "));
    }
  }
}
