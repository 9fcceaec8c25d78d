package dev.faultline.output.terminal;

import dev.faultline.campaign.OlderFailures;
import dev.faultline.check.CheckResult;
import dev.faultline.check.Verdict;
import dev.faultline.diagnostic.Diagnostics;
import dev.faultline.diagnostic.Severity;
import dev.faultline.execution.ClientLoadDiagnostics;
import dev.faultline.execution.CompletedRun;
import dev.faultline.execution.FingerprintFormat;
import dev.faultline.figures.MetricReportSection;
import dev.faultline.history.ClassCounts;
import dev.faultline.metrics.Latency;
import dev.faultline.output.terminal.RunSummaryPlugin.Position;
import dev.faultline.reports.ServiceLevelFormatter;
import dev.faultline.reports.ThroughputFormatter;
import dev.faultline.reports.WorstSloGateMeasurement;
import dev.faultline.reports.page.TerminalSummary;
import dev.faultline.reports.problems.UncheckedProblems;
import dev.faultline.scenario.Expectation;
import dev.faultline.schedule.ScheduleProgress;
import dev.faultline.simulation.RunResult;
import dev.faultline.simulation.loading.PluginLoader;
import dev.faultline.values.AbbreviatedLists;
import dev.faultline.values.NumberFormats;
import dev.faultline.values.Semantics;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;

/** Formats the verbose summary of a run, the most important parts first. */
public final class RunSummaryFormatter {
  private static final int SHOWN_MESSAGES = 5;

  private final TerminalStyle ink;
  private final CompletedRun run;
  private final RunResult result;
  private final UncheckedProblems problems;
  private final Rows rows;
  private final List<TerminalSummary.Highlight> highlights = new ArrayList<>();

  private RunSummaryFormatter(TerminalStyle ink, CompletedRun run) {
    this.ink = ink;
    this.run = run;
    this.result = run.result();
    this.problems = run.uncheckedProblems();
    this.rows = new Rows(ink);
  }

  public static String of(CompletedRun run, TerminalStyle ink) {
    return verdict(run, ink) + details(run, ink);
  }

  /**
   * Returns the first part of the summary: the header and the violations. For a run with a
   * violation it does not need the run without faults.
   */
  public static String verdict(CompletedRun run, TerminalStyle ink) {
    RunSummaryFormatter summary = new RunSummaryFormatter(ink, run);
    new RunSummaryHeader(run, summary.problems, ink).write(summary.rows);
    summary.writeViolations();
    return summary.rows.toString();
  }

  /** Returns what follows the {@link #verdict}. */
  public static String details(CompletedRun run, TerminalStyle ink) {
    RunSummaryFormatter summary = new RunSummaryFormatter(ink, run);
    summary.writeDetails();
    return summary.rows.toString();
  }

  /** Returns the summary without its header, whose wall time would make pages of a seed differ. */
  public static TerminalSummary forPage(CompletedRun run) {
    RunSummaryFormatter summary = new RunSummaryFormatter(new TerminalStyle(false, true), run);
    summary.writeViolations();
    summary.writeDetails();
    return new TerminalSummary(
        summary.rows.toString().stripTrailing().stripIndent().stripLeading(), summary.highlights);
  }

  /** Adds a row that the report page repeats on its first screen. */
  private void highlight(String name, String words) {
    rows.row(name, words);
    highlights.add(new TerminalSummary.Highlight(name, words));
  }

  private void writeViolations() {
    if (!(run.scenario().expect() instanceof Expectation.Pass)) {
      rows.row("expected", run.scenario().expect().describe());
    }
    new ViolationPrinter(rows, result.violations()).write();
    if (result.verdict() != Verdict.UNDECIDED) {
      ProgramOutputFormatter.diagnosis(rows, 4, result.notes().diagnosis());
    }
  }

