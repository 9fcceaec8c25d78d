package dev.faultline.figures;

import java.util.List;
import java.util.Optional;

/**
 * What the meters of a system measured in one run.
 *
 * @param notes sentences for the summary, such as what the configuration guarantees
 * @param inapplicable the figures of features that the run did not use; summaries leave them out
 * @param problems the values that the verdict must not hide, the most serious first
 */
public record Measurements(
    List<MetricValue> values,
    List<Panel> panels,
    List<String> notes,
    List<Metric> inapplicable,
    List<Problem> problems) {
  public static final Measurements NONE = new Measurements(List.of(), List.of(), List.of());

  public Measurements {
    values = List.copyOf(values);
    panels = List.copyOf(panels);
    notes = List.copyOf(notes);
    inapplicable = List.copyOf(inapplicable);
    problems = List.copyOf(problems);
  }

  public Measurements(
      List<MetricValue> values, List<Panel> panels, List<String> notes, List<Metric> inapplicable) {
    this(values, panels, notes, inapplicable, List.of());
  }

  public Measurements(List<MetricValue> values, List<Panel> panels, List<String> notes) {
    this(values, panels, notes, List.of());
  }

  public Measurements withoutInapplicable() {
    return new Measurements(
        values.stream().filter(value -> !inapplicable.contains(value.figure())).toList(),
        panels,
        notes,
        List.of(),
        problems);
  }

  public Measurements withProblems(List<Problem> found) {
    return new Measurements(values, panels, notes, inapplicable, found);
  }

  /** Returns the value of the figure with this key; empty if the system has no such figure. */
  public Optional<MetricValue> value(String key) {
    return values.stream().filter(value -> value.figure().key().equals(key)).findFirst();
  }
}
