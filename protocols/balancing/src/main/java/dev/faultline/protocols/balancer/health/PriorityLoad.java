package dev.faultline.protocols.balancer.health;

import dev.faultline.values.Share;
import java.util.Arrays;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.IntStream;

/**
 * What a level gets of the requests. Source: Envoy, "Priority levels" and "Panic threshold".
 *
 * @param panics do they go to its hosts whatever their health?
 */
record PriorityLoad(int percent, boolean panics) {
  /** The hosts of a level. Those that drain are neither healthy nor a reason to panic. */
  record Census(int hosts, int healthy, int draining) {
    int serving() {
      return hosts - draining;
    }

    /** In whole percent; the last healthy host of hundreds still counts. */
    int health(double overprovisioning) {
      return healthy == 0
          ? 0
          : Math.clamp(Math.round(100 * overprovisioning) * healthy / hosts, 1, 100);
    }

    boolean isBelow(Share threshold) {
      return (double) healthy / Math.max(1, serving()) < threshold.value();
    }
  }

  /** For each level, the preferred first. All get 0% where no host may get a request. */
  static List<PriorityLoad> of(List<Census> levels, double overprovisioning, Share panicThreshold) {
    int[] health = levels.stream().mapToInt(level -> level.health(overprovisioning)).toArray();
    int totalHealth = Math.min(100, Arrays.stream(health).sum());
    Predicate<Census> panics = level -> totalHealth < 100 && level.isBelow(panicThreshold);
    int[] percents =
        levels.stream().allMatch(panics) ? bySize(levels) : distribute(health, totalHealth);
    return IntStream.range(0, levels.size())
        .mapToObj(i -> new PriorityLoad(percents[i], panics.test(levels.get(i))))
        .toList();
  }

  /** Envoy's {@code recalculateLoadInTotalPanic}. */
  private static int[] bySize(List<Census> levels) {
    int[] sizes = levels.stream().mapToInt(Census::serving).toArray();
    return distribute(sizes, Arrays.stream(sizes).sum());
  }

  /** Each takes its part while there is some left; the first gets what rounding leaves. */
  private static int[] distribute(int[] parts, int whole) {
    int[] percents = new int[parts.length];
    if (whole > 0) {
      int left = 100;
      for (int i = 0; i < parts.length; i++) {
        percents[i] = Math.min(left, (int) Math.round(100.0 * parts[i] / whole));
        left -= percents[i];
      }
      int first = IntStream.range(0, parts.length).filter(i -> parts[i] > 0).min().orElseThrow();
      percents[first] += left;
    }
    return percents;
  }
}
