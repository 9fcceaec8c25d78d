package dev.faultline.reality.kafka;

import java.util.List;
import java.util.Objects;
import java.util.Optional;

/** One figure over the trials that have it. */
record Summary(double median, double min, double max, int trials) {
  static Optional<Summary> of(List<Figures> trials, Figure figure) {
    List<Double> sorted =
        trials.stream()
            .map(trial -> trial.values().get(figure))
            .filter(Objects::nonNull)
            .sorted()
            .toList();
    int count = sorted.size();
    if (count == 0) {
      return Optional.empty();
    }
    double median = (sorted.get((count - 1) / 2) + sorted.get(count / 2)) / 2;
    return Optional.of(new Summary(median, sorted.getFirst(), sorted.getLast(), count));
  }
}
