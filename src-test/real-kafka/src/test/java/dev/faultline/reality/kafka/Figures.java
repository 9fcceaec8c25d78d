package dev.faultline.reality.kafka;

import java.util.Map;
import java.util.TreeMap;

/** The result of one trial. */
record Figures(Map<Figure, Double> values) {
  static final Figures NONE = new Figures(Map.of());

  Figures with(Figure figure, double value) {
    Map<Figure, Double> extended = new TreeMap<>(values);
    extended.put(figure, value);
    return new Figures(extended);
  }
}
