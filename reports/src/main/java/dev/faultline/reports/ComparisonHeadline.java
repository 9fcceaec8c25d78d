package dev.faultline.reports;

import dev.faultline.metrics.Availability;
import dev.faultline.metrics.Latency;
import dev.faultline.values.NumberFormats;
import dev.faultline.values.Rounding;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.DoubleFunction;
import java.util.function.ToDoubleFunction;
import java.util.function.ToLongFunction;

/**
 * Summarizes a comparison of runs in one sentence. It ranks the runs by availability, then p99
 * latency, then p50 latency. Each run used only one seed, so a winner is named only if another seed
 * is unlikely to reverse the result, and only if all runs do the same work.
 */
final class ComparisonHeadline {
  private static final double STANDARD_ERRORS = 3;

  /**
   * The factor by which a failure rate or a latency must exceed that of another run to count as
   * worse. Sampling error alone understates the noise, because failures and slow operations come in
   * bursts.
   */
  private static final double MIN_RATIO = 1.25;

  /** Replaces {@link #MIN_RATIO} for a latency percentile with too few samples above it. */
  private static final double MIN_RATIO_FEW_SAMPLES = 2;

  private static final int MIN_TAIL_SAMPLES = 10;

  private ComparisonHeadline() {}

  static String of(List<Subject> subjects) {
    List<String> differentWork =
        subjects.stream().flatMap(subject -> subject.differentWork().stream()).distinct().toList();
    if (!differentWork.isEmpty()) {
      return "No winner, because the runs do different work: " + String.join(", ", differentWork);
    }
    if (subjects.stream().noneMatch(subject -> ChartTimeWindows.hasOperations(subject.result()))) {
      return "No operations";
    }
    List<Subject> served =
        subjects.stream().filter(subject -> subject.result().latency().isPresent()).toList();
    if (served.isEmpty()) {
      return "No operation succeeded";
    }
    ToDoubleFunction<Subject> share = subject -> subject.result().availability().share();
    Availability highest =
        served.stream()
            .max(Comparator.comparingDouble(share))
            .orElseThrow()
            .result()
            .availability();
    List<Subject> best =
        served.stream()
            .filter(subject -> !isClearlyBelow(subject.result().availability(), highest))
            .toList();
    String shares = range(best, share, fraction -> NumberFormats.percent(fraction, Rounding.DOWN));
    if (best.size() < subjects.size()) {
      return "Highest availability, " + shares + ": " + names(best);
    }
    return fastest(served, 99, Latency::p99)
        .or(() -> fastest(served, 50, Latency::p50))
        .map(words -> "Availability " + shares + "; " + words)
        .orElseGet(() ->
            (subjects.size() > 1 ? "No clear difference: availability " : "Availability ")
                + shares
                + ", p99 "
                + times(served, Latency::p99));
  }

  /**
   * Returns whether one run's availability is significantly lower than another's. The difference
   * must pass a pooled two-proportion z-test, and the failure rates must differ by more than the
   * factor {@link #MIN_RATIO}.
   */
  private static boolean isClearlyBelow(Availability worse, Availability better) {
    double pooled =
        (double) (worse.succeeded() + better.succeeded()) / (double) (worse.due() + better.due());
    double variance =
        pooled * (1 - pooled) * (1 / (double) worse.due() + 1 / (double) better.due());
    return better.share() - worse.share() > STANDARD_ERRORS * Math.sqrt(variance)
        && 1 - worse.share() > MIN_RATIO * (1 - better.share());
  }

  /** Names the fastest runs; empty if no run is clearly slower than the fastest. */
  private static Optional<String> fastest(
      List<Subject> subjects, int percent, ToLongFunction<Latency> quantile) {
    List<Latency> all = subjects.stream().map(ComparisonHeadline::latency).toList();
    boolean hasEnough =
        all.stream().allMatch(each -> each.count() * (100 - percent) >= 100L * MIN_TAIL_SAMPLES);
    long least = all.stream().mapToLong(quantile).min().orElseThrow();
    double limit = (hasEnough ? MIN_RATIO : MIN_RATIO_FEW_SAMPLES) * (double) least;
    List<Subject> best =
        subjects.stream()
            .filter(subject -> (double) quantile.applyAsLong(latency(subject)) <= limit)
            .toList();
    String lowest = NumberFormats.scaledDuration(least);
    String time = times(best, quantile).equals(lowest) ? lowest : "from " + lowest;
    return best.size() == subjects.size()
        ? Optional.empty()
        : Optional.of("lowest p" + percent + ", " + time + ": " + names(best));
  }

  private static Latency latency(Subject subject) {
    return subject.result().latency().orElseThrow();
  }

  private static String times(List<Subject> subjects, ToLongFunction<Latency> quantile) {
    return range(
        subjects,
        subject -> (double) quantile.applyAsLong(latency(subject)),
        nanos -> NumberFormats.scaledDuration((long) nanos));
  }

  private static String range(
      List<Subject> subjects, ToDoubleFunction<Subject> value, DoubleFunction<String> print) {
    String least = print.apply(subjects.stream().mapToDouble(value).min().orElseThrow());
    String most = print.apply(subjects.stream().mapToDouble(value).max().orElseThrow());
    return least.equals(most) ? least : least + " to " + most;
  }

  /** Joins the names of the runs; a {@code setting=} prefix that all share is printed once. */
  private static String names(List<Subject> subjects) {
    List<String> names = subjects.stream().map(Subject::name).toList();
    String setting = names.getFirst().substring(0, names.getFirst().lastIndexOf('=') + 1);
    return !setting.isEmpty() && names.stream().allMatch(name -> name.startsWith(setting))
        ? setting.replaceFirst("^with ", "")
            + String.join(
                ", ", names.stream().map(name -> name.substring(setting.length())).toList())
        : String.join(" | ", names);
  }
}
