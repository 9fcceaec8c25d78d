package dev.faultline.reality.kafka;

import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;

/** The result of one trial. */
record Figures(Map<Figure, Double> values) {
  static final Figures NONE = new Figures(Map.of());

  /** Half of {@code replica.fetch.backoff.ms}. */
  private static final double LONG_GAP_SECONDS = 0.5;

  Figures with(Figure figure, double value) {
    Map<Figure, Double> extended = new TreeMap<>(values);
    extended.put(figure, value);
    return new Figures(extended);
  }

  /**
   * In a handover a follower either backs off or does not. The median of such gaps jumps between
   * the two modes, so this replaces the gap with each mode, their share and the mean.
   */
  Figures withGapByMode() {
    Map<Figure, Double> others = new TreeMap<>(values);
    double gap = Objects.requireNonNull(others.remove(Figure.ACK_GAP));
    boolean isLong = gap >= LONG_GAP_SECONDS;
    return new Figures(others)
        .with(isLong ? Figure.LONG_ACK_GAP : Figure.SHORT_ACK_GAP, gap)
        .with(Figure.LONG_ACK_GAP_SHARE, isLong ? 1 : 0)
        .with(Figure.MEAN_ACK_GAP, gap);
  }
}
