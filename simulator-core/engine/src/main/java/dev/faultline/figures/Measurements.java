package dev.faultline.figures;

import dev.faultline.diagnostic.CommonDiagnostics;
import dev.faultline.diagnostic.Diagnostic;
import dev.faultline.diagnostic.Diagnostics;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.apiguardian.api.API;
import org.jspecify.annotations.Nullable;

/** What the collectors of a system measured in one run. It is immutable. */
@API(status = API.Status.STABLE)
public final class Measurements {
  public static final Measurements NONE = new Measurements(List.of(), List.of(), List.of());

  private final List<MetricValue> values;
  private final List<Panel> panels;
  private final List<Diagnostic> diagnostics;
  private final List<Metric> inapplicable;
  private final List<Problem> problems;
  private final List<MetricReportSection> sections;

  /**
   * Creates the measurements of one collector.
   *
   * @param panels the data of charts
   * @param notes sentences for the summary, such as what the configuration guarantees
   */
  public Measurements(List<MetricValue> values, List<Panel> panels, List<String> notes) {
    this(
        values,
        panels,
        notes.stream().map(CommonDiagnostics.NOTE::of).toList(),
        List.of(),
        List.of(),
        List.of());
  }

  /** Creates the measurements of a collector without notes. */
  public Measurements(List<MetricValue> values, List<Panel> panels) {
    this(values, panels, List.of());
  }

  private Measurements(
      List<MetricValue> values,
      List<Panel> panels,
      List<Diagnostic> diagnostics,
      List<Metric> inapplicable,
      List<Problem> problems,
      List<MetricReportSection> sections) {
    this.values = List.copyOf(values);
    this.panels = List.copyOf(panels);
    this.diagnostics = List.copyOf(diagnostics);
    this.inapplicable = List.copyOf(inapplicable);
    this.problems = List.copyOf(problems);
    this.sections = List.copyOf(sections);
  }

  /** Returns the measurements of several collectors as one. */
  static Measurements combined(List<Measurements> parts) {
    return new Measurements(
        all(parts, Measurements::values),
        all(parts, Measurements::panels),
        all(parts, Measurements::diagnostics),
        all(parts, Measurements::inapplicable),
        all(parts, part -> part.problems),
        all(parts, Measurements::sections));
  }

  private static <T> List<T> all(List<Measurements> parts, Function<Measurements, List<T>> list) {
    return parts.stream().flatMap(part -> list.apply(part).stream()).toList();
  }

  /**
   * Returns a copy whose summaries leave out these metrics of features that the run did not use.
   */
  public Measurements withInapplicable(List<Metric> unused) {
    return new Measurements(values, panels, diagnostics, unused, problems, sections);
  }

  /** Returns a copy with the values that the verdict must not hide, the most serious first. */
  public Measurements withProblems(List<Problem> found) {
    return new Measurements(values, panels, diagnostics, inapplicable, found, sections);
  }

  /** Returns a copy with more diagnostics. */
  public Measurements withDiagnostics(List<Diagnostic> more) {
    List<Diagnostic> all = Stream.concat(diagnostics.stream(), more.stream()).toList();
    return new Measurements(values, panels, all, inapplicable, problems, sections);
  }

  Measurements redacted(UnaryOperator<String> redaction) {
    return new Measurements(
        values,
        panels,
        Diagnostics.redacted(diagnostics, redaction),
        inapplicable,
        problems,
        sections);
  }

  /** Returns a copy with one more section. */
  @API(status = API.Status.INTERNAL)
  public Measurements withSection(MetricReportSection section) {
    List<MetricReportSection> all = Stream.concat(sections.stream(), Stream.of(section)).toList();
    return new Measurements(values, panels, diagnostics, inapplicable, problems, all);
  }

  @API(status = API.Status.INTERNAL)
  public Measurements withoutInapplicable() {
    return new Measurements(
        values.stream().filter(value -> !inapplicable.contains(value.metric())).toList(),
        panels,
        diagnostics,
        List.of(),
        problems,
        sections);
  }

  public List<MetricValue> values() {
    return values;
  }

  public List<Panel> panels() {
    return panels;
  }

  /** Returns the sentences of the {@link #diagnostics}. */
  public List<String> notes() {
    return diagnostics.stream().map(Diagnostic::sentence).toList();
  }

  /** Returns the diagnostics, among which each plain note has the id {@code figures/note}. */
  public List<Diagnostic> diagnostics() {
    return diagnostics;
  }

  public List<Metric> inapplicable() {
    return inapplicable;
  }

  public List<Problem> problems() {
    return problems.stream()
        .filter(problem -> problem.unseenLoss().filter(UnseenLoss::isExpected).isEmpty())
        .toList();
  }

  /** Returns the problems that the clients' operations do not show, including expected ones. */
  @API(status = API.Status.INTERNAL)
  public List<Problem> unseenLosses() {
    return problems.stream().filter(problem -> problem.unseenLoss().isPresent()).toList();
  }

  @API(status = API.Status.INTERNAL)
  public List<MetricReportSection> sections() {
    return sections;
  }

  @API(status = API.Status.INTERNAL)
  public List<MetricReportSection> sectionsAt(MetricReportSection.Position position) {
    return sections.stream().filter(section -> section.position() == position).toList();
  }

  /** Returns the values of the sections, which {@link #values} leaves out. */
  @API(status = API.Status.INTERNAL)
  public List<MetricValue> aliasedValues() {
    return sections.stream().flatMap(section -> section.values().stream()).toList();
  }

  /** Returns the charts of the sections, either for a run or for a comparison. */
  @API(status = API.Status.INTERNAL)
  public List<MetricReportSection.Chart> charts(boolean areOfComparison) {
    return sections.stream()
        .flatMap(section -> section.format().charts().stream())
        .filter(chart -> chart.isOfComparison() == areOfComparison)
        .toList();
  }

  /** Returns the system's word for a term. */
  @API(status = API.Status.INTERNAL)
  public String word(MetricReportSection.Term term) {
    return sections.stream()
        .flatMap(section -> Stream.ofNullable(section.terms().get(term)))
        .findFirst()
        .orElse(term.usual);
  }

  /**
   * Returns the {@linkplain MetricReportSection#details details} of this type, if a section has
   * them.
   */
  @API(status = API.Status.INTERNAL)
  public <T> Optional<T> details(Class<T> type) {
    return sections.stream()
        .flatMap(section -> section.details().stream())
        .filter(type::isInstance)
        .map(type::cast)
        .findFirst();
  }

  /** Returns whether there are no values, panels and notes; there may be sections. */
  @API(status = API.Status.INTERNAL)
  public boolean isEmpty() {
    return values.isEmpty() && panels.isEmpty() && diagnostics.isEmpty();
  }

  /** Returns the value of the metric with this {@linkplain Metric#name name}, if there is one. */
  public Optional<MetricValue> value(String name) {
    return find(values, name).or(() -> find(aliasedValues(), name));
  }

  private static Optional<MetricValue> find(List<MetricValue> among, String name) {
    return among.stream().filter(value -> value.metric().name().equals(name)).findFirst();
  }

  @Override
  public boolean equals(@Nullable Object other) {
    return other instanceof Measurements that && parts().equals(that.parts());
  }

  @Override
  public int hashCode() {
    return Objects.hash(values, diagnostics);
  }

  @Override
  public String toString() {
    return "Measurements" + parts();
  }

  private List<List<?>> parts() {
    return List.of(values, panels, diagnostics, inapplicable, problems, sections);
  }
}
