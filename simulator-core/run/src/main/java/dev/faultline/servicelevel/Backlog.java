package dev.faultline.servicelevel;

import static dev.faultline.servicelevel.Significance.Z_SCORE;

import dev.faultline.values.BinarySearch;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.LongUnaryOperator;
import java.util.stream.IntStream;

/**
 * The number of open operations that already miss the latency objective, over time. Those that end
 * as losses are left out, because they wait for their timeout however well the system works by
 * then.
 */
final class Backlog {
  private static final int SAMPLES = 100;

  /** Fewer operations cannot show growth, so that they need no test. */
  static final int MIN_SIZE = 20;

  /** Waits have grown if they are this many times as long as before. */
  private static final double LONGER = 1.25;

  /** The waits of a queue that can keep up hardly rise in so many steps in a row. */
  private static final int STEPS = 12;

  /** A rise is levelling off if its second half is less than this share of its first. */
  private static final double STEADY = 0.75;

  private final long objective;
  private final FaultTimeline faults;
  private final long until;
  private final boolean isClosedLoop;

  /** When operations entered the backlog, and when they left it; each in time order. */
  private final long[] entries;

  private final long[] exits;

  /** A period in which the backlog kept growing until a peak, and was then worked off. */
  record Growth(Dip dip, long peak) {}

  Backlog(
      OperationTable table, LatencyObjective latency, FaultTimeline faults, boolean isClosedLoop) {
    int[] late =
        IntStream.range(table.rowAt(table.firstSuccess()), table.size())
            .filter(row -> latency.isMissedBy(table.latency(row)))
            .toArray();
    long longest =
        IntStream.of(late)
            .filter(row -> !table.isLost(row))
            .mapToLong(table::latency)
            .max()
            .orElse(0);
    // An operation that the end cut off after much longer than any success was lost, not queued.
    int[] rows =
        IntStream.of(late)
            .filter(row ->
                !table.isLost(row) || (table.wasCutOff(row) && table.latency(row) <= 2 * longest))
            .toArray();
    this.objective = rows.length == 0 ? 0 : latency.nanos();
    this.faults = faults;
    this.isClosedLoop = isClosedLoop;
    this.until = faults.until();
    this.entries = IntStream.of(rows).mapToLong(row -> table.scheduled(row) + objective).toArray();
    this.exits =
        IntStream.of(rows)
            .mapToLong(row -> table.isLost(row) ? Dip.NO_END : table.ended(row))
            .sorted()
            .toArray();
  }

  boolean isEmpty() {
    return entries.length == 0;
  }

  /**
   * Returns the first decile of its size, which is above 0 if many operations are slow by nature.
   */
  int usualSize() {
    return IntStream.range(0, SAMPLES)
        .map(i -> sizeAt(until / SAMPLES * i))
        .sorted()
        .toArray()[SAMPLES / 10];
  }

  /**
   * Returns the periods above a usual size in which the backlog kept growing, in time order.
   *
   * @param outages the periods without service, in which any backlog grows
   * @param losses the other periods in which operations were lost
   */
  List<Growth> growths(int usual, List<Dip> outages, List<Dip> losses) {
    List<Growth> growths = new ArrayList<>();
    int count = BinarySearch.countWhile(entries.length, i -> entries[i] < until);
    for (int first = 0; first < count; first++) {
      if (first >= usual && exitAfter(first, usual) > entries[first]) {
        int last = lastOfExcursion(first, count, usual);
        long drained = exitAfter(last, usual);
        growth(first, last, drained, outages).ifPresent(growths::add);
        // A second rise, as after a failover, can stay below the peak that ended in losses.
        List<Dip> within = Dip.overlapping(entries[first], entries[last], losses);
        if (!within.isEmpty()) {
          growth(entered(within.getLast().to()), last, drained, outages).ifPresent(growths::add);
        }
        first = last;
      }
    }
    return growths;
  }

  /** Tests the part of an excursion between two entries. */
  private Optional<Growth> growth(int first, int last, long drained, List<Dip> outages) {
    if (last - first < MIN_SIZE) {
      return Optional.empty();
    }
    long peak = peak(first, last);
    if (!grows(filled(entries[first], peak), peak, drained < until, outages)) {
      return Optional.empty();
    }
    Dip dip = new Dip(entries[first] - objective, drained < until ? drained : Dip.NO_END, false, 0);
    return Optional.of(new Growth(dip, peak));
  }

  /**
   * Until the first of its operations ends, the backlog of a slower system rises like a queue.
   * Returns that time if enough end afterwards to tell the two apart, and otherwise the start.
   */
  private long filled(long start, long peak) {
    int first = exited(start);
    return exited(peak) - first < MIN_SIZE ? start : exits[first];
  }

  /** Returns when the backlog first has at most a size, from a time on. */
  long drainedFrom(long time, int size) {
    return sizeAt(time) <= size
        ? time
        : exitAfter(lastOfExcursion(entered(time) - 1, entries.length, size), size);
  }

