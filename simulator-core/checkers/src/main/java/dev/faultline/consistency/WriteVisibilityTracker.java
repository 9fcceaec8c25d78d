package dev.faultline.consistency;

import static dev.faultline.check.ConsistencyModel.CAUSAL;
import static dev.faultline.check.ConsistencyModel.MONOTONIC_READS;
import static dev.faultline.check.ConsistencyModel.MONOTONIC_WRITES;
import static dev.faultline.check.ConsistencyModel.READ_YOUR_WRITES;
import static dev.faultline.check.ConsistencyModel.WRITES_FOLLOW_READS;
import static java.util.Objects.requireNonNull;

import dev.faultline.check.ConsistencyModel;
import dev.faultline.consistency.PersistentBitSets.Bits;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.TreeSet;
import java.util.function.IntPredicate;

/**
 * Tracks which updates the reads of each session must reflect, while events are visited in causal
 * order.
 *
 * <p>A set of updates holds their ranks in the order of invocation. Sessions differ mostly about
 * recent updates, so their sets share the rest, and an event's cost does not grow with the history.
 * That of vector clocks would, because each unknown outcome begins a new session.
 */
final class WriteVisibilityTracker {
  private static final Comparator<WriteAccess> BY_ID = Comparator.comparingInt(WriteAccess::id);

  /** Every so many writes keep their dependencies to the end; see {@link #newlyRequired}. */
  private static final int CHECKPOINT_INTERVAL = 64;

  /** For how long a write that was read obliges its reader. */
  enum Scope {
    OPERATION,
    SESSION
  }

  /** The state of one session. */
  final class View {
    /** What its next read must reflect. */
    private Bits required = sets.empty;

    /** What its next write depends on. */
    private Bits dependencies = sets.empty;

    private final Map<KeyHistory, KeyView> keys = new HashMap<>();
  }

  /** What a session's reads of one key have dealt with. */
  private final class KeyView {
    /** What the last of them had to reflect. */
    Bits required = sets.empty;

    /** Those of the key that are not yet ordered before another required write, by id. */
    final List<WriteAccess> unordered = new ArrayList<>();
  }

  private final ReadsFromRelation readsFrom;
  private final ReadWriteHistory history;
  private final ConsistencyModel model;
  private final Scope scope;
  private final List<WriteAccess> byRank = new ArrayList<>();
  private final int[] ranks;
  private final Map<KeyHistory, int[]> ranksByKey = new HashMap<>();
  private final PersistentBitSets sets;
  private final Map<Integer, View> views = new HashMap<>();

  // By event: what its updates depend on, which is kept until their last read.
  private final Bits[] dependencies;
  private final int[] readsLeft;

  /** The ids of the reads that are the last of their key in their session. */
  private final BitSet lastReads = new BitSet();

  WriteVisibilityTracker(
      ReadsFromRelation readsFrom,
      ConsistencyModel model,
      Scope scope,
      ConsistencySearchBudget budget) {
    this.readsFrom = readsFrom;
    this.model = model;
    this.scope = scope;
    history = readsFrom.history;
    history.events().forEach(event -> byRank.addAll(history.updatesOf(event)));
    ranks = new int[byRank.size()];
    for (int rank = 0; rank < ranks.length; rank++) {
      ranks[byRank.get(rank).id()] = rank;
    }
    sets = new PersistentBitSets(ranks.length, budget);
    dependencies = new Bits[history.events().size()];
    Arrays.fill(dependencies, sets.empty);
    readsLeft = new int[dependencies.length];
    byRank.stream().filter(this::isCheckpoint).forEach(write -> readsLeft[write.event().index()]++);
    KeyHistory[] lastKeyRead = new KeyHistory[history.sessions.firsts().size()];
    for (KeyHistory key : history.keys) {
      ranksByKey.put(key, key.updates.stream().mapToInt(this::rank).sorted().toArray());
      for (ReadAccess read : key.reads.reversed()) {
        readsFrom.observedBy(read).forEach(update -> readsLeft[update.event().index()]++);
        if (lastKeyRead[read.event().session()] != key) {
          lastKeyRead[read.event().session()] = key;
          lastReads.set(read.id());
        }
      }
    }
  }

