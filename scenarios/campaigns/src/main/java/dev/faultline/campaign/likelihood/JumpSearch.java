package dev.faultline.campaign.likelihood;

import dev.faultline.random.Decision;
import dev.faultline.random.EventFork;
import dev.faultline.reports.page.Likelihood.Point;
import java.util.BitSet;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Measures the curve, and finds the events at which it jumps. Wherever the share rises between two
 * points, {@link RiseLocator} proposes an event, and a sequential test with new salts confirms or
 * rejects it. The events before and after it become points, and the search goes on beside them.
 */
final class JumpSearch {
  /** The number of forks that each point has if the budget allows it. */
  static final int FULL_SAMPLE = 30;

  private static final int LEAST_SAMPLE = 8;
  private static final int MAX_SAMPLE = 120;

  /** The sizes through which a sample grows. They are few, because each is a chance to err. */
  private static final int[] SAMPLE_SIZES = {LEAST_SAMPLE, 15, FULL_SAMPLE, 60, MAX_SAMPLE};

  /** The least rise between two points that is searched. */
  private static final double LEAST_RISE = 0.25;

  /** The distance between two confidence intervals that allows for the many tests of a search. */
  private static final double LEAST_GAP = 0.05;

  /** With fewer forks left, points at regular distances tell more than a search would. */
  private static final int LEAST_FORKS_PER_JUMP = 40;

  private static final int REGULAR_INTERVALS = 4;
  private static final int SALTS_PER_DECISION = 8;

  private final ForkSampler sampler;
  private final RiseLocator locator;
  private final NavigableMap<Long, Sample> samples = new TreeMap<>();

  /** The proposed events; each is a point, and so is the event before it. */
  private final Set<Long> candidates = new TreeSet<>();

  /** The ends of the intervals in which no event draws a value, so that a rise is noise. */
  private final Set<Long> constant = new TreeSet<>();

  /** For each jump, the share of failing forks if only one kind of its draws is redrawn. */
  private final Map<Long, Map<Decision, Point>> redrawn = new HashMap<>();

  /** The first salt of the latest test; regular points have the salts from 0. */
  private long testSalt;

  /** The outcomes at one point, for consecutive salts. */
  private record Sample(long firstSalt, int forks, BitSet failed) {
    static Sample empty(long firstSalt) {
      return new Sample(firstSalt, 0, new BitSet());
    }
  }

  JumpSearch(ForkSampler sampler) {
    this.sampler = sampler;
    this.locator = new RiseLocator(sampler);
  }

  /**
   * Searches with small samples first, so that a small budget goes to the largest jump, and then
   * with full ones, until no rise is left or the budget is spent.
   */
  void search() {
    do {
      if (!grow(0)) {
        return;
      }
    } while (point(0).share() == 1 && forks(0) < FULL_SAMPLE);
    // If all forks fail from the start, no event is left that could raise the share.
    if (point(0).share() == 1 || !growTo(sampler.lastEvent(), LEAST_SAMPLE)) {
      return;
    }
    boolean goesOn = sampler.remaining() < LEAST_FORKS_PER_JUMP || searchRises();
    goesOn = goesOn && growAllTo(LEAST_SAMPLE) && searchRises();
    // Each search may add points with small samples, which can hide a rise.
    while (goesOn && samples.keySet().stream().anyMatch(event -> forks(event) < FULL_SAMPLE)) {
      goesOn = growAllTo(FULL_SAMPLE) && searchRises();
    }
  }

  /** Grows the known points, and some at regular distances, which can reveal a fall and a rise. */
  private boolean growAllTo(int size) {
    Set<Long> events = new TreeSet<>(samples.keySet());
    for (int i = 1; i < REGULAR_INTERVALS; i++) {
      events.add(sampler.lastEvent() * i / REGULAR_INTERVALS);
    }
    return events.stream().allMatch(event -> growTo(event, size));
  }

  /** Works on the open intervals, the steepest first; returns false if the budget ends. */
  private boolean searchRises() {
    for (Optional<Long> end = nextInterval(); end.isPresent(); end = nextInterval()) {
      long to = end.get();
      long from = samples.lowerKey(to);
      boolean needsForks =
          candidates.contains(to) || (!separates(to) && forks(smaller(from, to)) < FULL_SAMPLE);
      if (!(needsForks ? growBoth(from, to) : propose(from, to))) {
        return false;
      }
      jumps().forEach(event -> redrawn.computeIfAbsent(event, this::redrawEachKind));
    }
    return true;
  }

  private Optional<Long> nextInterval() {
    return samples.tailMap(0L, false).keySet().stream()
        .filter(this::isOpen)
        .max(Comparator.comparing(this::isPromising).thenComparingDouble(this::rise));
  }

  /** Returns whether a test that has begun should be finished before another search. */
  private boolean isPromising(long end) {
    return candidates.contains(end) && rise(end) >= LEAST_RISE;
  }

  /** Returns whether the interval that ends at a point has a rise that is not yet decided. */
  private boolean isOpen(long end) {
    if (!candidates.contains(end)) {
      return rise(end) >= LEAST_RISE && !constant.contains(end);
    }
    return !separates(end)
        && rise(end) >= LEAST_RISE / 2
        && forks(smaller(end - 1, end)) < MAX_SAMPLE;
  }