  /** Returns the last entry, below a count, before the backlog is down to a size again. */
  private int lastOfExcursion(int entry, int count, int size) {
    int last = entry;
    while (last + 1 < count && entries[last + 1] < exitAfter(last, size)) {
      last++;
    }
    return last;
  }

  /** Returns when the backlog is down to a size if no operation enters it after this one. */
  private long exitAfter(int entry, int size) {
    return exits[entry - size];
  }

  int sizeAt(long time) {
    return entered(time) - exited(time);
  }

  private int exited(long time) {
    return BinarySearch.countWhile(exits.length, i -> exits[i] <= time);
  }

  private int entered(long time) {
    return BinarySearch.countWhile(entries.length, i -> entries[i] <= time);
  }

  /** Tests each stretch between the outages. */
  private boolean grows(long start, long peak, boolean isDrained, List<Dip> outages) {
    long from = start;
    for (Dip dip : BinarySearch.since(start, outages, Dip::to)) {
      if (dip.from() >= peak) {
        break;
      }
      if (grows(from, dip.from(), isDrained)) {
        return true;
      }
      from = dip.to();
    }
    return grows(from, peak, isDrained);
  }

  /**
   * A queue that can keep up varies like a random walk, with the root of its arrivals. A higher but
   * steady latency raises the backlog once, so that it is much the same in the first and last
   * third. If the load rises, so does that backlog, but not its waits.
   */
  private boolean grows(long from, long to, boolean isDrained) {
    if (from >= to) {
      return false;
    }
    if (!isDrained && !isClosedLoop && waitsRiseSteadily(from, to)) {
      return true;
    }
    // A run has many chances for an excursion that ends, and only one for that at its end.
    double variance = (isDrained ? 2.0 : 1.0) * (entered(to) - entered(from));
    double early = meanSize(from, from + (to - from) / 3) - sizeAt(from);
    double late = meanSize(to - (to - from) / 3, to) - sizeAt(from);
    return sizeAt(to) - sizeAt(from) > Z_SCORE * StrictMath.sqrt(variance)
        && late > 2 * early
        && late - early > Z_SCORE * StrictMath.sqrt(2 * Math.max(late, late + early))
        && waitsLonger(from, to, 0);
  }

  /**
   * Regular arrivals and work vary much less than a random walk, so that even a small queue can
   * show its growth.
   */
  private boolean waitsRiseSteadily(long from, long to) {
    long step = (to - from) / STEPS;
    double[] waits =
        IntStream.range(0, STEPS)
            .mapToDouble(i -> mean(from + i * step, from + (i + 1) * step, this::oldestAgeAt))
            .toArray();
    return exited(to) - exited(from) >= MIN_SIZE
        && IntStream.range(1, STEPS).allMatch(i -> waits[i] > waits[i - 1])
        && waits[STEPS - 1] - waits[STEPS / 2] >= STEADY * (waits[STEPS / 2 - 1] - waits[0])
        && waitsLonger(from, to, 1);
  }

  /** Returns whether waits are longer in the last third of a period than in an earlier one. */
  boolean waitsLonger(long from, long to, int earlierThird) {
    long third = (to - from) / 3;
    long start = from + earlierThird * third;
    return mean(to - third, to, this::oldestAgeAt)
        > LONGER * mean(start, start + third, this::oldestAgeAt);
  }

  /** Returns for how long the head of the backlog has been in it, if it is a queue. */
  long oldestAgeAt(long time) {
    int size = sizeAt(time);
    return size <= 0 ? 0 : time - entries[entered(time) - size];
  }

  /**
   * Returns when the backlog was largest. On a plateau that could be anywhere, so it is its end.
   */
  private long peak(int first, int last) {
    int highest = first;
    for (int i = first; i <= last; i++) {
      highest = sizeAt(entries[i]) >= sizeAt(entries[highest]) ? i : highest;
    }
    if (!faults.isAnyActiveAt(entries[last] - objective)) {
      // No fault explains a higher latency any more, so a plateau is a queue that drains slowly.
      double high = sizeAt(entries[highest]) - StrictMath.sqrt(sizeAt(entries[highest]));
      return IntStream.rangeClosed(first, highest)
          .mapToLong(i -> entries[i])
          .filter(at -> sizeAt(at) >= high)
          .findFirst()
          .orElseThrow();
    }
    long time = entries[highest];
    long third = (entries[last] - time) / 3;
    double noise = Z_SCORE * StrictMath.sqrt(sizeAt(time));
    boolean falls =
        meanSize(time, time + third) - meanSize(entries[last] - third, entries[last]) > noise;
    return falls ? time : entries[last];
  }

  private double meanSize(long from, long to) {
    return mean(from, to, this::sizeAt);
  }

  private static double mean(long from, long to, LongUnaryOperator atTime) {
    return IntStream.range(0, SAMPLES)
        .mapToLong(i -> atTime.applyAsLong(from + (to - from) / SAMPLES * i))
        .average()
        .orElseThrow();
  }
}
