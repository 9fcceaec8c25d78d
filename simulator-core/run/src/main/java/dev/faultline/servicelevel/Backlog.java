package dev.faultline.servicelevel;

import static dev.faultline.servicelevel.Significance.Z_SCORE;

import dev.faultline.values.BinarySearch;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;

/**
 * The number of open operations that already miss the latency objective, over time. Those that end
 * as losses are left out, because they wait for their timeout however well the system works by
 * then.
 */
final class Backlog {
  private static final int SAMPLES = 100;

  private final long objective;
  private final long until;

  /** When operations entered the backlog, and when they left it; each in time order. */
  private final long[] entries;

  private final long[] exits;

  /** A period in which the backlog kept growing until a peak, and was then worked off. */
  record Growth(Dip dip, long peak) {}

  Backlog(OperationTable table, LatencyObjective latency, long until) {
    int[] rows =
        IntStream.range(0, table.size())
            .filter(row -> !table.isLost(row) || table.wasCutOff(row))
            .filter(row -> table.scheduled(row) >= table.firstSuccess())
            .filter(row -> latency.isMissedBy(table.latency(row)))
            .toArray();
    this.objective = rows.length == 0 ? 0 : latency.nanos();
    this.until = until;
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
   * @param known the other dips, which already time the growth up to their end
   */
  List<Growth> growths(int usual, List<Dip> known) {
    List<Growth> growths = new ArrayList<>();
    int count = BinarySearch.countWhile(entries.length, i -> entries[i] < until);
    for (int first = 0; first < count; first++) {
      if (first >= usual && exitAfter(first, usual) > entries[first]) {
        int last = first;
        while (last + 1 < count && entries[last + 1] < exitAfter(last, usual)) {
          last++;
        }
        long drained = exitAfter(last, usual);
        long peak = peak(first, last, exitAfter(first, usual));
        if (grows(entries[first], peak, drained < until, known)) {
          long end = drained < until ? drained : Dip.NO_END;
          growths.add(new Growth(new Dip(entries[first] - objective, end, false, 0), peak));
        }
        first = last;
      }
    }
    return growths;
  }

  /** Returns when the backlog is down to a size if no operation enters it after this one. */
  private long exitAfter(int entry, int size) {
    return exits[entry - size];
  }

  int sizeAt(long time) {
    return entered(time) - BinarySearch.countWhile(exits.length, i -> exits[i] <= time);
  }

  private int entered(long time) {
    return BinarySearch.countWhile(entries.length, i -> entries[i] <= time);
  }

  /**
   * A queue that can keep up varies like a random walk, with the root of its arrivals. A higher but
   * steady latency raises the backlog once, so that it does not grow in the second half.
   */
  private boolean grows(long start, long peak, boolean isDrained, List<Dip> known) {
    int earlier = BinarySearch.countWhile(known, dip -> dip.from() <= peak);
    long from = Math.max(start, earlier == 0 ? 0 : known.get(earlier - 1).to());
    if (from >= peak) {
      return false;
    }
    int size = sizeAt(peak);
    int half = sizeAt(from + (peak - from) / 2);
    // A run has many chances for an excursion that ends, and only one for that at its end.
    double variance = (isDrained ? 2.0 : 1.0) * (entered(peak) - entered(from));
    return size - sizeAt(from) > Z_SCORE * StrictMath.sqrt(variance)
        && size - half > Z_SCORE * StrictMath.sqrt(size + half);
  }

  /**
   * Returns when the backlog was largest. In a queue, the first operation leaves long before that.
   * Otherwise it may be a plateau, whose highest point could be anywhere, so its end is taken.
   */
  private long peak(int first, int last, long firstExit) {
    int highest = first;
    for (int i = first; i <= last; i++) {
      highest = sizeAt(entries[i]) >= sizeAt(entries[highest]) ? i : highest;
    }
    if (firstExit - entries[first] < (entries[highest] - entries[first]) / 2) {
      return entries[highest];
    }
    int size = sizeAt(entries[highest]);
    int near = last;
    while (sizeAt(entries[near]) < size - Z_SCORE * StrictMath.sqrt(size)) {
      near--;
    }
    return entries[near];
  }
}
