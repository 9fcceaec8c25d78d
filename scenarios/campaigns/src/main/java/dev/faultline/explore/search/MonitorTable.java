package dev.faultline.explore.search;

import dev.faultline.explore.hash.StateHasher;
import dev.faultline.explore.model.FactBatch;
import dev.faultline.explore.monitor.Monitor;
import dev.faultline.explore.monitor.SearchCoverage;
import dev.faultline.trace.Fact;
import dev.faultline.values.Hash;
import dev.faultline.values.LongIntMap;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Deque;
import java.util.List;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * The states and transitions of the monitors, as far as the search has needed them. Any thread may
 * read it while none learns.
 */
final class MonitorTable {
  static final int NO_FACTS = -1;

  /** Estimates of the heap that an entry takes. */
  private static final int ENTRY_BYTES = 100;

  /** A state of one monitor. Replaying its facts restores it. */
  private record MonitorState(int monitor, @Nullable MonitorState parent, List<FactBatch> facts) {}

  private final List<Supplier<Monitor>> factories;
  private final List<Monitor> samples;
  private final StateHasher hasher;
  private final SearchCoverage coverage = new SearchCoverage();

  private final List<FactBatch> batches = new ArrayList<>();
  private final LongIntMap batchIds = new LongIntMap();

  /** For each batch, pairs of a monitor and the id of the part that it observes. */
  private final List<int[]> projections = new ArrayList<>();

  private final List<MonitorState> states = new ArrayList<>();
  private final LongIntMap stateIds = new LongIntMap();
  private final LongIntMap stateTransitions = new LongIntMap();
  private final BitSet statesCheckedAtRest = new BitSet();
  private final BitSet statesHoldingAtRest = new BitSet();

  MonitorTable(List<Supplier<Monitor>> factories, StateHasher hasher) {
    this.factories = factories;
    this.samples = factories.stream().map(Supplier::get).toList();
    this.hasher = hasher;
  }

  /** Returns the id of the facts that any monitor observes. */
  int batch(FactBatch reported) {
    int id = intern(reported, fact -> samples.stream().anyMatch(monitor -> monitor.observes(fact)));
    for (int next = projections.size(); next < batches.size(); next++) {
      FactBatch batch = batches.get(next);
      projections.add(
          IntStream.range(0, samples.size())
              .flatMap(monitor -> {
                int part = intern(batch, samples.get(monitor)::observes);
                return part == NO_FACTS ? IntStream.empty() : IntStream.of(monitor, part);
              })
              .toArray());
    }
    return id;
  }

  private int intern(FactBatch reported, Predicate<Fact> isObserved) {
    FactBatch batch =
        new FactBatch(reported.node(), reported.facts().stream().filter(isObserved).toList());
    return batch.facts().isEmpty()
        ? NO_FACTS
        : intern(batches, batchIds, hasher.hash(batch), batch);
  }

  private static <T> int intern(List<T> values, LongIntMap ids, long key, T value) {
    if (ids.get(key) == LongIntMap.ABSENT) {
      ids.put(key, values.size());
      values.add(value);
    }
    return ids.get(key);
  }

  /**
   * Returns the state of each monitor after these facts.
   *
   * @throws ViolationException if they violate a check
   */
  int[] root(List<FactBatch> facts) {
    int[] roots = new int[factories.size()];
    for (int i = 0; i < roots.length; i++) {
      Monitor sample = samples.get(i);
      List<FactBatch> observed =
          facts.stream()
              .map(batch ->
                  new FactBatch(
                      batch.node(), batch.facts().stream().filter(sample::observes).toList()))
              .filter(batch -> !batch.facts().isEmpty())
              .toList();
      MonitorState state = new MonitorState(i, null, observed);
      roots[i] = intern(state, check(state, false, coverage));
    }
    return roots;
  }

