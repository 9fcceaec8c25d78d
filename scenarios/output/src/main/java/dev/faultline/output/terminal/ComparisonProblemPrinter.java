package dev.faultline.output.terminal;

import dev.faultline.check.CheckResult;
import dev.faultline.check.Verdict;
import dev.faultline.check.Violation;
import dev.faultline.comparison.Lead;
import dev.faultline.comparison.Side;
import dev.faultline.diagnostic.CommonDiagnostics;
import dev.faultline.diagnostic.Diagnostic;
import dev.faultline.diagnostic.DiagnosticType;
import dev.faultline.diagnostic.Severity;
import dev.faultline.execution.CompletedRun;
import dev.faultline.figures.LazyMeasurements;
import dev.faultline.reports.problems.UncheckedProblem;
import dev.faultline.reports.problems.UncheckedProblemFinder;
import dev.faultline.values.AbbreviatedLists;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;

/** Prints what went wrong in the runs of a comparison, each thing once. */
record ComparisonProblemPrinter(Rows rows, List<Side> sides) {
  private static final int MAX_SENTENCES = 12;

  /** Their texts differ from run to run only in names and numbers. */
  private static final List<DiagnosticType> ALIKE =
      List.of(CommonDiagnostics.BEYOND_BUDGET, CommonDiagnostics.CLIENTS_BEHIND);

  void write() {
    write("violated", attributed(ComparisonProblemPrinter::violations));
    write("undecided", attributed(ComparisonProblemPrinter::undecided));
    write("held in part", attributed(ComparisonProblemPrinter::waived));
    write("data loss", attributed(ComparisonProblemPrinter::toleratedLosses));
    write("stopped early", attributed(ComparisonProblemPrinter::stoppedEarly));
    write(Severity.ERROR.word(), diagnostics(Severity.ERROR));
    write("unchecked", attributed(ComparisonProblemPrinter::unchecked));
    write(Severity.WARNING.word(), diagnostics(Severity.WARNING));
  }

  private void write(String label, List<String> sentences) {
    rows.sentences(label, AbbreviatedLists.lines(sentences, MAX_SENTENCES, line -> line));
  }

  private List<String> attributed(Function<CompletedRun, List<String>> ofRun) {
    return MetricsPrinter.attributed(
        sides.stream().map(ComparisonConclusion::name).toList(),
        i -> ofRun.apply(sides.get(i).run()).stream().distinct().toList());
  }

  /** Returns the first violation of each check. That of a gate has its value and its limit. */
  private static List<String> violations(CompletedRun run) {
    Set<String> seen = new HashSet<>();
    Map<String, List<String>> checks = new LinkedHashMap<>();
    for (Violation violation : run.result().violations()) {
      if (seen.add(violation.check())) {
        checks
            .computeIfAbsent(CheckListPrinter.headline(violation, run), unused -> new ArrayList<>())
            .add(violation.check());
      }
    }
    return checks.entrySet().stream()
        .map(each -> each.getKey() + " [" + String.join(", ", each.getValue()) + "]")
        .toList();
  }

  private static List<String> undecided(CompletedRun run) {
    return Stream.concat(
            run.result().undecided().stream(),
            run.result().checks().stream()
                .filter(check -> check.verdict() == Verdict.UNDECIDED)
                .filter(check -> check.why().isPresent())
                .map(check -> CheckListPrinter.named(check, run)))
        .toList();
  }

  private static List<String> waived(CompletedRun run) {
    List<String> checks =
        run.result().checks().stream()
            .filter(check -> run.waiver(check).isPresent())
            .map(CheckResult::name)
            .toList();
    return checks.isEmpty() ? List.of() : List.of(Lead.names(checks));
  }

  /**
   * Lost writes are no unchecked problem if a gate tolerates them, or the scenario ignores them.
   */
  private static List<String> toleratedLosses(CompletedRun run) {
    Optional<String> gate =
        run.result()
            .readings()
            .figures()
            .flatMap(LazyMeasurements::writes)
            .map(writes -> writes.lost().name());
    return OperationSummaryPrinter.dataLoss(run.result())
        .filter(any ->
            run.uncheckedProblems().all().stream()
                .map(UncheckedProblem::kind)
                .noneMatch(kind ->
                    kind.equals(UncheckedProblem.WRITES_LOST) || gate.equals(Optional.of(kind))))
        .stream()
        .toList();
  }

  private static List<String> stoppedEarly(CompletedRun run) {
    return MetricsPrinter.stoppedEarly(run.result());
  }

  private static List<String> unchecked(CompletedRun run) {
    // A run with a violation has no unchecked problems, but its idle faults still matter.
    Stream<UncheckedProblem> problems =
        run.result().verdict() == Verdict.VIOLATION
            ? UncheckedProblemFinder.idleFaults(run.result(), run.names()).stream()
            : run.uncheckedProblems().all().stream();
    return problems
        .filter(problem -> UncheckedProblem.hasOwnRows(problem.diagnostic()))
        // The table has the availability of each run.
        .map(problem ->
            problem.kind().equals(UncheckedProblem.AVAILABILITY)
                ? "low availability, which no gate covers"
                : problem.summary())
        .toList();
  }

  private List<String> diagnostics(Severity severity) {
    Function<CompletedRun, Stream<Diagnostic>> ofRun =
        run -> run.diagnosticsBesideProblems().with(severity).stream();
    List<String> sentences =
        new ArrayList<>(
            attributed(run ->
                ofRun
                    .apply(run)
                    .filter(each -> ALIKE.stream().noneMatch(type -> type.matches(each)))
                    .map(Diagnostic::toString)
                    .toList()));
    for (DiagnosticType type : ALIKE) {
      SequencedMap<String, List<Diagnostic>> byRun = new LinkedHashMap<>();
      for (Side side : sides) {
        List<Diagnostic> found = ofRun.apply(side.run()).filter(type::matches).toList();
        if (!found.isEmpty()) {
          byRun.put(ComparisonConclusion.name(side), found);
        }
      }
      sentences.addAll(ofFirstRun(byRun));
    }
    return sentences;
  }

  /** Words the diagnostics of the first run, and names the other runs that have their like. */
  private List<String> ofFirstRun(SequencedMap<String, List<Diagnostic>> byRun) {
    if (byRun.isEmpty()) {
      return List.of();
    }
    List<Diagnostic> first = byRun.firstEntry().getValue();
    if (byRun.size() == sides.size() && byRun.values().stream().allMatch(first::equals)) {
      return first.stream().map(Diagnostic::toString).toList();
    }
    List<String> names = List.copyOf(byRun.keySet());
    String runs =
        byRun.values().stream().allMatch(first::equals)
            ? Lead.names(names)
            : names.getFirst()
                + " (and with other numbers "
                + Lead.names(names.subList(1, names.size()))
                + ")";
    return first.stream().map(each -> runs + ": " + each).toList();
  }
}
