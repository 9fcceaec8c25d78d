package dev.faultline.protocols.balancer.health;

import dev.faultline.random.Draws;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/** A few things, each with its chance. */
final class Lottery<T> {
  private final List<T> things = new ArrayList<>();
  private double[] upTo = new double[0];
  private double total;

  /** What has no weight is left out. */
  void add(T thing, double weight) {
    if (weight > 0) {
      things.add(thing);
      total += weight;
      upTo = Arrays.copyOf(upTo, things.size());
      upTo[upTo.length - 1] = total;
    }
  }

  boolean isEmpty() {
    return things.isEmpty();
  }

  T last() {
    return things.getLast();
  }

  T draw(long bits) {
    double point = Draws.unit(bits) * total;
    int place = 0;
    while (place < upTo.length - 1 && point >= upTo[place]) {
      place++;
    }
    return things.get(place);
  }
}