  /** Takes in what an event read, and returns its view. */
  View enter(HistoryEvent event) {
    View view = views.computeIfAbsent(event.session(), session -> new View());
    Bits required = scope == Scope.OPERATION ? sets.empty : view.required;
    for (ReadAccess read : history.readsOf(event)) {
      for (WriteAccess update : readsFrom.observedBy(read).reversed()) {
        if (model.implies(MONOTONIC_READS) || dependenciesOf(update) != sets.empty) {
          required = including(required, update);
        }
        if (model == WRITES_FOLLOW_READS) {
          view.dependencies = sets.replace(view.dependencies, including(view.dependencies, update));
        }
      }
    }
    view.required = sets.replace(view.required, required);
    return view;
  }

  private Bits including(Bits closedSet, WriteAccess update) {
    return contains(closedSet, update)
        ? closedSet
        : sets.with(sets.union(closedSet, dependenciesOf(update)), rank(update));
  }

  /** Returns the first update of a key that a read must reflect, and that its value lacks. */
  Optional<WriteAccess> firstMissed(View view, KeyHistory key, WritesObservedByRead sources) {
    BitSet observed = sources.offsets();
    List<WriteAccess> required = new ArrayList<>();
    sets.visitExcept(
        view.required,
        sets.empty,
        sets.empty,
        ranksOf(key),
        ranks.length,
        rank -> required.add(byRank.get(rank)));
    return required.stream().filter(update -> !observed.get(key.offset(update))).min(BY_ID);
  }

  /**
   * Returns, by id, the required updates of a key that a value lacks, and that the caller must
   * therefore order before its base. Those that already have a path to the base, or to another of
   * the result, may be left out.
   */
  List<WriteAccess> hiddenBy(View view, KeyHistory key, WritesObservedByRead sources) {
    WriteAccess base = requireNonNull(sources.base());
    Bits beforeBase = dependenciesOf(base);
    List<WriteAccess> unordered = unordered(view, key, base);
    boolean isRequired = contains(view.required, base);
    if (!isRequired && sources.additions().isEmpty()) {
      return unordered;
    }
    List<WriteAccess> observed = new ArrayList<>(sources.all());
    observed.sort(BY_ID);
    List<WriteAccess> kept = new ArrayList<>();
    List<WriteAccess> hidden = new ArrayList<>();
    for (WriteAccess update : unordered) {
      if (Collections.binarySearch(observed, update, BY_ID) >= 0) {
        kept.add(update);
      } else if (!contains(beforeBase, update)) {
        hidden.add(update);
      }
    }
    if (isRequired) {
      // Whatever hides the base later on also hides what precedes it.
      unordered.clear();
      unordered.addAll(kept);
    }
    return hidden;
  }

  /** Adds what became required since the last read of a key, unless the base depends on it. */
  private List<WriteAccess> unordered(View view, KeyHistory key, WriteAccess base) {
    KeyView seen = view.keys.computeIfAbsent(key, absent -> new KeyView());
    List<WriteAccess> added =
        newlyRequired(key, view.required, seen.required, dependenciesOf(base));
    // In the causal model, the dependencies of an event include its own updates.
    if (contains(dependenciesOf(base), base) && !contains(seen.required, base)) {
      added.add(base);
    }
    seen.required = sets.replace(seen.required, view.required);
    added.sort(BY_ID);
    boolean follows =
        added.isEmpty()
            || seen.unordered.isEmpty()
            || seen.unordered.getLast().id() < added.getFirst().id();
    seen.unordered.addAll(added);
    if (!follows) {
      seen.unordered.sort(BY_ID);
    }
    return seen.unordered;
  }

