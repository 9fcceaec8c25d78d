package dev.faultline.reality.kafka;

import java.util.List;
import java.util.Objects;
import java.util.Optional;

/** One figure over the trials that have it: its median and range, or its mean and 95% interval. */
record Summary(double value, double low, double high, int trials) {
  static Optional<Summary> of(List<Figures> trials, Figure figure) {
    List<Double> sorted =
        trials.stream()
            .map(trial -> trial.values().get(figure))
            .filter(Objects::nonNull)
            .sorted()
            .toList();
    if (sorted.isEmpty()) {
      return Optional.empty();
    }
    return Optional.of(figure.isMean() ? mean(sorted) : median(sorted));
  }

  private static Summary median(List<Double> sorted) {
    int count = sorted.size();
    double median = (sorted.get((count - 1) / 2) + sorted.get(count / 2)) / 2;
    return new Summary(median, sorted.getFirst(), sorted.getLast(), count);
  }

  /** The interval is the normal approximation, which needs some dozens of trials. */
  private static Summary mean(List<Double> values) {
    int count = values.size();
    double mean = values.stream().mapToDouble(each -> each).sum() / count;
    double squares = values.stream().mapToDouble(each -> (each - mean) * (each - mean)).sum();
    double margin = 1.96 * Math.sqrt(squares / (count - 1) / count);
    return new Summary(mean, mean - margin, mean + margin, count);
  }
}