  private double rise(long end) {
    return point(end).share() - point(samples.lowerKey(end)).share();
  }

  private boolean separates(long end) {
    return point(end).low() - point(samples.lowerKey(end)).high() >= LEAST_GAP;
  }

  /**
   * Locates the rise in an interval, and begins its test. The interval was chosen for the samples
   * at its ends, which therefore overestimate the rise, and are replaced if they are needed again.
   */
  private boolean propose(long from, long to) {
    OptionalLong located = locator.locate(point(from), point(to), 2 * LEAST_SAMPLE);
    if (located.isEmpty()) {
      constant.add(to);
      return true;
    }
    long event = located.getAsLong();
    // The sample of an adjacent candidate stays, so that its test is not undone. Both sides have
    // the same salts, so that their forks differ only in the draws of the event.
    boolean keepsBefore = candidates.contains(event - 1);
    boolean keepsAfter = candidates.contains(event + 1);
    testSalt += MAX_SAMPLE;
    Sample fresh =
        Sample.empty(
            keepsBefore || keepsAfter ? at(keepsBefore ? event - 1 : event).firstSalt() : testSalt);
    if (!(keepsBefore || extend(event - 1, fresh)) || !(keepsAfter || extend(event, fresh))) {
      return false;
    }
    candidates.add(event);
    return true;
  }

  private long smaller(long one, long other) {
    return forks(one) <= forks(other) ? one : other;
  }

  /** Grows the smaller of two samples, and the other one to the same size. */
  private boolean growBoth(long one, long other) {
    long first = smaller(one, other);
    return grow(first) && growTo(first == one ? other : one, forks(first));
  }

  private boolean growTo(long event, int size) {
    while (forks(event) < size) {
      if (!grow(event)) {
        return false;
      }
    }
    return true;
  }

  private boolean grow(long event) {
    return extend(event, at(event));
  }

  /** Brings a sample to the next size, and stores it; returns false if the budget ends. */
  private boolean extend(long event, Sample known) {
    int size = IntStream.of(SAMPLE_SIZES).filter(next -> next > known.forks()).min().orElseThrow();
    Optional<BitSet> added =
        sampler.failing(
            IntStream.range(known.forks(), size)
                .mapToObj(index -> List.of(fork(event, known.firstSalt() + index)))
                .toList());
    added.ifPresent(outcomes -> {
      BitSet failed = (BitSet) known.failed().clone();
      outcomes.stream().forEach(index -> failed.set(known.forks() + index));
      samples.put(event, new Sample(known.firstSalt(), size, failed));
    });
    return added.isPresent();
  }

  private static EventFork fork(long event, long salt) {
    return new EventFork(event, salt, Optional.empty());
  }

  private Sample at(long event) {
    return samples.getOrDefault(event, Sample.empty(0));
  }

  private int forks(long event) {
    return at(event).forks();
  }

  Point point(long event) {
    return Point.of(event, sampler.time(event), at(event).failed().cardinality(), forks(event));
  }

  List<Point> curve() {
    return samples.keySet().stream().map(this::point).toList();
  }

  /** Returns the events of the confirmed jumps, in order. */
  List<Long> jumps() {
    return candidates.stream().filter(this::separates).toList();
  }

  /**
   * Returns the kinds of decision that cause the jump at an event, as far as they are known. Any
   * other draw changes later timing too, so a kind counts only if redrawing it clearly lowers the
   * share.
   */
  List<Decision> decisions(long event) {
    List<Decision> drawn = sampler.decisions(event);
    if (drawn.size() < 2) {
      return drawn;
    }
    return redrawn.getOrDefault(event, Map.of()).entrySet().stream()
        .filter(kind -> kind.getValue().high() < point(event).low())
        .map(Map.Entry::getKey)
        .toList();
  }

  /** Takes salts that fail only if an event keeps its draws, and redraws one kind at a time. */
  private Map<Decision, Point> redrawEachKind(long event) {
    List<Decision> drawn = sampler.decisions(event);
    Sample before = at(event - 1);
    Sample after = at(event);
    List<Long> salts =
        after.failed().stream()
            .filter(index -> before.firstSalt() == after.firstSalt() && index < before.forks())
            .filter(index -> !before.failed().get(index))
            .limit(SALTS_PER_DECISION)
            .mapToObj(index -> after.firstSalt() + index)
            .toList();
    Map<Decision, Point> shares = new EnumMap<>(Decision.class);
    if (drawn.size() < 2 || salts.isEmpty()) {
      return shares;
    }
    for (Decision kind : drawn) {
      sampler
          .failing(
              salts.stream()
                  .map(salt ->
                      List.of(new EventFork(event - 1, salt, Optional.of(kind)), fork(event, salt)))
                  .toList())
          .map(failed -> Point.of(event, sampler.time(event), failed.cardinality(), salts.size()))
          .ifPresent(share -> shares.put(kind, share));
    }
    return shares;
  }

  /** Returns forks that did not fail, the latest first. */
  List<EventFork> passingForks() {
    Stream<EventFork> ofPoints =
        samples.keySet().stream()
            .filter(event -> point(event).share() < 1)
            .map(event -> fork(event, at(event).firstSalt() + at(event).failed().nextClearBit(0)));
    return Stream.concat(ofPoints, locator.passing().stream())
        .sorted(Comparator.comparingLong(EventFork::after).reversed())
        .toList();
  }
}
