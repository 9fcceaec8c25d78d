package dev.faultline.campaign.likelihood;

import dev.faultline.random.Decision;
import dev.faultline.random.EventFork;
import dev.faultline.reports.page.Likelihood.Point;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Comparator;
import java.util.List;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.IntStream;

/**
 * Finds the events at which the share of failing futures jumps, by bisection. All points use the
 * same salts, so that two neighbours differ only in the draws between them.
 */
final class JumpSearch {
  /** The number of forks that are run at a time at one point. */
  static final int BATCH = 30;

  /** The least rise of the share that is bisected. */
  static final double LEAST_RISE = 0.25;

  private static final int INITIAL_INTERVALS = 4;
  private static final int MAX_CONFIRMING_BATCHES = 4;
  private static final int SALTS_PER_DECISION = 8;

  private final FailingRun run;
  private final Futures futures;
  private final NavigableMap<Long, Samples> samples = new TreeMap<>();

  /** The events whose rise was tested with fresh salts. */
  private final Set<Long> tested = new TreeSet<>();

  /** The outcomes at one point; the salt of a fork is its index. */
  private static final class Samples {
    private final BitSet failed = new BitSet();
    private int forks;
  }

  JumpSearch(FailingRun run, Futures futures) {
    this.run = run;
    this.futures = futures;
  }

  /** Measures points until no steep interval is left, or the budget is spent. */
  void search() {
    // If all forks fail from the start, no event is left that could raise the share.
    if (!measure(0, BATCH) || point(0).failed() == BATCH) {
      return;
    }
    for (int i = INITIAL_INTERVALS; i > 0; i--) {
      if (!measure(run.lastEvent() * i / INITIAL_INTERVALS, BATCH)) {
        return;
      }
    }
    for (Optional<Long> end = steepest(); end.isPresent(); end = steepest()) {
      long from = samples.lowerKey(end.get());
      long to = end.get();
      if (!(to - from > 1 ? measure((from + to) / 2, BATCH) : confirm(to))) {
        return;
      }
    }
  }

  /** Returns the end of the untested interval that rises most. */
  private Optional<Long> steepest() {
    return samples.tailMap(0L, false).keySet().stream()
        .filter(event -> !tested.contains(event) && rise(event) >= LEAST_RISE * BATCH)
        .max(Comparator.comparingInt(this::rise));
  }

  private int rise(long event) {
    return failed(event, 0, BATCH) - failed(samples.lowerKey(event), 0, BATCH);
  }

  /** Adds forks on both sides of an event until the intervals separate, or the rise is gone. */
  private boolean confirm(long event) {
    for (int batch = 1; batch <= MAX_CONFIRMING_BATCHES; batch++) {
      if (!measure(event - 1, (batch + 1) * BATCH) || !measure(event, (batch + 1) * BATCH)) {
        return false;
      }
      tested.add(event);
      if (separates(event) || point(event).share() - point(event - 1).share() < LEAST_RISE / 2) {
        break;
      }
    }
    return true;
  }

  private boolean separates(long event) {
    return point(event).low() > point(event - 1).high();
  }

  /** Brings a point up to a number of forks; returns false if the budget does not allow it. */
  private boolean measure(long event, int forks) {
    Samples known = samples.getOrDefault(event, new Samples());
    int first = known.forks;
    if (first >= forks) {
      return true;
    }
    Optional<BitSet> failed =
        futures.failing(
            IntStream.range(first, forks).mapToObj(salt -> List.of(fork(event, salt))).toList());
    if (failed.isPresent()) {
      failed.get().stream().forEach(index -> known.failed.set(first + index));
      known.forks = forks;
      samples.put(event, known);
    }
    return failed.isPresent();
  }

  private static EventFork fork(long event, int salt) {
    return new EventFork(event, salt, Optional.empty());
  }

  private Samples at(long event) {
    return samples.getOrDefault(event, new Samples());
  }

  private int failed(long event, int fromSalt, int toSalt) {
    return at(event).failed.get(fromSalt, toSalt).cardinality();
  }

  /**
   * Returns the estimate at a measured event. If it has fresh salts, only they count: the search
   * chose the event because the others showed a large rise, so they overestimate it.
   */
  Point point(long event) {
    int forks = at(event).forks;
    int first = forks > BATCH ? BATCH : 0;
    return Point.of(event, run.index().time(event), failed(event, first, forks), forks - first);
  }

  List<Point> curve() {
    return samples.keySet().stream().map(this::point).toList();
  }

  /** Returns the events of the confirmed jumps, in order. */
  List<Long> jumps() {
    return tested.stream().filter(this::separates).toList();
  }

  /**
   * Returns the kinds of decision that cause the jump at an event. It takes salts that fail if the
   * event keeps its draws and pass otherwise, and redraws one kind of these draws at a time.
   */
  List<Decision> decisions(long event) {
    List<Decision> drawn = run.index().decisions(event);
    if (drawn.size() < 2) {
      return drawn;
    }
    List<Integer> salts =
        at(event).failed.stream()
            .filter(salt -> salt < at(event - 1).forks && !at(event - 1).failed.get(salt))
            .limit(SALTS_PER_DECISION)
            .boxed()
            .toList();
    List<Decision> causes = new ArrayList<>();
    for (Decision kind : drawn) {
      futures
          .failing(
              salts.stream()
                  .map(salt ->
                      List.of(new EventFork(event - 1, salt, Optional.of(kind)), fork(event, salt)))
                  .toList())
          .filter(failed -> 2 * failed.cardinality() <= salts.size())
          .ifPresent(failed -> causes.add(kind));
    }
    return causes;
  }

  /** Returns a fork that did not fail for each point that has one, the latest first. */
  List<EventFork> passingForks() {
    return samples.descendingKeySet().stream()
        .filter(event -> at(event).failed.nextClearBit(0) < at(event).forks)
        .map(event -> fork(event, at(event).failed.nextClearBit(0)))
        .toList();
  }
}
