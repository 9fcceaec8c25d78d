package dev.faultline.reports;

import dev.faultline.metrics.Latency;
import dev.faultline.simulation.RunResult;
import dev.faultline.values.NumberFormats;
import dev.faultline.values.Rounding;
import java.util.DoubleSummaryStatistics;
import java.util.List;
import java.util.function.DoubleFunction;
import java.util.stream.DoubleStream;

/** The title of a comparison's chart where no conclusion is given or fits. It ranks no run. */
final class ComparisonHeadline {
  private ComparisonHeadline() {}

  static String of(List<ComparedRun> subjects) {
    List<String> differentWork =
        subjects.stream().flatMap(subject -> subject.differentWork().stream()).distinct().toList();
    if (!differentWork.isEmpty()) {
      return "No winner, because the runs do different work: " + String.join(", ", differentWork);
    }
    List<RunResult> runs =
        subjects.stream().map(ComparedRun::result).filter(ChartTimeWindows::hasOperations).toList();
    if (runs.isEmpty()) {
      return "No operations";
    }
    List<Latency> latencies = runs.stream().flatMap(run -> run.latency().stream()).toList();
    if (latencies.isEmpty()) {
      return "No operation succeeded";
    }
    return "Availability "
        + range(
            runs.stream().mapToDouble(run -> run.availability().share()),
            share -> NumberFormats.percent(share, Rounding.DOWN))
        + ", p99 "
        + range(
            latencies.stream().mapToDouble(latency -> (double) latency.p99()),
            nanos -> NumberFormats.scaledDuration((long) nanos));
  }

  private static String range(DoubleStream values, DoubleFunction<String> print) {
    DoubleSummaryStatistics all = values.summaryStatistics();
    String least = print.apply(all.getMin());
    String most = print.apply(all.getMax());
    return least.equals(most) ? least : least + " to " + most;
  }
}