  /** Writes no figure that depends on time, because the times of steps are arbitrary. */
  private void writeDetails(ScheduleProgress schedule) {
    undecided();
    ClassCounts counts = result.traffic().classes();
    if (counts.total() > 0) {
      rows.items(
          "operations",
          OperationCountPrinter.classes(
              counts, result.traffic().serviceLevels().failures(0, Long.MAX_VALUE)));
    }
    checks();
    rows.row(
        "in flight",
        AbbreviatedLists.lines(
            schedule.inFlight(), SHOWN_MESSAGES, message -> run.names().in(message.toString())));
    new InjectedFaultPrinter(rows, result, run.names()).write();
    rows.row("fingerprint", FingerprintFormat.text(result.fingerprint()));
  }

  private void writeDetails() {
    rows.gap();
    Diagnostics diagnostics = run.diagnosticsBesideProblems();
    if (result.notes().schedule().isPresent()) {
      DiagnosticPrinter.writeAll(rows, diagnostics);
      writeDetails(result.notes().schedule().get());
      return;
    }
    DiagnosticPrinter.write(rows, diagnostics, Severity.ERROR);
    UncheckedProblemPrinter.write(rows, problems);
    familyRows(Position.AFTER_PROBLEMS);
    undecided();
    DiagnosticPrinter.write(rows, diagnostics, Severity.WARNING);
    familyRows(Position.BEFORE_OPERATIONS);
    operations();
    if (!result.endedInWarmUp()) {
      rows.row("servers", ServerLoadFormatter.of(result));
    }
    MetricsPrinter.sections(rows, result.measurements(), MetricReportSection.Position.SERVERS, ink);
    MetricsPrinter.sections(rows, result.measurements(), MetricReportSection.Position.SYSTEM, ink);
    MetricsPrinter.write(rows, result.measurements(), ink, Verbosity.VERBOSE);
    checks();
    DiagnosticPrinter.write(rows, diagnostics, Severity.NOTE);
    earlierSemantics(run).ifPresent(words -> rows.row("semantics", words));
    rows.row("places", FailureDomainPrinter.of(run));
    rows.row("network", NetworkLossFormatter.of(run));
    new InjectedFaultPrinter(rows, result, run.names()).write();
    familyRows(Position.AFTER_FAULTS);
    FaultImpactTable.write(rows, result, run.names(), ink);
    ErrorBudgetPrinter.write(rows, result);
    familyRows(Position.AFTER_IMPACT);
    run.scope().ifPresent(scope -> DiagnosticPrinter.write(rows, scope));
    rows.row("fingerprint", FingerprintFormat.text(result.fingerprint()));
  }

  static Optional<String> earlierSemantics(CompletedRun run) {
    return Optional.of(run.scenario().semantics())
        .filter(version -> version != Semantics.CURRENT)
        .map(version ->
            "simulated behaviour has changed since this file's version "
                + version.number()
                + (OlderFailures.includes(run.scenario())
                    ? ", so " + OlderFailures.SEEDS + " seeds from its own on must pass"
                    : ", so figures can differ"));
  }

  private void familyRows(Position position) {
    for (RunSummaryPlugin plugin : PluginLoader.providers(RunSummaryPlugin.class)) {
      plugin.write(position, rows, run, ink);
    }
  }

  private void undecided() {
    if (result.verdict() == Verdict.UNDECIDED) {
      List<String> why = new ArrayList<>(result.undecided());
      for (CheckResult check : result.checks()) {
        if (check.verdict() == Verdict.UNDECIDED) {
          why.add(check.name() + check.why().map(text -> ": " + text).orElse(""));
        }
      }
      rows.sentences("undecided", why);
      if (!result.notes().diagnosis().isEmpty()) {
        ProgramOutputFormatter.diagnosis(rows, 4, result.notes().diagnosis());
        rows.gap();
      }
    }
  }

