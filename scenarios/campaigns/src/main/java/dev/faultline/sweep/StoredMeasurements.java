package dev.faultline.sweep;

import dev.faultline.figures.LazyMeasurements;
import dev.faultline.figures.Measurements;
import dev.faultline.figures.Metric;
import dev.faultline.figures.MetricValue;
import dev.faultline.figures.Panel;
import dev.faultline.reports.Panels;
import dev.faultline.simulation.RunResult;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/** What a sweep keeps of a run's {@link Measurements}, in a form that its journal can store. */
public record StoredMeasurements(List<Value> values, List<Panel.Curve> curves, List<String> notes) {
  /** A {@link MetricValue}: an amount with a caveat is a lower bound. */
  public record Value(Metric figure, Optional<Double> amount, Optional<String> caveat) {
    private MetricValue restore() {
      if (amount.isEmpty()) {
        return new MetricValue.Unmeasured(figure, caveat.orElseThrow());
      }
      return caveat.isPresent()
          ? new MetricValue.AtLeast(figure, amount.get(), caveat.get())
          : new MetricValue.Exact(figure, amount.get());
    }
  }

  /** Returns nothing for a system without meters. A run that stopped early is not comparable. */
  static Optional<StoredMeasurements> of(RunResult result) {
    boolean isComplete = result.end() >= result.duration();
    Function<MetricValue, Value> store =
        value ->
            isComplete
                ? new Value(value.figure(), value.knownAmount(), value.caveat())
                : new Value(value.figure(), Optional.empty(), Optional.of("the run stopped early"));
    return result
        .readings()
        .figures()
        .map(LazyMeasurements::get)
        .map(measured ->
            new StoredMeasurements(
                measured.values().stream().map(store).toList(),
                isComplete ? Panels.of(result).curves() : List.of(),
                measured.notes()));
  }

  Measurements restore() {
    return new Measurements(
        values.stream().map(Value::restore).toList(), List.copyOf(curves), notes);
  }
}
