package dev.faultline.workload;

import dev.faultline.random.Distribution;
import dev.faultline.random.Sampler;
import dev.faultline.values.Rate;
import java.time.Duration;
import java.util.List;
import java.util.PrimitiveIterator;
import java.util.function.LongUnaryOperator;
import java.util.stream.LongStream;

/**
 * When the operations of one client are due, one after the other. Times are virtual nanoseconds.
 */
interface Timetable {
  /**
   * When the next is due; {@link OperationSource#NEVER} when none is.
   *
   * @param last when the one before was due or, in a closed loop, ended; at first, the start
   * @param bits its luck
   */
  long after(long last, long bits);

  /**
   * @param client its place among the clients, from 0
   * @param start when they begin
   */
  static Timetable of(WorkloadSettings load, int client, long start) {
    if (load.isClosedLoop()) {
      return gaps(load.think().orElse(new Distribution.Constant(Duration.ZERO)));
    }
    int clients = load.clients();
    double gap = load.rate().map(Rate::meanNanos).orElse(0.0);
    return switch (load.arrivals().orElse(new Arrivals.Poisson())) {
      case Arrivals.Poisson() -> poisson(gap * clients);
      case Arrivals.Constant() -> inTurn(client, clients, turn -> (long) (start + turn * gap));
      case Arrivals.Bursts(Duration on, Duration off) ->
          bursts(gap * clients, on.toNanos(), on.plus(off).toNanos());
      case Arrivals.Curve curve -> new RateCurve(curve, load.rate(), clients);
      case Arrivals.Times(List<Duration> times) when gap > 0 ->
          inTurn(client, clients, repeated(times, gap));
      case Arrivals.Times(List<Duration> times) ->
          inTurn(
              client,
              clients,
              turn ->
                  turn < times.size() ? times.get((int) turn).toNanos() : OperationSource.NEVER);
    };
  }

  private static Timetable gaps(Distribution gaps) {
    Sampler gap = gaps.sampler();
    return (last, bits) -> last + gap.sample(bits);
  }

  private static Timetable poisson(double meanGap) {
    return gaps(new Distribution.Exponential(Duration.ofNanos((long) meanGap)));
  }

  private static Timetable inTurn(int client, int clients, LongUnaryOperator timeOfTurn) {
    PrimitiveIterator.OfLong turns = LongStream.iterate(client, turn -> turn + clients).iterator();
    return (last, bits) -> timeOfTurn.applyAsLong(turns.nextLong());
  }

  /** The times from the first on, again and again, stretched to a mean gap. */
  private static LongUnaryOperator repeated(List<Duration> times, double meanGap) {
    int count = times.size();
    long first = times.getFirst().toNanos();
    double stretch = meanGap * (count - 1) / Math.max(1, times.getLast().toNanos() - first);
    return turn -> {
      int place = (int) (turn % count);
      return Math.round((turn - place) * meanGap + (times.get(place).toNanos() - first) * stretch);
    };
  }

  /** Poisson arrivals by a clock that stands still between bursts. */
  private static Timetable bursts(double meanGap, long on, long period) {
    Timetable within = poisson(meanGap * on / period);
    return (last, bits) -> {
      long next = within.after(last / period * on + Math.min(last % period, on), bits);
      return next / on * period + next % on;
    };
  }
}