  /**
   * Returns the updates of a key that are required, but neither seen nor before the base. For a new
   * session, they can be most of the history, so a checkpoint stands for those that it depends on.
   */
  private List<WriteAccess> newlyRequired(
      KeyHistory key, Bits required, Bits seen, Bits beforeBase) {
    List<WriteAccess> found = new ArrayList<>();
    IntPredicate untilCheckpoint =
        rank -> {
          found.add(byRank.get(rank));
          return found.size() < CHECKPOINT_INTERVAL || !isCheckpoint(found.getLast());
        };
    Bits covered = beforeBase;
    int bound = ranks.length;
    while (!sets.visitExcept(required, seen, covered, ranksOf(key), bound, untilCheckpoint)) {
      covered = sets.union(covered, dependenciesOf(found.getLast()));
      bound = rank(found.getLast());
    }
    return found;
  }

  /** An append would not do, because a value may contain it and hide its dependencies. */
  private boolean isCheckpoint(WriteAccess update) {
    return scope == Scope.SESSION
        && rank(update) % CHECKPOINT_INTERVAL == 0
        && update.access() instanceof Access.Write;
  }

  /** An update that a value has before one that it depends on. */
  record Reordering(WriteAccess update, WriteAccess dependency) {}

  /** Returns the last update of a value that comes before one that it depends on. */
  Optional<Reordering> lastReordering(WritesObservedByRead sources) {
    NavigableSet<Integer> later = new TreeSet<>();
    for (WriteAccess update : sources.all().reversed()) {
      Bits past = dependenciesOf(update);
      Optional<WriteAccess> dependency =
          later.headSet(sets.end(past)).stream()
              .filter(rank -> sets.contains(past, rank))
              .map(byRank::get)
              .min(BY_ID);
      if (dependency.isPresent()) {
        return Optional.of(new Reordering(update, dependency.get()));
      }
      later.add(rank(update));
    }
    return Optional.empty();
  }

  /** Takes in what an event wrote, and drops the sets that it was the last to use. */
  void leave(HistoryEvent event, View view) {
    if (model.implies(READ_YOUR_WRITES)) {
      view.required = withUpdates(view.required, event);
    }
    if (readsLeft[event.index()] > 0) {
      dependencies[event.index()] =
          sets.replace(sets.empty, model == CAUSAL ? view.required : view.dependencies);
    }
    if (model == MONOTONIC_WRITES) {
      view.dependencies = withUpdates(view.dependencies, event);
    }
    for (ReadAccess read : history.readsOf(event)) {
      readsFrom.observedBy(read).forEach(this::release);
      if (scope == Scope.OPERATION || lastReads.get(read.id())) {
        KeyView seen = view.keys.remove(read.key());
        drop(seen == null ? sets.empty : seen.required);
      }
    }
    if (history.sessions.next(event) == null) {
      views.remove(event.session());
      drop(view.required);
      drop(view.dependencies);
    }
  }

  private Bits withUpdates(Bits set, HistoryEvent event) {
    Bits larger = set;
    for (WriteAccess update : history.updatesOf(event)) {
      larger = sets.with(larger, rank(update));
    }
    return sets.replace(set, larger);
  }

  private void release(WriteAccess update) {
    if (--readsLeft[update.event().index()] == 0) {
      dependencies[update.event().index()] = drop(dependenciesOf(update));
    }
  }

  private Bits drop(Bits set) {
    return sets.replace(set, sets.empty);
  }

  private int[] ranksOf(KeyHistory key) {
    return requireNonNull(ranksByKey.get(key));
  }

  /** Returns the updates that must be visible wherever this one is. */
  private Bits dependenciesOf(WriteAccess update) {
    return dependencies[update.event().index()];
  }

  private boolean contains(Bits set, WriteAccess update) {
    return sets.contains(set, rank(update));
  }

  private int rank(WriteAccess update) {
    return ranks[update.id()];
  }
}
