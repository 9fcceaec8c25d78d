package dev.faultline.servicelevel;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.PriorityQueue;

/**
 * Divides a sequence into homogeneous segments, bottom-up: it merges the two most similar
 * neighbours until all differ significantly. That takes O(n log n) time, and finds a short segment
 * inside a long one.
 */
final class ChangePoints {
  /** The model of a homogeneous segment. */
  interface Model {
    /** Returns the maximum log-likelihood of the elements {@code [first, end)}. */
    double logLikelihood(int first, int end);
  }

  /** The elements {@code [first, end)}. */
  record Segment(int first, int end) {
    int size() {
      return end - first;
    }
  }

  /** A boundary, and how much better it explains the segments on its sides than one would. */
  private record Cut(int first, int at, int end, double gain) {}

  private ChangePoints() {}

  /**
   * Returns the segments of {@code [0, size)} in order.
   *
   * @param penalty the least gain in log-likelihood for which a boundary stays
   */
  static List<Segment> segments(int size, Model model, double penalty) {
    // The neighbours of each boundary that is left.
    int[] before = new int[size + 1];
    int[] after = new int[size + 1];
    PriorityQueue<Cut> cuts =
        new PriorityQueue<>(Comparator.comparingDouble(Cut::gain).thenComparingInt(Cut::at));
    for (int at = 0; at <= size; at++) {
      before[at] = at - 1;
      after[at] = at + 1;
      if (at > 0 && at < size) {
        cuts.add(cut(model, at - 1, at, at + 1));
      }
    }
    while (!cuts.isEmpty() && cuts.peek().gain < penalty) {
      Cut cut = cuts.remove();
      if (after[cut.first] == cut.at && before[cut.end] == cut.at) {
        after[cut.first] = cut.end;
        before[cut.end] = cut.first;
        after[cut.at] = -1;
        before[cut.at] = -1;
        if (cut.first > 0) {
          cuts.add(cut(model, before[cut.first], cut.first, cut.end));
        }
        if (cut.end < size) {
          cuts.add(cut(model, cut.first, cut.end, after[cut.end]));
        }
      }
    }
    List<Segment> segments = new ArrayList<>();
    for (int at = Math.min(size, after[0]), first = 0; first < size; at = after[at]) {
      int end = at == size ? size : mostLikely(model, first, after[at]);
      segments.add(new Segment(first, end));
      first = end;
    }
    return segments;
  }

  /** The first merges see too few elements to place a boundary exactly. */
  private static int mostLikely(Model model, int first, int end) {
    Cut best = cut(model, first, first + 1, end);
    for (int at = first + 2; at < end; at++) {
      Cut cut = cut(model, first, at, end);
      best = cut.gain > best.gain ? cut : best;
    }
    return best.at;
  }

  private static Cut cut(Model model, int first, int at, int end) {
    return new Cut(first, at, end, gain(model, first, at, end));
  }

  /** Returns how much better two segments explain the elements {@code [first, end)} than one. */
  static double gain(Model model, int first, int at, int end) {
    return model.logLikelihood(first, at)
        + model.logLikelihood(at, end)
        - model.logLikelihood(first, end);
  }

  /** Returns the log-likelihood of a count of bad elements among all, at their own rate. */
  static double binomial(int bad, int all) {
    return countTimesLog(bad, all) + countTimesLog(all - bad, all);
  }

  /** Returns the term that a count contributes to the log-likelihood of its own rate. */
  static double countTimesLog(int count, long total) {
    return count == 0 ? 0 : count * StrictMath.log(count / (double) total);
  }
}
