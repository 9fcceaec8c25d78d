package dev.faultline.cli.command.run;

import dev.faultline.campaign.publish.JUnitXml;
import dev.faultline.check.Verdict;
import dev.faultline.execution.CompletedRun;
import dev.faultline.output.support.ExitCode;
import dev.faultline.output.terminal.ConciseRunSummary;
import dev.faultline.output.terminal.SummaryLayout;
import dev.faultline.output.terminal.TerminalStyle;
import dev.faultline.output.terminal.Verbosity;
import dev.faultline.reports.story.ExplanationInput;
import dev.faultline.scenario.Scenario;
import dev.faultline.scenario.SecretVariables;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/** Collects a JUnit test case for each seed that {@code run} executes. */
final class RunTestCases {
  private static final TerminalStyle PLAIN = new TerminalStyle(false, true);

  private final List<JUnitXml.Case> cases = new ArrayList<>();
  private String name = "";
  private long totalNanos;

  /** Adds a run, which passes if its exit code does. */
  void add(
      CompletedRun run,
      Supplier<Optional<ExplanationInput>> account,
      String replay,
      int code,
      SecretVariables secrets) {
    SummaryLayout layout =
        new ConciseRunSummary(run, PLAIN).withEvidence(account).next("Reproduce", replay);
    String message = layout.format(Verbosity.QUIET).strip();
    add(
        run.scenario(),
        code,
        code == ExitCode.of(run) ? message : "exit code " + code + " after " + message,
        secrets.redacted(layout.format(Verbosity.NORMAL)),
        run.wallNanos());
  }

  /** Adds a run that has no result. */
  void add(Scenario scenario, int code, String message) {
    add(scenario, code, message, message, 0);
  }

  private void add(Scenario scenario, int code, String message, String details, long wallNanos) {
    cases.add(new JUnitXml.Case("seed " + scenario.seed(), verdict(code), message, details));
    name = scenario.name();
    totalNanos += wallNanos;
  }

  /** Adds a scenario that could not be loaded, or whose run was not finished. */
  void addError(String message) {
    cases.add(new JUnitXml.Case("scenario", Verdict.UNDECIDED, message, message));
  }

  private static Verdict verdict(int code) {
    return switch (code) {
      case ExitCode.AS_EXPECTED -> Verdict.PASS;
      case ExitCode.NOT_AS_EXPECTED, ExitCode.NONDETERMINISM -> Verdict.VIOLATION;
      default -> Verdict.UNDECIDED;
    };
  }

  String xml() {
    return JUnitXml.ofSuites(List.of(suite(name)));
  }

  JUnitXml.Suite suite(String suiteName) {
    return new JUnitXml.Suite(suiteName, cases, totalNanos);
  }
}
