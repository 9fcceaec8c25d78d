package dev.faultline.program.kernel;

import dev.faultline.trace.CallSite;
import dev.faultline.trace.CallSite.Call;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Samples the calls of a process for a profile. It reports a site whenever the estimated number of
 * its calls has doubled, so a rare site is as well known as a frequent one.
 *
 * <p>Walking a stack costs more than a small event. So ever fewer calls of a kind are sampled,
 * except for the next few after new code, a new site or a change of a directory.
 */
final class CallSiteSampler {
  private static final int WALKS_AFTER_DISCOVERY = 4;

  /** The calls of a kind that are sampled each time their number grows by a factor of e. */
  private static final int WALKS_PER_GROWTH = 5;

  /** A switch point is busy once it has been passed more often. */
  private static final int BUSY = 16;

  private final BlockCoverage coverage;
  private final Map<Call, Kind> kinds = new EnumMap<>(Call.class);
  private final Map<CallSite, Counter> calls = new HashMap<>();
  private final Map<String, Counter> beforeSwitch = new HashMap<>();
  private final Map<String, Counter> afterSwitch = new HashMap<>();
  private List<CallSite> unreported = new ArrayList<>();
  private int knownBlocks;
  private int eagerWalks;

  /** The number of switch points since new code has run. */
  private long sinceNewCode;

  private static final class Kind {
    private long calls;
    private long skipped;
  }

  private static final class Counter {
    private long count;

    /** Adds to the count, and returns how many powers of two it has passed. */
    int add(long weight) {
      int before = Long.numberOfLeadingZeros(count);
      count += weight;
      return before - Long.numberOfLeadingZeros(count);
    }

    /** Adds 1, and returns whether the count is now a power of two. */
    boolean increment() {
      count++;
      return (count & (count - 1)) == 0;
    }
  }

  CallSiteSampler(BlockCoverage coverage) {
    this.coverage = coverage;
  }

  /** Counts a call, and returns how many calls it stands for if it is sampled, or else 0. */
  long weigh(Call call) {
    Kind kind = kinds.computeIfAbsent(call, first -> new Kind());
    kind.calls++;
    noticeNewCode();
    if (call == Call.CREATE || call == Call.RENAME || call == Call.DELETE) {
      eagerWalks = WALKS_AFTER_DISCOVERY;
    }
    if (eagerWalks > 0) {
      eagerWalks--;
      return 1;
    }
    if (++kind.skipped <= kind.calls / WALKS_PER_GROWTH) {
      return 0;
    }
    long weight = kind.skipped;
    kind.skipped = 0;
    return weight;
  }

  void add(CallSite site, long weight) {
    if (!calls.containsKey(site)) {
      eagerWalks = WALKS_AFTER_DISCOVERY;
    }
    for (int i = counter(calls, site).add(weight); i > 0; i--) {
      unreported.add(site);
    }
  }

  /**
   * Counts a switch point by its frame alone. Returns whether its stack should be added too: a busy
   * one that follows new code, such as the lock of a shared helper, probably has a new caller.
   */
  boolean addSwitchPoint(String frame, CallSite.Point when) {
    Counter passes = counter(when == CallSite.Point.BEFORE ? beforeSwitch : afterSwitch, frame);
    if (passes.increment()) {
      unreported.add(new CallSite(Call.SWITCH_POINT, when, List.of(frame)));
    }
    noticeNewCode();
    sinceNewCode++;
    return sinceNewCode <= WALKS_AFTER_DISCOVERY && passes.count > BUSY;
  }

  private void noticeNewCode() {
    if (knownBlocks != coverage.size()) {
      knownBlocks = coverage.size();
      eagerWalks = WALKS_AFTER_DISCOVERY;
      sinceNewCode = 0;
    }
  }

  /** The first compiler makes {@code computeIfAbsent} much slower than {@code get}. */
  private static <K> Counter counter(Map<K, Counter> counters, K key) {
    Counter known = counters.get(key);
    return known != null ? known : counters.computeIfAbsent(key, first -> new Counter());
  }

  List<CallSite> takeNew() {
    if (unreported.isEmpty()) {
      return List.of();
    }
    List<CallSite> taken = unreported;
    unreported = new ArrayList<>();
    return taken;
  }
}
