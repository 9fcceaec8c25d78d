package dev.faultline.protocols.balancer.health;

import dev.faultline.random.RandomValues;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/** A weighted random choice among a few items. */
final class WeightedChoice<T> {
  private final List<T> items = new ArrayList<>();
  private double[] cumulativeWeights = new double[0];
  private double total;

  /** Adds an item, unless its weight is 0. */
  void add(T item, double weight) {
    if (weight > 0) {
      items.add(item);
      total += weight;
      cumulativeWeights = Arrays.copyOf(cumulativeWeights, items.size());
      cumulativeWeights[cumulativeWeights.length - 1] = total;
    }
  }

  boolean isEmpty() {
    return items.isEmpty();
  }

  T last() {
    return items.getLast();
  }

  T draw(long bits) {
    double point = RandomValues.unit(bits) * total;
    int index = 0;
    while (index < cumulativeWeights.length - 1 && point >= cumulativeWeights[index]) {
      index++;
    }
    return items.get(index);
  }
}
