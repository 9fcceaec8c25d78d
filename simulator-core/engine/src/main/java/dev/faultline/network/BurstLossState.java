package dev.faultline.network;

import dev.faultline.random.Choices;
import dev.faultline.random.Decision;
import dev.faultline.random.Distribution;
import java.util.HashMap;
import java.util.Map;

/**
 * Tracks which links are in the bad state of burst loss. A link's n-th interval is drawn with the
 * key (link, n), so its state depends only on virtual time, not on the traffic or on other burst
 * settings that applied in between.
 */
final class BurstLossState {
  private record Key(long link, BurstLoss burst) {
    /** Hashes only the link, for speed: most links have a single burst-loss setting. */
    @Override
    public int hashCode() {
      return Long.hashCode(link);
    }
  }

  private static final class Interval {
    private boolean bad;
    private long number;
    private long end;
  }

  private final Choices choices;
  private final Map<Key, Interval> intervals = new HashMap<>();

  BurstLossState(Choices choices) {
    this.choices = choices;
  }

  /** Returns whether the link is in its bad state. Costs one draw per elapsed interval. */
  boolean isBad(long link, BurstLoss burst, long now) {
    if (burst.loss().isNone()) {
      // The recovery phase uses lossless bursts, and may last for thousands of virtual hours.
      return false;
    }
    return advance(
        intervals.computeIfAbsent(new Key(link, burst), key -> new Interval()), link, burst, now);
  }

  private boolean advance(Interval interval, long link, BurstLoss burst, long now) {
    if (interval.end == 0) { // The first use of this link.
      interval.end = length(link, burst, interval);
    }
    while (now >= interval.end) {
      interval.bad = !interval.bad;
      interval.number++;
      interval.end += length(link, burst, interval);
    }
    return interval.bad;
  }

  private long length(long link, BurstLoss burst, Interval interval) {
    long bits = choices.bits(Decision.BURST, link, interval.number, 0);
    Distribution lengths = new Distribution.Exponential(interval.bad ? burst.bad() : burst.good());
    return Math.max(1, lengths.sample(bits));
  }
}
