package dev.faultline.reports;

import dev.faultline.reports.SweepView.Entry;
import java.util.List;

/** The answer of a sweep in one sentence, which claims no more than the runs show. */
final class SweepHeadline {
  /** A p99 within this factor of the lowest is as good for any purpose. */
  private static final double CLOSE = 1.02;

  private SweepHeadline() {}

  static String of(SweepView view) {
    if (view.isOneLine()) {
      String holding = view.lines().getFirst().holding();
      // A lower limit names its setting itself; the remark after it is left to the tables.
      return holding.startsWith("with ")
          ? "All checks hold " + holding.replaceFirst(" \\(.*", "")
          : "Where all checks hold" + view.where() + ": " + holding;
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
    List<String> close =
        sound.stream().skip(1).filter(other -> isClose(other, best)).map(Entry::name).toList();
    return "Lowest p99"
        + view.where()
        + (sound.size() < view.compared().size() ? " without a broken rule" : "")
        + ": "
        + best.name()
        + ", "
        + MeasureScale.time(p99(best).middle())
        + (best.point().holds() ? rivals(close) : ", but not all its checks hold");
  }

  private static boolean isClose(Entry other, Entry best) {
    return Double.isFinite(p99(other).middle())
        && (p99(other).low() <= p99(best).high()
            || p99(other).middle() <= CLOSE * p99(best).middle());
  }

  private static String rivals(List<String> close) {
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
