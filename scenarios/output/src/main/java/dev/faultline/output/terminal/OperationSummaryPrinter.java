package dev.faultline.output.terminal;

import dev.faultline.execution.CompletedRun;
import dev.faultline.figures.LazyMeasurements;
import dev.faultline.history.ClassCounts;
import dev.faultline.history.FaultObservations;
import dev.faultline.history.OperationClass;
import dev.faultline.metrics.LatencyThreshold;
import dev.faultline.metrics.WindowedThreshold;
import dev.faultline.reports.ServiceLevelFormatter;
import dev.faultline.reports.ThroughputFormatter;
import dev.faultline.simulation.RunResult;
import dev.faultline.simulation.loading.PluginLoader;
import dev.faultline.values.NumberFormats;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Prints what the clients of a run saw, without the figures that its gates show. */
record OperationSummaryPrinter(Rows rows, CompletedRun run) {
  private RunResult result() {
    return run.result();
  }

  /** Adds the rows, without an outage that the summary's {@code answer} names. */
  void write(String answer) {
    ClassCounts counts = result().traffic().classes();
    if (counts.total() == 0 || result().endedInWarmUp()) {
      WarmUpFormatter.of(result()).ifPresent(words -> rows.row("warm-up", words));
      return;
    }
    rows.items("clients", figures());
    if (counts.hasBusinessOutcomes()) {
      rows.items("outcomes", OperationCountPrinter.businessOutcomes(counts));
    }
    new AvailabilityPrinter(rows, result()).writeBesideFaults(answer);
    writeDuplicatesAndDataLoss();
  }

  private List<String> figures() {
    List<String> items = new ArrayList<>();
    long refused = result().traffic().measured().counts().of(OperationClass.REFUSED);
    boolean hasWarmUp = result().readings().period().from() > 0;
    items.add(
        NumberFormats.count(result().availability().due(), "operation")
            + (hasWarmUp ? " after the warm-up" : "")
            + (refused > 0 ? ", and " + NumberFormats.count(refused) + " refused" : ""));
    if (result().availability().due() > 0 && !isGated("availability")) {
      items.add(new ServiceLevelFormatter(result()).availability() + " succeeded");
    }
    result()
        .latency()
        .ifPresent(latency -> {
          if (!isGated("latency.p50")) {
            items.add("p50 " + NumberFormats.duration(latency.p50()));
          }
          if (!isGated("latency.p99")) {
            items.add("p99 " + NumberFormats.duration(latency.p99()));
          }
          if (countsOnlySuccesses() && !(isGated("latency.p50") && isGated("latency.p99"))) {
            items.add(items.removeLast() + " of successes");
          }
        });
    if (result().readings().isAboutLoad()) {
      ThroughputFormatter.overall(result()).ifPresent(items::add);
    }
    return items;
  }

  private boolean isGated(String figure) {
    return run.scenario().thresholds().stream().anyMatch(gate -> gate.name().equals(figure));
  }

  /**
   * Returns whether unanswered operations would change the p99, or a latency gate counts them, so
   * that its figure can be far above that of the successes.
   */
  boolean countsOnlySuccesses() {
    boolean hasGate =
        run.scenario().thresholds().stream()
            .anyMatch(check -> WindowedThreshold.unscoped(check) instanceof LatencyThreshold);
    boolean hidesLosses =
        PluginLoader.providers(RunSummaryPlugin.class).stream()
            .anyMatch(plugin -> plugin.latencyHidesLosses(run));
    long unanswered = result().traffic().measured().unanswered().count();
    return hidesLosses
        || (unanswered > 0 && (hasGate || 100 * unanswered >= result().availability().due()));
  }

  void writeDuplicatesAndDataLoss() {
    total(result().readings().symptoms().executedTwice(), "request", " executed twice")
        .ifPresent(words -> rows.row("duplicates", words));
    dataLoss(result()).ifPresent(words -> rows.row("data loss", words));
  }

  static Optional<String> dataLoss(RunResult result) {
    return result
        .readings()
        .figures()
        .flatMap(LazyMeasurements::writes)
        .flatMap(
            writes -> total(result.readings().symptoms().writesLost(), writes.noun(), " lost"));
  }

  private static Optional<String> total(
      Optional<FaultObservations.Counts> counts, String thing, String fate) {
    return counts
        .map(FaultObservations.Counts::total)
        .filter(total -> total > 0)
        .map(total -> NumberFormats.count(total, thing) + fate);
  }
}
