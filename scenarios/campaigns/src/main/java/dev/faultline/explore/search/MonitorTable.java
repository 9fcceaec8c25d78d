package dev.faultline.explore.search;

import dev.faultline.explore.hash.StateHasher;
import dev.faultline.explore.model.FactBatch;
import dev.faultline.explore.monitor.Monitor;
import dev.faultline.explore.monitor.SearchCoverage;
import dev.faultline.trace.Fact;
import dev.faultline.values.Hash;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Deque;
import java.util.List;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The states and transitions of the monitors, as far as the search has needed them. A global state
 * has the id of a tuple, with one state for each monitor. Any thread may read it while none learns.
 */
final class MonitorTable {
  static final int NO_FACTS = -1;

  /** Estimates of the heap that an entry takes. */
  private static final int ENTRY_BYTES = 64;

  /** A state of one monitor. Replaying its facts restores it. */
  private record MonitorState(int monitor, @Nullable MonitorState parent, List<FactBatch> facts) {}

  private final List<Supplier<Monitor>> factories;
  private final List<Monitor> samples;
  private final StateHasher hasher;
  private final SearchCoverage coverage = new SearchCoverage();

  private final List<FactBatch> batches = new ArrayList<>();
  private final LongIntMap batchIds = new LongIntMap();

  /** For each batch, the id of the part that each monitor observes. */
  private final List<int[]> projections = new ArrayList<>();

  private final List<MonitorState> states = new ArrayList<>();
  private final LongIntMap stateIds = new LongIntMap();
  private final LongIntMap stateTransitions = new LongIntMap();
  private final List<int[]> tuples = new ArrayList<>();
  private final LongIntMap tupleIds = new LongIntMap();
  private final LongIntMap tupleTransitions = new LongIntMap();
  private final BitSet statesCheckedAtRest = new BitSet();
  private final BitSet statesHoldingAtRest = new BitSet();
  private final BitSet tuplesHoldingAtRest = new BitSet();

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
          samples.stream().mapToInt(monitor -> intern(batch, monitor::observes)).toArray());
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
   * Returns the tuple after these facts.
   *
   * @throws ViolationException if they violate a check
   */
  int root(List<FactBatch> facts) {
    int[] tuple = new int[factories.size()];
    for (int i = 0; i < tuple.length; i++) {
      Monitor sample = samples.get(i);
      List<FactBatch> observed =
          facts.stream()
              .map(batch ->
                  new FactBatch(
                      batch.node(), batch.facts().stream().filter(sample::observes).toList()))
              .filter(batch -> !batch.facts().isEmpty())
              .toList();
      MonitorState state = new MonitorState(i, null, observed);
      tuple[i] = intern(state, check(state, false, coverage));
    }
    return intern(tuple);
  }

  /** Returns the tuple after a batch, or {@link LongIntMap#ABSENT} if that has not been learned. */
  int next(int tuple, int batch) {
    return batch == NO_FACTS ? tuple : tupleTransitions.get(LongIntMap.pair(tuple, batch));
  }

  /**
   * @throws ViolationException if the batch violates a check
   */
  int learn(int tuple, int batch) {
    int[] next = tuples.get(tuple).clone();
    int[] parts = projections.get(batch);
    for (int i = 0; i < next.length; i++) {
      next[i] = parts[i] == NO_FACTS ? next[i] : advance(next[i], parts[i]);
    }
    int id = intern(next);
    tupleTransitions.put(LongIntMap.pair(tuple, batch), id);
    return id;
  }

  private int advance(int state, int batch) {
    long key = LongIntMap.pair(state, batch);
    int next = stateTransitions.get(key);
    if (next == LongIntMap.ABSENT) {
      MonitorState parent = states.get(state);
      MonitorState child = new MonitorState(parent.monitor(), parent, List.of(batches.get(batch)));
      Monitor monitor = check(child, false, coverage);
      next = monitor.isFinished() ? state : intern(child, monitor);
      stateTransitions.put(key, next);
    }
    return next;
  }

  private int intern(MonitorState state, Monitor monitor) {
    return intern(states, stateIds, Hash.combine(hasher.hash(monitor), state.monitor()), state);
  }

  private int intern(int[] tuple) {
    return intern(tuples, tupleIds, GlobalState.fingerprint(tuple, tuple.length), tuple);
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

  boolean isCheckedAtRest(int tuple) {
    return Arrays.stream(tuples.get(tuple)).allMatch(statesCheckedAtRest::get);
  }

  /**
   * @throws ViolationException if a check of the quiescent state is violated
   */
  void checkAtRest(int tuple) {
    for (int state : tuples.get(tuple)) {
      if (!statesCheckedAtRest.get(state)) {
        check(states.get(state), true, coverage);
        statesCheckedAtRest.set(state);
      }
    }
  }

  /** Returns whether the checks of the quiescent state are known to hold in a tuple. */
  boolean holdsAtRest(int tuple) {
    return tuplesHoldingAtRest.get(tuple);
  }

  /** Learns and returns whether they would hold, which counts as no evaluation. */
  boolean tryAtRest(int tuple) {
    for (int state : tuples.get(tuple)) {
      if (!statesHoldingAtRest.get(state)) {
        try {
          check(states.get(state), true, new SearchCoverage());
        } catch (ViolationException violated) {
          return false;
        }
        statesHoldingAtRest.set(state);
      }
    }
    tuplesHoldingAtRest.set(tuple);
    return true;
  }

  SearchCoverage coverage() {
    return coverage;
  }

  /** Returns how many things it has told apart by their hash. */
  long hashCount() {
    return (long) batches.size() + states.size() + tuples.size();
  }

  long bytes() {
    return hashCount() * (ENTRY_BYTES + (long) Integer.BYTES * factories.size())
        + stateIds.bytes()
        + stateTransitions.bytes()
        + tupleIds.bytes()
        + tupleTransitions.bytes();
  }
}
