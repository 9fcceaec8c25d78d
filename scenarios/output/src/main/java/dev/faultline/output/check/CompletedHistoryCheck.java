package dev.faultline.output.check;

import dev.faultline.check.ConsistencyModel;
import dev.faultline.check.Finding;
import dev.faultline.check.HistoryReport;
import dev.faultline.check.Verdict;
import dev.faultline.diagnostic.Diagnostic;
import dev.faultline.diagnostic.Diagnostics;
import dev.faultline.figures.MetricReportSection;
import dev.faultline.histories.HistoryFormat;
import dev.faultline.histories.HistoryReader;
import dev.faultline.histories.RecordedHistory;
import dev.faultline.history.Operation;
import dev.faultline.isolation.VersionOrderAssumption;
import dev.faultline.metrics.StalenessReportSection;
import dev.faultline.output.record.ResultJson;
import dev.faultline.reports.anomaly.HistoryCheckView;
import dev.faultline.reports.anomaly.HistoryReportView;
import dev.faultline.reports.anomaly.HistoryReportView.Note;
import dev.faultline.reports.anomaly.OperationLocator;
import dev.faultline.values.NumberFormats;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A history file that has been read and checked.
 *
 * @param model the name of its data type
 * @param input what reading it found
 * @param reports one for each consistency model
 * @param allModels whether every model of the data type was asked for
 * @param command the command that repeats the check
 */