  /**
   * Applies a batch to the monitors' states, which begin at an index. Returns false if it had to
   * stop, because it may not learn what it needs.
   *
   * @throws ViolationException if it learns that the batch violates a check
   */
  boolean advance(int[] global, int first, int batch, boolean mayLearn) {
    int[] parts = projections.get(batch);
    for (int k = 0; k < parts.length; k += 2) {
      int at = first + parts[k];
      int next = stateTransitions.get(LongIntMap.pair(global[at], parts[k + 1]));
      if (next == LongIntMap.ABSENT && !mayLearn) {
        return false;
      }
      global[at] = next == LongIntMap.ABSENT ? learn(global[at], parts[k + 1]) : next;
    }
    return true;
  }

  private int learn(int state, int batch) {
    MonitorState parent = states.get(state);
    MonitorState child = new MonitorState(parent.monitor(), parent, List.of(batches.get(batch)));
    Monitor monitor = check(child, false, coverage);
    int next = monitor.isFinished() ? state : intern(child, monitor);
    stateTransitions.put(LongIntMap.pair(state, batch), next);
    return next;
  }

  private int intern(MonitorState state, Monitor monitor) {
    return intern(states, stateIds, Hash.combine(hasher.hash(monitor), state.monitor()), state);
  }

  /**
   * Restores a monitor, with all facts in event 0 so that the numbers do not multiply its states.
   * An invariant that compares them might then never fail, so it also sees the same facts in
   * numbered events.
   *
   * @throws ViolationException if its check is violated
   */
  private Monitor check(MonitorState state, boolean isAtRest, SearchCoverage seen) {
    Monitor monitor = judge(replay(state, isAtRest, 0), seen);
    if (monitor.seesEvents()) {
      judge(replay(state, isAtRest, 1), seen);
    }
    return monitor;
  }

  private Monitor replay(MonitorState state, boolean isAtRest, int eventsPerBatch) {
    Deque<MonitorState> path = new ArrayDeque<>();
    for (MonitorState each = state; each != null; each = each.parent()) {
      path.push(each);
    }
    Monitor monitor = factories.get(state.monitor()).get();
    long event = 0;
    for (MonitorState each : path) {
      for (FactBatch batch : each.facts()) {
        event += eventsPerBatch;
        for (Fact fact : batch.facts()) {
          monitor.on(fact, batch.node(), event);
        }
      }
    }
    if (isAtRest) {
      monitor.atRest(event);
    }
    return monitor;
  }

  private static Monitor judge(Monitor monitor, SearchCoverage seen) {
    monitor
        .judge(seen)
        .ifPresent(check -> {
          throw new ViolationException(check);
        });
    return monitor;
  }

  int monitors() {
    return factories.size();
  }

  boolean isCheckedAtRest(int state) {
    return statesCheckedAtRest.get(state);
  }

  /**
   * @throws ViolationException if a check of the quiescent state is violated
   */
  void checkAtRest(int state) {
    if (!isCheckedAtRest(state)) {
      check(states.get(state), true, coverage);
      statesCheckedAtRest.set(state);
    }
  }

  /** Returns whether the check of the quiescent state is known to hold. */
  boolean holdsAtRest(int state) {
    return statesHoldingAtRest.get(state);
  }

  /**
   * Learns and returns whether it would hold, which counts as no evaluation. A check that would
   * give up, or be waived for the first time, does not hold: the result must state that.
   */
  boolean tryAtRest(int state) {
    if (!holdsAtRest(state)) {
      SearchCoverage trial = new SearchCoverage();
      try {
        check(states.get(state), true, trial);
      } catch (ViolationException violated) {
        return false;
      }
      if (!trial.undecided().isEmpty()
          || !coverage.waivers().keySet().containsAll(trial.waivers().keySet())) {
        return false;
      }
      statesHoldingAtRest.set(state);
    }
    return true;
  }

  SearchCoverage coverage() {
    return coverage;
  }

  /** Returns how many things it has told apart by their hash. */
  long hashCount() {
    return (long) batches.size() + states.size();
  }

  long bytes() {
    return hashCount() * ENTRY_BYTES + stateIds.bytes() + stateTransitions.bytes();
  }
}
