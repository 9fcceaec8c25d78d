package dev.faultline.reports;

import dev.faultline.check.CheckResult;
import dev.faultline.check.Validation;
import dev.faultline.check.Verdict;
import dev.faultline.check.WorstSpan.Measure;
import dev.faultline.metrics.AvailabilityThreshold;
import dev.faultline.metrics.LatencyThreshold;
import dev.faultline.metrics.WindowedThreshold;
import dev.faultline.reports.SweepView.Gate;
import dev.faultline.reports.plot.NinesScale;
import dev.faultline.simulation.RunResult;
import dev.faultline.values.NumberFormats;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/** The limits that a scenario's checks set, which charts draw as lines. */
public record ChartThresholds(List<Line> availability, List<Line> latency) {
  public static final ChartThresholds NONE = new ChartThresholds(List.of(), List.of());

  /**
   * One limit.
   *
   * @param check the name of its check
   * @param value a fraction in [0, 1], or nanoseconds
   * @param quantile such as {@code p99}; empty for availability
   * @param limit for example {@code limit 300 ms}
   * @param scope for example {@code " during faults"}; empty for the whole run
   * @param isPerWindow whether it applies to each time window
   */
  public record Line(
      String check,
      double value,
      String quantile,
      String limit,
      String scope,
      boolean isPerWindow) {
    /** Returns, for example, {@code p99 limit 300 ms}. */
    public String label() {
      return (quantile.isEmpty() ? "" : quantile + " ") + limit + scope;
    }
  }

  public ChartThresholds {
    availability = List.copyOf(availability);
    latency = List.copyOf(latency);
  }

  public static ChartThresholds of(List<Validation> checks) {
    List<Line> availability = new ArrayList<>();
    List<Line> latency = new ArrayList<>();
    for (Validation check : checks) {
      Validation gate = WindowedThreshold.unscoped(check);
      boolean isPerWindow =
          check instanceof WindowedThreshold scoped && scoped.window().isPresent();
      if (gate instanceof AvailabilityThreshold least) {
        double share = least.atLeast().value();
        String kind = least.of().map(name -> " for " + name).orElse("");
        String label = "limit " + NinesScale.label(share) + kind;
        availability.add(new Line(check.name(), share, "", label, scope(check), isPerWindow));
      } else if (gate instanceof LatencyThreshold most) {
        double nanos = most.threshold().limit();
        String label = "limit " + NumberFormats.scaledDuration((long) nanos);
        latency.add(
            new Line(check.name(), nanos, most.quantile().key(), label, scope(check), isPerWindow));
      }
    }
    return new ChartThresholds(availability, latency);
  }

  /** Returns the SLO gates that apply to each time window or to each fault, for sweep charts. */
  public static List<Gate> scoped(List<Validation> checks) {
    List<String> keys =
        WorstSloGateMeasurement.keys(checks.stream().map(Validation::name).toList());
    List<Gate> gates = new ArrayList<>();
    for (int i = 0; i < checks.size(); i++) {
      if (checks.get(i) instanceof WindowedThreshold scoped) {
        String where =
            scoped
                .window()
                .map(length -> " in the worst " + NumberFormats.scaledDuration(length.toNanos()))
                .orElse(" during the worst fault");
        if (scoped.gate() instanceof AvailabilityThreshold least) {
          String heading =
              "availability" + least.of().map(name -> " of " + name).orElse("") + where;
          gates.add(new Gate(keys.get(i), Measure.AVAILABILITY, heading, least.atLeast().value()));
        } else if (scoped.gate() instanceof LatencyThreshold most) {
          String heading = most.quantile().key() + where;
          gates.add(new Gate(keys.get(i), Measure.LATENCY, heading, most.threshold().limit()));
        }
      }
    }
    return gates;
  }

  private static String scope(Validation check) {
    if (!(check instanceof WindowedThreshold scoped)) {
      return "";
    }
    return scoped
        .window()
        .map(length -> " in any " + NumberFormats.scaledDuration(length.toNanos()))
        .orElse(" during faults");
  }

  /**
   * Returns the limit whose check has the most severe verdict, for the chart's title. The verdict
   * is not recomputed, so that a chart cannot contradict the check.
   */
  static Optional<CheckedLimit> worst(List<Line> lines, RunResult result) {
    List<CheckedLimit> checked = new ArrayList<>();
    List<String> checks =
        WorstSloGateMeasurement.keys(result.checks().stream().map(CheckResult::name).toList());
    List<String> keys = WorstSloGateMeasurement.keys(lines.stream().map(Line::check).toList());
    for (int i = 0; i < lines.size(); i++) {
      String key = keys.get(i);
      if (checks.contains(key)) {
        CheckResult check = result.checks().get(checks.indexOf(key));
        Optional<WorstSloGateMeasurement> worst =
            check.worst().map(span -> new WorstSloGateMeasurement(key, span));
        checked.add(new CheckedLimit(lines.get(i), check.verdict(), worst));
      }
    }
    List<Verdict> worstFirst = List.of(Verdict.VIOLATION, Verdict.UNDECIDED, Verdict.PASS);
    return checked.stream()
        .min(
            Comparator.comparingInt((CheckedLimit each) -> worstFirst.indexOf(each.verdict()))
                .thenComparing(each -> each.figure().isEmpty()));
  }

  /** A limit, its check's verdict and, if checked per window or fault, the worst value seen. */
  record CheckedLimit(Line line, Verdict verdict, Optional<WorstSloGateMeasurement> figure) {
    /** Describes the worst value: {@code p99 526 ms in the worst 10 s, limit 250 ms missed}. */
    Optional<String> ofWorstSpan() {
      return figure.map(it -> describe(it) + ", " + line.limit() + " " + word(verdict));
    }

    private String describe(WorstSloGateMeasurement worst) {
      long length = worst.span().to() - worst.span().from();
      return (line.quantile().isEmpty() ? "availability" : line.quantile())
          + " "
          + worst.value()
          + (line.isPerWindow()
              ? " in the worst " + NumberFormats.scaledDuration(length)
              : " during the worst fault");
    }

    String describe() {
      return line.label() + " " + word(verdict);
    }
  }

  private static String word(Verdict verdict) {
    return switch (verdict) {
      case PASS -> "met";
      case VIOLATION -> "missed";
      case UNDECIDED -> "undecided";
    };
  }
}