public record CompletedHistoryCheck(
    HistorySource source,
    String model,
    List<String> assumptions,
    Input input,
    List<HistoryReport> reports,
    boolean allModels,
    Optional<MetricReportSection> figures,
    long wallNanos,
    String command)
    implements HistoryCheckOutcome {
  /** The lines of an operation's invocation and completion. */
  public record Lines(long first, long last) {}

  /**
   * What the results need of a history.
   *
   * @param outcomes the number of operations of each outcome
   * @param lines those of the operations that the findings show, by id
   */
  public record Input(
      HistoryFormat format,
      boolean hasRealTimes,
      Map<String, Long> outcomes,
      Map<Long, Lines> lines,
      Optional<String> scope,
      List<String> warnings) {
    static Input of(RecordedHistory history, List<HistoryReport> reports) {
      Map<String, Long> outcomes = new LinkedHashMap<>();
      Stream.of("ok", "failed", "unknown").forEach(outcome -> outcomes.put(outcome, 0L));
      history
          .operations()
          .forEach(each -> outcomes.merge(HistoryReportView.outcome(each), 1L, Long::sum));
      Map<Long, Lines> lines = new HashMap<>();
      reports.stream()
          .flatMap(report -> Stream.concat(report.findings().stream(), report.allowed().stream()))
          .flatMap(finding -> finding.witnesses().stream())
          .map(Finding.Witness::operation)
          .forEach(each ->
              lines.put(each.id(), new Lines(history.line(each), history.completionLine(each))));
      return new Input(
          history.format().orElseThrow(),
          history.hasRealTimes(),
          outcomes,
          lines,
          history.scope(),
          history.warnings());
    }

    Lines linesOf(Operation witness) {
      return Objects.requireNonNull(lines.get(witness.id()));
    }
  }

  /**
   * Reads and checks a history.
   *
   * @param select chooses the models to check from those that the history's data type has
   */
  public static CompletedHistoryCheck of(
      HistorySource source,
      HistoryReader reader,
      String model,
      List<VersionOrderAssumption> assumptions,
      UnaryOperator<List<ConsistencyModel>> select,
      boolean allModels,
      String command) {
    long start = System.nanoTime();
    RecordedHistory history = reader.read(source.path());
    List<HistoryReport> checked =
        select.apply(history.models()).stream().map(history::check).toList();
    List<HistoryReport> reports = allModels ? withoutImplied(checked, history.scope()) : checked;
    return new CompletedHistoryCheck(
        source,
        model,
        assumptions.stream().map(VersionOrderAssumption::key).toList(),
        Input.of(history, reports),
        reports,
        allModels,
        staleness(history, reports),
        System.nanoTime() - start,
        command);
  }

  /** Measures staleness, unless the history is linearizable and so has none. */
  private static Optional<MetricReportSection> staleness(
      RecordedHistory history, List<HistoryReport> reports) {
    boolean linearizable =
        reports.stream()
            .anyMatch(report ->
                report.model().implies(ConsistencyModel.LINEARIZABLE)
                    && report.verdict() == Verdict.PASS);
    return linearizable
        ? Optional.empty()
        : history
            .staleness()
            .filter(each -> each.reads() > 0)
            .map(each -> StalenessReportSection.of(each, history.hasRealTimes()));
  }

  /** Returns the worst verdict of the reports. */
  @Override
  public Verdict verdict() {
    return HistoryCheckOutcome.worst(reports.stream().map(HistoryReport::verdict).toList());
  }

  /** Returns the models that have this verdict. */
  List<ConsistencyModel> models(Verdict verdict) {
    return reports.stream()
        .filter(report -> report.verdict() == verdict)
        .map(HistoryReport::model)
        .toList();
  }

  /** Returns the proven models that no other such model implies. */
  List<ConsistencyModel> strongest() {
    return ConsistencyModel.strongest(proven(reports, input.scope()));
  }

  String describeStrongest() {
    List<String> keys = strongest().stream().map(ConsistencyModel::key).toList();
    if (keys.isEmpty()) {
      return models(Verdict.PASS).isEmpty() ? "none" : "none is proven";
    }
    // What the reader guessed applies to all models alike, so it does not affect their order.
    return String.join(", ", keys) + (input.warnings().isEmpty() ? "" : " (with warnings)");
  }

  /**
   * A check that warns, or that covers only a data type's invariants, may have missed a violation.
   */
  private static List<ConsistencyModel> proven(
      List<HistoryReport> reports, Optional<String> scope) {
    return reports.stream()
        .filter(report ->
            report.verdict() == Verdict.PASS && report.warnings().isEmpty() && scope.isEmpty())
        .map(HistoryReport::model)
        .toList();
  }

  /** Omits the undecided models that a proven one implies, since they hold too. */
  private static List<HistoryReport> withoutImplied(
      List<HistoryReport> reports, Optional<String> scope) {
    List<ConsistencyModel> proven = proven(reports, scope);
    return reports.stream()
        .filter(report ->
            report.verdict() != Verdict.UNDECIDED
                || proven.stream().noneMatch(model -> model.implies(report.model())))
        .toList();
  }

  public String file() {
    return source.path().toString();
  }

  /** Returns why a report is no pass: its reason, or the titles of its findings. */
  public static String cause(HistoryReport report) {
    return report
        .reason()
        .orElseGet(
            () -> report.findings().stream().map(Finding::title).collect(Collectors.joining(", ")));
  }

  /** Returns the diagnostics of reading and of all checks. */
  Diagnostics diagnostics() {
    return Diagnostics.NONE
        .and(input.warnings().stream().map(HistoryDiagnostics::ofInput).toList())
        .and(reports.stream().flatMap(report -> HistoryDiagnostics.of(report).stream()).toList());
  }

  /** Returns the {@link #diagnostics} as text, each once even if several models have it. */
  public List<String> warnings() {
    return diagnostics().all().stream().map(Diagnostic::toString).distinct().toList();
  }

  public HistoryCheckView view() {
    return view(notes());
  }

  /** Returns the view without the notes on how the history was read and searched. */
  public HistoryCheckView conciseView() {
    return view(notesOnHistory());
  }

  private HistoryCheckView view(List<Note> notes) {
    List<HistoryReportView> views = reports.stream().map(this::view).toList();
    if (allModels) {
      notes.addFirst(new Note("strongest", describeStrongest()));
    }
    return new HistoryCheckView(file(), ResultJson.word(verdict()), command, views, notes);
  }

  /** Returns the view of the check as if it had only this report. */
  public HistoryCheckView viewOf(HistoryReport report) {
    return new HistoryCheckView(
        file(), ResultJson.word(report.verdict()), command, List.of(view(report)), notes());
  }

  private HistoryReportView view(HistoryReport report) {
    HistoryReportView view =
        HistoryReportView.of(report, new OperationLocator(this::process, this::lines));
    List<Note> notes =
        Stream.concat(
                view.notes().stream().filter(note -> !note.isWarning()),
                HistoryDiagnostics.of(report).stream().map(CompletedHistoryCheck::note))
            .toList();
    return new HistoryReportView(view.model(), view.verdict(), view.findings(), notes);
  }

  private static Note note(Diagnostic warning) {
    return Note.warning(warning.toString());
  }

  private String process(Operation operation) {
    return input.format() == HistoryFormat.FAULTLINE
        ? operation.client().name()
        : "process " + operation.process();
  }

  private String lines(Operation operation) {
    Lines lines = input.linesOf(operation);
    return lines.last > lines.first
        ? "lines " + lines.first + ", " + lines.last
        : "line " + lines.first;
  }

  private List<Note> notes() {
    List<Note> notes = new ArrayList<>();
    if (reports.stream().anyMatch(report -> !report.findings().isEmpty())) {
      notes.add(
          new Note(
              "examples",
              "the history may have more violations than those shown, also earlier ones"));
    }
    notes.add(new Note("read as", model + " · " + input.format().key()));
    notes.addAll(notesOnHistory());
    return notes;
  }

  private List<Note> notesOnHistory() {
    List<Note> notes = new ArrayList<>();
    input.scope().ifPresent(scope -> notes.add(new Note("checked", scope)));
    String counts =
        input.outcomes().entrySet().stream()
            .map(each -> NumberFormats.count(each.getValue()) + " " + each.getKey())
            .collect(Collectors.joining(" · "));
    notes.add(new Note("operations", counts));
    figures.stream()
        .flatMap(section -> section.format().rows().stream())
        .forEach(row -> notes.add(new Note(row.name(), String.join(" · ", row.items()))));
    if (!assumptions.isEmpty()) {
      notes.add(new Note("assumed", String.join(", ", assumptions)));
    }
    input.warnings().forEach(warning -> notes.add(note(HistoryDiagnostics.ofInput(warning))));
    return notes;
  }
}
