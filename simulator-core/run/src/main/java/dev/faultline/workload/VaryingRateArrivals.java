package dev.faultline.workload;

import dev.faultline.random.Distribution;
import dev.faultline.random.RandomValues;
import dev.faultline.values.Rate;
import java.util.List;
import java.util.Optional;

/**
 * Schedules Poisson arrivals whose rate changes over time, by the inversion method: the next
 * arrival comes when the area under the rate curve has grown by an exponentially distributed
 * amount. Each arrival thus takes one random number, whatever the curve.
 */
final class VaryingRateArrivals implements ArrivalSchedule {
  private static final double NANOS_PER_SECOND = 1e9;

  private final List<Arrivals.Point> points;

  /** Converts a rate on the curve to one client's operations per nanosecond. */
  private final double scale;

  /** The index of the first point of the rate curve that is still in the future. */
  private int next;

  VaryingRateArrivals(Arrivals.Curve curve, Optional<Rate> peak, int clients) {
    this.points = curve.points();
    double highest = points.stream().mapToDouble(Arrivals.Point::perSecond).max().orElseThrow();
    this.scale =
        peak.map(rate -> rate.perSecond() / highest).orElse(1.0) / NANOS_PER_SECOND / clients;
  }

  @Override
  public long after(long last, long bits) {
    double area = -StrictMath.log(RandomValues.openUnit(bits));
    long time = last;
    for (; next < points.size(); next++) {
      long length = at(next) - time;
      if (length > 0) {
        double slope = next == 0 ? 0 : (rate(next) - rate(next - 1)) / (at(next) - at(next - 1));
        double rate = rate(next) - slope * length;
        double whole = (rate + rate(next)) / 2 * length;
        if (area < whole) {
          return time + Math.min(length, untilArea(area, rate, slope));
        }
        area -= whole;
        time += length;
      }
    }
    double rate = rate(points.size() - 1);
    return rate == 0
        ? OperationSource.NEVER
        : time + Math.min(Distribution.MAX_NANOS, untilArea(area, rate, 0));
  }

  /** Solves rate·t + slope·t²/2 = area, in a form that is stable for a slope of 0. */
  private static long untilArea(double area, double rate, double slope) {
    return (long)
        (2 * area / (rate + StrictMath.sqrt(Math.max(0, rate * rate + 2 * slope * area))));
  }

  private long at(int point) {
    return points.get(point).at().toNanos();
  }

  private double rate(int point) {
    return points.get(point).perSecond() * scale;
  }
}
