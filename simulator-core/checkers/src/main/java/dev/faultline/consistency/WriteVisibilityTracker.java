package dev.faultline.consistency;

import static dev.faultline.check.ConsistencyModel.CAUSAL;
import static dev.faultline.check.ConsistencyModel.MONOTONIC_READS;
import static dev.faultline.check.ConsistencyModel.MONOTONIC_WRITES;
import static dev.faultline.check.ConsistencyModel.READ_YOUR_WRITES;
import static dev.faultline.check.ConsistencyModel.WRITES_FOLLOW_READS;

import dev.faultline.check.ConsistencyModel;
import java.util.BitSet;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Tracks which updates the reads of each session must reflect, while events are visited in causal
 * order. Sets of updates are bit sets of ids, whose size, unlike that of vector clocks, does not
 * grow with the number of sessions. A set is dropped after its last use.
 */
final class WriteVisibilityTracker {
  /** For how long a write that was read obliges its reader. */
  enum Scope {
    OPERATION,
    SESSION
  }

  /** The state of one session. */
  static final class View {
    /** What its next read must reflect. */
    final BitSet required = new BitSet();

    /** Required updates that are already ordered before another required write of their key. */
    final BitSet superseded = new BitSet();

    /** What its next write depends on. */
    private final BitSet dependencies = new BitSet();

    private long bytes;
  }

  private final ReadsFromRelation readsFrom;
  private final ReadWriteHistory history;
  private final ConsistencyModel model;
  private final Scope scope;
  private final ConsistencySearchBudget budget;
  private final Map<Integer, View> views = new HashMap<>();
  private final @Nullable BitSet[] dependencies;
  private final BitSet none = new BitSet();
  private final int[] readsLeft;

  WriteVisibilityTracker(
      ReadsFromRelation readsFrom,
      ConsistencyModel model,
      Scope scope,
      ConsistencySearchBudget budget) {
    this.readsFrom = readsFrom;
    this.model = model;
    this.scope = scope;
    this.budget = budget;
    history = readsFrom.history;
    dependencies = new BitSet[history.events().size()];
    readsLeft = new int[dependencies.length];
    for (ReadAccess read : history.reads) {
      readsFrom.observedBy(read).forEach(update -> readsLeft[update.event().index()]++);
    }
  }

  /** Returns the updates that must be visible wherever this one is. */
  BitSet dependenciesOf(WriteAccess update) {
    return Objects.requireNonNullElse(dependencies[update.event().index()], none);
  }

  /** Takes in what an event read, and returns its view. */
  View enter(HistoryEvent event) {
    View view = views.computeIfAbsent(event.session(), session -> new View());
    if (scope == Scope.OPERATION) {
      view.required.clear();
      view.superseded.clear();
    }
    for (ReadAccess read : history.readsOf(event)) {
      for (WriteAccess update : readsFrom.observedBy(read).reversed()) {
        if (model.implies(MONOTONIC_READS) || !dependenciesOf(update).isEmpty()) {
          include(update, view.required);
        }
        if (model == WRITES_FOLLOW_READS) {
          include(update, view.dependencies);
        }
      }
    }
    return view;
  }

  private void include(WriteAccess update, BitSet closedSet) {
    if (!closedSet.get(update.id())) {
      closedSet.or(dependenciesOf(update));
      closedSet.set(update.id());
    }
  }

  /** Takes in what an event wrote. */
  void leave(HistoryEvent event, View view) {
    if (model.implies(READ_YOUR_WRITES)) {
      history.updatesOf(event).forEach(update -> view.required.set(update.id()));
    }
    if (readsLeft[event.index()] > 0) {
      BitSet past = model == CAUSAL ? view.required : view.dependencies;
      BitSet copy = past.get(0, past.length());
      dependencies[event.index()] = copy;
      budget.allocate(bytes(copy));
    }
    if (model == MONOTONIC_WRITES) {
      history.updatesOf(event).forEach(update -> view.dependencies.set(update.id()));
    }
    history.readsOf(event).forEach(read -> readsFrom.observedBy(read).forEach(this::release));
    budget.allocate(-view.bytes);
    if (history.sessions.next(event) == null) {
      views.remove(event.session());
    } else {
      view.bytes = bytes(view.required) + bytes(view.superseded) + bytes(view.dependencies);
      budget.allocate(view.bytes);
    }
  }

  private void release(WriteAccess update) {
    if (--readsLeft[update.event().index()] == 0) {
      budget.allocate(-bytes(dependenciesOf(update)));
      dependencies[update.event().index()] = null;
    }
  }

  private static long bytes(BitSet set) {
    return set.size() / Byte.SIZE;
  }
}
