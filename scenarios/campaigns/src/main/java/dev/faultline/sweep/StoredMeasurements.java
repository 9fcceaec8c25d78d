package dev.faultline.sweep;

import com.fasterxml.jackson.annotation.JsonInclude;
import dev.faultline.figures.Measurements;
import dev.faultline.figures.Metric;
import dev.faultline.figures.MetricAlias;
import dev.faultline.figures.MetricReportSection;
import dev.faultline.figures.MetricSubject;
import dev.faultline.figures.MetricUnitNames;
import dev.faultline.figures.MetricValue;
import dev.faultline.figures.Panel;
import dev.faultline.reports.plot.ChartPanelPreparer;
import dev.faultline.simulation.RunResult;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/** What a sweep keeps of a run's {@link Measurements}, in a form that its journal can store. */
public record StoredMeasurements(
    List<Value> values,
    List<Curve> curves,
    List<String> notes,
    @JsonInclude(JsonInclude.Include.NON_EMPTY) List<Definition> inapplicable,
    @JsonInclude(JsonInclude.Include.NON_EMPTY) Map<MetricReportSection.Term, String> terms) {
  public StoredMeasurements {
    inapplicable = List.copyOf(Objects.requireNonNullElse(inapplicable, List.of()));
    terms = new TreeMap<>(Objects.requireNonNullElse(terms, Map.of()));
  }

  /**
   * A {@link Metric}.
   *
   * @param subject the kind and then the names; empty for the whole system
   */
  public record Definition(
      String key,
      String description,
      String unit,
      @JsonInclude(JsonInclude.Include.NON_EMPTY) List<String> subject,
      @JsonInclude(JsonInclude.Include.NON_EMPTY) Optional<MetricAlias> alias) {
    public Definition {
      subject = List.copyOf(Objects.requireNonNullElse(subject, List.of()));
      alias = Objects.requireNonNullElse(alias, Optional.empty());
    }

    private static Definition of(Metric metric) {
      MetricSubject subject = metric.subject();
      return new Definition(
          metric.key(),
          metric.description(),
          metric.unit().toString(),
          subject.isSystem()
              ? List.of()
              : Stream.concat(Stream.of(subject.kind()), subject.names().stream()).toList(),
          metric.alias());
    }

    private Metric restore() {
      Metric metric = new Metric(key, description, MetricUnitNames.parse(unit));
      if (!subject.isEmpty()) {
        String[] names = subject.stream().skip(1).toArray(String[]::new);
        metric = metric.about(MetricSubject.of(subject.getFirst(), names));
      }
      return alias.isPresent() ? metric.aliased(alias.get()) : metric;
    }
  }

  /** A {@link MetricValue}: an amount with a caveat is a lower bound. */
  public record Value(Definition figure, Optional<Double> amount, Optional<String> caveat) {
    static Value of(MetricValue value) {
      return new Value(Definition.of(value.metric()), value.knownAmount(), value.caveat());
    }

    private MetricValue restore() {
      Metric metric = figure.restore();
      if (amount.isEmpty()) {
        return metric.unmeasured(caveat.orElseThrow());
      }
      return caveat.isPresent()
          ? metric.atLeast(amount.get(), caveat.get())
          : metric.exactly(amount.get());
    }
  }

  /** A {@link Panel.Curve}. */
  public record Curve(
      String title, String xLabel, String xUnit, String unit, List<Panel.Point> points) {
    private static Curve of(Panel.Curve curve) {
      return new Curve(
          curve.title(),
          curve.xLabel(),
          curve.xUnit().toString(),
          curve.unit().toString(),
          curve.points());
    }

    private Panel restore() {
      return new Panel.Curve(
          title, xLabel, MetricUnitNames.parse(xUnit), MetricUnitNames.parse(unit), points);
    }
  }

  /** Returns nothing if there is nothing to store. A run that stopped early is not comparable. */
  static Optional<StoredMeasurements> of(RunResult result) {
    boolean isComplete = result.end() >= result.duration();
    Measurements measured = result.measurements();
    List<Value> values =
        Stream.concat(
                measured.values().stream()
                    .map(value ->
                        isComplete ? value : value.metric().unmeasured("the run stopped early")),
                measured.aliasedValues().stream()
                    .filter(
                        value -> value.metric().alias().flatMap(MetricAlias::column).isPresent()))
            .map(Value::of)
            .toList();
    Map<MetricReportSection.Term, String> terms = new TreeMap<>();
    measured.sections().forEach(section -> terms.putAll(section.terms()));
    return values.isEmpty() && measured.isEmpty()
        ? Optional.empty()
        : Optional.of(
            new StoredMeasurements(
                values,
                isComplete
                    ? ChartPanelPreparer.of(result).curves().stream().map(Curve::of).toList()
                    : List.of(),
                measured.notes(),
                isComplete
                    ? measured.inapplicable().stream().map(Definition::of).toList()
                    : List.of(),
                terms));
  }

  Measurements restore() {
    return new Measurements(restore(false), curves.stream().map(Curve::restore).toList(), notes)
        .withInapplicable(inapplicable.stream().map(Definition::restore).toList())
        .withSection(MetricReportSection.of(restore(true)).withTerms(terms));
  }

  private List<MetricValue> restore(boolean areAliased) {
    return values.stream()
        .filter(value -> value.figure().alias().isPresent() == areAliased)
        .map(Value::restore)
        .toList();
  }
}
