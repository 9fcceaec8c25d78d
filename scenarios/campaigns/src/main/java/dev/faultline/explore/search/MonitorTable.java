package dev.faultline.explore.search;

import dev.faultline.explore.hash.StateHasher;
import dev.faultline.explore.model.FactBatch;
import dev.faultline.explore.monitor.Monitor;
import dev.faultline.explore.monitor.SearchCoverage;
import dev.faultline.trace.Fact;
import dev.faultline.values.Hash;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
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
      tuple[i] = intern(state, judge(restore(state)));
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
      Monitor monitor = judge(restore(child));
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

  private Monitor restore(MonitorState state) {
    Monitor monitor =
        state.parent() == null ? factories.get(state.monitor()).get() : restore(state.parent());
    state.facts().forEach(batch -> batch.facts().forEach(fact -> monitor.on(fact, batch.node())));
    return monitor;
  }

  private Monitor judge(Monitor monitor) {
    monitor
        .judge(coverage)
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
        Monitor monitor = restore(states.get(state));
        monitor.atRest();
        judge(monitor);
        statesCheckedAtRest.set(state);
      }
    }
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
