package dev.faultline.reports;

import dev.faultline.reports.SweepView.Entry;
import dev.faultline.values.NumberFormats;
import java.util.List;

/** Summarizes a sweep in one sentence, without claiming more than the runs show. */
final class SweepHeadline {
  /** A p99 latency within this factor of the lowest one counts as a tie. */
  private static final double TIE_FACTOR = 1.05;

  /** The wider tie factor for a sweep with one seed, which does not show how much results vary. */
  private static final double TIE_FACTOR_ONE_SEED = 1.25;

  private SweepHeadline() {}

  static String of(SweepView view) {
    if (view.worstCase().isPresent()) {
      return "Worst case: " + view.worstCase().get();
    }
    if (view.isOneLine()) {
      return ofLine(view.along().orElseThrow().name(), view.lines().getFirst())
          + (view.seeds() == 1 ? ", on one seed" : "");
    }
    if (view.along().isEmpty()
        && view.compared().size() == 1
        && view.compared().getFirst().name().equals(view.scenario())) {
      Entry only = view.compared().getFirst();
      return (only.point().holds() ? "All checks hold on " : "Not all checks hold, tried on ")
          + NumberFormats.count(view.seeds(), "seed");
    }
    List<Entry> sound =
        view.compared().stream().filter(entry -> !entry.point().isBroken()).toList();
    if (sound.isEmpty()) {
      return "Each breaks a rule" + view.where();
    }
    Entry best = sound.getFirst();
    if (Double.isInfinite(p99(best).middle())) {
      return "None completes 99 % of its operations" + view.where();
    }
    double margin = view.seeds() == 1 ? TIE_FACTOR_ONE_SEED : TIE_FACTOR;
    List<String> close =
        sound.stream()
            .skip(1)
            .filter(other -> other.point().holds() && isClose(other, best, margin))
            .map(Entry::name)
            .toList();
    return "Lowest p99"
        + view.where()
        + (sound.size() < view.compared().size() ? " without a broken rule" : "")
        + ": "
        + best.name()
        + ", "
        + MetricAxisScale.time(p99(best).middle())
        + (best.point().holds() ? describeTies(close) : ", but not all its checks hold");
  }

  /** Headlines a sweep of one setting. */
  static String ofLine(String setting, SweepView.Line line) {
    return line.bound()
        .map("All checks hold with "::concat)
        .orElse("Where all checks hold by " + setting + ": " + line.holding());
  }

  private static boolean isClose(Entry other, Entry best, double margin) {
    return Double.isFinite(p99(other).middle())
        && (p99(other).low() <= p99(best).high()
            || p99(other).middle() <= margin * p99(best).middle());
  }

  private static String describeTies(List<String> close) {
    return switch (close.size()) {
      case 0 -> "";
      case 1 -> "; " + close.getFirst() + " is about as good";
      default -> "; " + close.size() + " others are about as good";
    };
  }

  private static SeedSpread p99(Entry entry) {
    return entry.point().percentile(99);
  }
}
