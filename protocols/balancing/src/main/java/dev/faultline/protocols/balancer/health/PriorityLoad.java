package dev.faultline.protocols.balancer.health;

import dev.faultline.values.Share;
import java.util.Arrays;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.IntStream;

/**
 * A priority level's percentage of the requests, and whether it is in panic mode, which ignores
 * host health. Source: Envoy, "Priority levels" and "Panic threshold".
 */
record PriorityLoad(int percent, boolean panics) {
  /**
   * The hosts of a level. {@code draining} includes those that a passive check has taken out;
   * unlike unhealthy and ejected hosts, they do not count towards panic mode.
   */
  record HostCounts(int hosts, int healthy, int draining) {
    int serving() {
      return hosts - draining;
    }

    /** Returns the healthy percentage times the factor, from 1 to 100; 0 if none is healthy. */
    int health(double overprovisioning) {
      return healthy == 0
          ? 0
          : Math.clamp(Math.round(100 * overprovisioning) * healthy / hosts, 1, 100);
    }

    boolean isBelow(Share threshold) {
      return (double) healthy / Math.max(1, serving()) < threshold.value();
    }
  }

  /** Returns the load of each level in priority order. All loads are 0% if no host is eligible. */
  static List<PriorityLoad> of(
      List<HostCounts> levels, double overprovisioning, Share panicThreshold) {
    int[] health = levels.stream().mapToInt(level -> level.health(overprovisioning)).toArray();
    int totalHealth = Math.min(100, Arrays.stream(health).sum());
    Predicate<HostCounts> panics = level -> totalHealth < 100 && level.isBelow(panicThreshold);
    int[] percents =
        levels.stream().allMatch(panics) ? bySize(levels) : distribute(health, totalHealth);
    return IntStream.range(0, levels.size())
        .mapToObj(i -> new PriorityLoad(percents[i], panics.test(levels.get(i))))
        .toList();
  }

  /** Splits the load by level size, as Envoy's {@code recalculateLoadInTotalPanic} does. */
  private static int[] bySize(List<HostCounts> levels) {
    int[] sizes = levels.stream().mapToInt(HostCounts::serving).toArray();
    return distribute(sizes, Arrays.stream(sizes).sum());
  }

  /**
   * Gives each part its percentage of {@code whole}, in order, until 100% is used up. The first
   * nonzero part gets the rounding remainder.
   */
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