  private void operations() {
    ClassCounts counts = result.traffic().classes();
    if (counts.total() == 0) {
      rows.row("operations", "none");
      return;
    }
    List<String> items =
        new ArrayList<>(
            OperationCountPrinter.classes(
                counts, result.traffic().serviceLevels().failures(0, Long.MAX_VALUE)));
    items.addAll(ThroughputFormatter.of(result));
    rows.items("operations", items);
    if (counts.hasBusinessOutcomes()) {
      rows.items("outcomes", OperationCountPrinter.businessOutcomes(counts));
    }
    ResponseCountFormatter.of(result.traffic().answers())
        .ifPresent(answers -> rows.row("answers", answers));
    OperationSummaryPrinter clients = new OperationSummaryPrinter(rows, run);
    clients.writeDuplicatesAndDataLoss();
    ClientLoadDiagnostics.mostSessions(result)
        .ifPresent(
            most -> rows.row("sessions", "up to " + NumberFormats.count(most) + " per client"));
    WarmUpFormatter.of(result).ifPresent(words -> highlight("warm-up", words));
    new ServiceLevelFormatter(result).startUp().ifPresent(words -> rows.row("start-up", words));
    String scope = clients.countsOnlySuccesses() ? " · successes only" : "";
    result.latency().ifPresent(latency -> rows.row("latency", mean() + latency(latency) + scope));
    if (!result.endedInWarmUp()) {
      new AvailabilityPrinter(rows, result).write();
    }
    MetricsPrinter.sections(
        rows, result.measurements(), MetricReportSection.Position.OPERATIONS, ink);
  }

  private String mean() {
    return result.readings().isAboutLoad()
        ? "mean " + NumberFormats.duration(result.traffic().latencies().mean()) + " · "
        : "";
  }

  private static String latency(Latency latency) {
    return "p50 "
        + NumberFormats.duration(latency.p50())
        + " · p90 "
        + NumberFormats.duration(latency.p90())
        + " · p99 "
        + NumberFormats.duration(latency.p99())
        + " · max "
        + NumberFormats.duration(latency.max());
  }

  /** Lists each violated or undecided check by name, and counts the passed ones by name prefix. */
  private void checks() {
    Map<String, Integer> held = new TreeMap<>();
    Map<String, Integer> waived = new TreeMap<>();
    Set<String> waivers = new TreeSet<>();
    List<String> lines = new ArrayList<>();
    for (CheckResult check : result.checks()) {
      switch (check.verdict()) {
        case PASS -> {
          Optional<String> waiver = run.waiver(check);
          waiver.ifPresent(waivers::add);
          (waiver.isPresent() ? waived : held).merge(group(check.name()), 1, Integer::sum);
        }
        case VIOLATION -> lines.add("broken     " + check.name());
        case UNDECIDED -> lines.add("undecided  " + check.name());
      }
    }
    if (!held.isEmpty()) {
      lines.add("held       " + counted(held));
    }
    result.checks().forEach(check -> lines.addAll(allowedAnomalies(check)));
    if (!waived.isEmpty()) {
      lines.add("in part    " + counted(waived));
      waivers.forEach(waiver -> lines.add("  " + waiver));
    }
    if (lines.isEmpty()) {
      lines.add("none");
    }
    rows.row("checks", lines);
    run.guaranteeShortfall().ifPresent(words -> rows.row("guarantees", words));
    rows.row(
        "worst span",
        WorstSloGateMeasurement.of(result).stream().map(RunSummaryFormatter::worstSpan).toList());
  }

  /** Returns the allowed anomalies of a consistency model that held. */
  private static List<String> allowedAnomalies(CheckResult check) {
    return CheckListPrinter.allowedAnomalies(check, Rows.VALUE_WIDTH - 2).stream()
        .map("  "::concat)
        .toList();
  }

  private static String counted(Map<String, Integer> groups) {
    return groups.entrySet().stream()
        .map(entry -> entry.getKey() + times(entry.getValue()))
        .collect(Collectors.joining(", "));
  }

  static String worstSpan(WorstSloGateMeasurement figure) {
    return figure.key()
        + ": "
        + figure.value()
        + " in "
        + NumberFormats.stretch(figure.span().from(), figure.span().to());
  }

  private static String group(String check) {
    int slash = check.indexOf('/');
    return slash < 0 ? check : check.substring(0, slash);
  }

  private static String times(int count) {
    return count == 1 ? "" : " (" + count + ")";
  }
}
