package dev.faultline.workload;

import dev.faultline.values.About;
import dev.faultline.values.Durations;
import dev.faultline.values.Rate;
import dev.faultline.values.Require;
import dev.faultline.values.Spelled;
import java.time.Duration;
import java.util.List;

/** The arrival process of an open loop, which schedules its operations. */
public sealed interface Arrivals {
  /** Returns whether the workload must set a rate; otherwise a rate only scales the arrivals. */
  default boolean needRate() {
    return !(this instanceof Curve || this instanceof Times);
  }

  /** Poisson arrivals, as from many independent users. */
  record Poisson() implements Arrivals {}

  /** Evenly spaced arrivals, assigned to the clients round-robin. */
  record Constant() implements Arrivals {}

  /** Poisson arrivals in bursts separated by pauses; the rate is the mean over both. */
  record Bursts(
      @About("How long a burst lasts.") Duration on,
      @About("How long the pause between bursts lasts.") Duration off)
      implements Arrivals {
    public Bursts {
      Require.positive("on", on);
      Require.notNegative("off", off);
    }

    void requireTimeFor(Rate mean) {
      if (mean.meanNanos() * on.toNanos() < on.plus(off).toNanos()) {
        throw new IllegalArgumentException(
            "arrivals: the rate within a burst must be at most 1000000000/s, but a mean of "
                + mean
                + " needs more");
      }
    }
  }

  /**
   * Poisson arrivals whose rate is interpolated linearly between points, and constant before the
   * first and after the last. Two points at the same time make a step.
   */
  record Curve(List<Point> points) implements Arrivals {
    public Curve {
      points = List.copyOf(points);
      requireSorted(points.stream().map(Point::at).toList());
      if (points.stream().allMatch(point -> point.perSecond() == 0)) {
        throw new IllegalArgumentException("a curve needs at least one rate above 0/s");
      }
    }
  }

  /** The rate of all clients together at one point of a {@link Curve}; it may be 0. */
  record Point(
      @About("The time of this point, from the start of the run.") Duration at,
      @About("The total rate across all clients at that time.") @Spelled("rate") double perSecond) {
    public Point {
      if (!(perSecond >= 0 && Double.isFinite(perSecond))) {
        throw new IllegalArgumentException("rate must be at least 0/s, got " + perSecond);
      }
    }
  }

  /** Arrivals at these times after the start, assigned to the clients round-robin. */
  record Times(List<Duration> times) implements Arrivals {
    public Times {
      times = List.copyOf(times);
      if (times.isEmpty()) {
        throw new IllegalArgumentException("expected at least one time, got none");
      }
      requireSorted(times);
    }
  }

  private static void requireSorted(List<Duration> times) {
    for (int i = 0; i < times.size(); i++) {
      Duration before = i == 0 ? Duration.ZERO : times.get(i - 1);
      if (times.get(i).compareTo(before) < 0) {
        throw new IllegalArgumentException(
            "["
                + i
                + "]: expected times in ascending order, got "
                + Durations.format(times.get(i))
                + " after "
                + Durations.format(before));
      }
    }
  }
}
