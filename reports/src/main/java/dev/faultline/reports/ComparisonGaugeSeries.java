package dev.faultline.reports;

import dev.faultline.history.GaugeSeries;
import dev.faultline.metrics.Windows;
import dev.faultline.reports.plot.AxisTicks;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.IntToDoubleFunction;
import org.jfree.chart.axis.NumberAxis;

/** A gauge, such as incomplete orders, that a comparison plots as a mean per time window. */
record ComparisonGaugeSeries(String heading, Windows windows) {
  private static final int MAX_TICKS = 4;

  /** Returns the gauges that any run reported and that have a heading for comparisons. */
  static List<ComparisonGaugeSeries> of(List<ComparedRun> subjects, Windows windows) {
    return subjects.stream()
        .flatMap(subject -> subject.result().levels().stream())
        .flatMap(level -> level.comparedAs().stream())
        .distinct()
        .map(heading -> new ComparisonGaugeSeries(heading, windows))
        .toList();
  }

  /** Returns the gauge's mean in each time window of a run; NaN if the run lacks the gauge. */
  IntToDoubleFunction averages(ComparedRun subject) {
    Optional<GaugeSeries> curve =
        subject.result().levels().stream()
            .filter(level -> level.comparedAs().equals(Optional.of(heading)))
            .findFirst();
    double[] lasted = new double[windows.count() + 1];
    for (int i = 0; i <= windows.count(); i++) {
      long until = windows.start(i);
      lasted[i] = curve.map(level -> level.lasted(until)).orElse(Double.NaN);
    }
    return window -> (lasted[window + 1] - lasted[window]) / windows.length();
  }

  /** Returns an axis from zero to slightly above the highest average. */
  NumberAxis axis(List<ComparedRun> subjects) {
    double greatest = 1;
    for (ComparedRun subject : subjects) {
      IntToDoubleFunction averages = averages(subject);
      for (int i = 0; i < windows.count(); i++) {
        double average = averages.applyAsDouble(i);
        greatest = Double.isNaN(average) ? greatest : Math.max(greatest, average);
      }
    }
    double step = Math.max(1, AxisTicks.step(greatest, MAX_TICKS));
    List<AxisTicks.Tick> ticks = new ArrayList<>();
    for (double value = 0; value <= greatest; value += step) {
      ticks.add(new AxisTicks.Tick(value, Long.toString((long) value)));
    }
    return AxisTicks.linear(heading, 0, greatest * 1.05, ticks);
  }
}
