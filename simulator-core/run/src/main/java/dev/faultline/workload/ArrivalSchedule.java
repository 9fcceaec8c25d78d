package dev.faultline.workload;

import dev.faultline.random.Distribution;
import dev.faultline.random.Sampler;
import dev.faultline.values.Rate;
import java.time.Duration;
import java.util.List;
import java.util.PrimitiveIterator;
import java.util.function.LongUnaryOperator;
import java.util.stream.LongStream;

/** Computes the scheduled times of one client's operations, in virtual nanoseconds. */
interface ArrivalSchedule {
  /**
   * Returns the scheduled time of the client's next operation; {@link OperationSource#NEVER} if
   * there is none.
   *
   * @param last the previous scheduled time or, in a closed loop, completion; initially the start
   * @param bits the random bits from which the time is sampled
   */
  long after(long last, long bits);

  /** Creates the schedule of the client at this index, from 0, beginning at time {@code start}. */
  static ArrivalSchedule of(WorkloadSettings load, int client, long start) {
    if (load.isClosedLoop()) {
      return gaps(load.think().orElse(new Distribution.Constant(Duration.ZERO)));
    }
    int clients = load.clients();
    double gap = load.rate().map(Rate::meanNanos).orElse(0.0);
    return switch (load.arrivals().orElse(new Arrivals.Poisson())) {
      case Arrivals.Poisson() -> poisson(gap * clients);
      case Arrivals.Constant() -> roundRobin(client, clients, turn -> (long) (start + turn * gap));
      case Arrivals.Bursts(Duration on, Duration off) ->
          bursts(gap * clients, on.toNanos(), on.plus(off).toNanos());
      case Arrivals.Curve curve -> new VaryingRateArrivals(curve, load.rate(), clients);
      case Arrivals.Times(List<Duration> times) when gap > 0 ->
          roundRobin(client, clients, repeated(times, gap));
      case Arrivals.Times(List<Duration> times) ->
          roundRobin(
              client,
              clients,
              turn ->
                  turn < times.size() ? times.get((int) turn).toNanos() : OperationSource.NEVER);
    };
  }

  private static ArrivalSchedule gaps(Distribution gaps) {
    Sampler gap = gaps.sampler();
    return (last, bits) -> last + gap.sample(bits);
  }

  private static ArrivalSchedule poisson(double meanGap) {
    return gaps(new Distribution.Exponential(Duration.ofNanos((long) meanGap)));
  }

  private static ArrivalSchedule roundRobin(int client, int clients, LongUnaryOperator timeOfTurn) {
    PrimitiveIterator.OfLong turns = LongStream.iterate(client, turn -> turn + clients).iterator();
    return (last, bits) -> timeOfTurn.applyAsLong(turns.nextLong());
  }

  /** Maps operation numbers to times by repeating the listed times, scaled to the mean gap. */
  private static LongUnaryOperator repeated(List<Duration> times, double meanGap) {
    int count = times.size();
    long first = times.getFirst().toNanos();
    double stretch = meanGap * (count - 1) / Math.max(1, times.getLast().toNanos() - first);
    return turn -> {
      int place = (int) (turn % count);
      return Math.round((turn - place) * meanGap + (times.get(place).toNanos() - first) * stretch);
    };
  }

  /** Returns Poisson arrivals that occur only in the first {@code on} nanoseconds of a period. */
  private static ArrivalSchedule bursts(double meanGap, long on, long period) {
    ArrivalSchedule within = poisson(meanGap * on / period);
    return (last, bits) -> {
      long next = within.after(last / period * on + Math.min(last % period, on), bits);
      return next / on * period + next % on;
    };
  }
}
