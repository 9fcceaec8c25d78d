package dev.faultline.reports;

import dev.faultline.check.CheckResult;
import dev.faultline.check.Validation;
import dev.faultline.check.Verdict;
import dev.faultline.metrics.AvailabilityThreshold;
import dev.faultline.metrics.LatencyThreshold;
import dev.faultline.metrics.ScopedThreshold;
import dev.faultline.simulation.RunResult;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/** The limits that the checks of a scenario set, for charts to draw as lines. */
public record Thresholds(List<Line> availability, List<Line> latency) {
  /** Of a scenario without such checks. */
  public static final Thresholds NONE = new Thresholds(List.of(), List.of());

  /**
   * One limit.
   *
   * @param check the name of its check
   * @param value a share in [0, 1], or nanoseconds
   * @param label {@code p99 limit 300 ms}
   */
  public record Line(String check, double value, String label) {}

  public Thresholds {
    availability = List.copyOf(availability);
    latency = List.copyOf(latency);
  }

  /** Those among the checks of a run. */
  public static Thresholds of(List<Validation> checks) {
    List<Line> availability = new ArrayList<>();
    List<Line> latency = new ArrayList<>();
    for (Validation check : checks) {
      Validation gate = ScopedThreshold.unscoped(check);
      if (gate instanceof AvailabilityThreshold least) {
        double share = least.atLeast().value();
        String kind = least.of().map(name -> " for " + name).orElse("");
        availability.add(
            new Line(check.name(), share, "limit " + Nines.label(share) + kind + scope(check)));
      } else if (gate instanceof LatencyThreshold most) {
        double nanos = most.threshold().limit();
        String label = most.quantile().key() + " limit " + Units.duration((long) nanos);
        latency.add(new Line(check.name(), nanos, label + scope(check)));
      }
    }
    return new Thresholds(availability, latency);
  }

  private static String scope(Validation check) {
    if (!(check instanceof ScopedThreshold scoped)) {
      return "";
    }
    return scoped
        .window()
        .map(length -> " in any " + Units.duration(length.toNanos()))
        .orElse(" during faults");
  }

  /**
   * For a title: how the run fared against the limit with the worst verdict. The verdict is that of
   * the check, so that a chart cannot contradict it.
   */
  static Optional<Judged> worst(List<Line> lines, RunResult result) {
    List<Judged> judged = new ArrayList<>();
    for (Line line : lines) {
      for (CheckResult check : result.checks()) {
        if (check.name().equals(line.check())) {
          judged.add(new Judged(line, check.verdict()));
        }
      }
    }
    List<Verdict> worstFirst = List.of(Verdict.VIOLATION, Verdict.UNDECIDED, Verdict.PASS);
    return judged.stream().min(Comparator.comparingInt(each -> worstFirst.indexOf(each.verdict())));
  }

  /** A limit and the verdict of its check. */
  record Judged(Line line, Verdict verdict) {
    String inWords() {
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
