package dev.faultline.consistency;

import dev.faultline.check.Finding;
import dev.faultline.check.Hash128Set;
import dev.faultline.check.Model.Effect;
import dev.faultline.values.Hash;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * A depth-first search through the interleavings of the sessions, for any model. It tries
 * operations by completion time, and visits each combination of progress and states once. A
 * read-only operation is executed as soon as it is possible, which never rules out an order.
 */
final class InterleavingSearch {
  private static final int ENTRY_BYTES = 80;

  /** A partition of the model. */
  private static final class Part {
    final Map<Object, State> states = new HashMap<>();

    /** The ranks of the read-only calls that are next in their sessions. */
    final Set<Integer> nextReads = new TreeSet<>();

    /** How many remaining calls produce a state that is not known beforehand. */
    int varying;

    State state;

    Part(State initial) {
      state = initial;
      states.put(initial.value, initial);
    }
  }

  /** A state of a partition, and how many remaining calls need it and may produce it. */
  private static final class State {
    final Object value;
    final long id;
    int consumers;
    int producers;

    State(Object value, long id) {
      this.value = value;
      this.id = id;
    }
  }

  private record Call(
      int rank,
      HistoryEvent event,
      Part part,
      boolean readOnly,
      @Nullable State needs,
      @Nullable State produces) {}

  private record Move(Call call, State before) {}

  private final UntypedModelAdapter specification;
  private final HistoryBySession sessions;
  private final ConsistencySearchBudget budget;
  private final List<Call> calls = new ArrayList<>();
  private final int[] ranks;
  private final NavigableSet<Integer> nextWrites = new TreeSet<>();
  private final List<Move> moves = new ArrayList<>();
  private final Hash128Set visited = new Hash128Set();
  private long nextStateId;
  private long high;
  private long low;
  private int resultsLeft;

  // The prefix that explains the most results, and how much of it the moves still share.
  private final List<Move> best = new ArrayList<>();
  private int sharedWithBest;
  private int fewestResultsLeft = Integer.MAX_VALUE;

  InterleavingSearch(
      UntypedModelAdapter specification,
      HistoryBySession sessions,
      ConsistencySearchBudget budget) {
    this.specification = specification;
    this.sessions = sessions;
    this.budget = budget;
    ranks = new int[sessions.events().size()];
    nextStateId = ranks.length;
    Map<Object, Part> parts = new HashMap<>();
    for (HistoryEvent event :
        sessions.events().stream().sorted(HistoryEvent.BY_COMPLETION).toList()) {
      addCall(
          event,
          parts.computeIfAbsent(
              specification.partition(event.operation()),
              key -> new Part(new State(specification.model().initial(), nextStateId++))));
    }
  }

  private void addCall(HistoryEvent event, Part part) {
    Effect<Object> effect = specification.effect(event.operation());
    State produces =
        switch (effect) {
          case Effect.Leaves<Object> leaves -> intern(part, leaves.state());
          case Effect.MayLeave<Object> may -> intern(part, may.state());
          default -> null;
        };
    State needs =
        specification.needs(event.operation()).map(value -> intern(part, value)).orElse(null);
    Call call =
        new Call(
            calls.size(),
            event,
            part,
            specification.isReadOnly(event.operation()),
            needs,
            produces);
    ranks[event.index()] = call.rank();
    calls.add(call);
    countRemaining(call, 1);
  }

  ConsistencyVerdict run() {
    sessions.firsts().forEach(event -> setNext(event, true));
    sessions.firsts().forEach(this::executeReadsFrom);
    rememberIfBest();
    int forcedMoves = moves.size();
    int lastTried = -1;
    while (resultsLeft > 0) {
      Integer rank = nextWrites.higher(lastTried);
      if (rank != null) {
        lastTried = tryWrite(calls.get(rank)) ? -1 : rank;
      } else if (moves.size() > forcedMoves) {
        lastTried = undoLastWrite();
      } else {
        return ConsistencyVerdict.violation(explain());
      }
    }
    return ConsistencyVerdict.passed();
  }

  private boolean tryWrite(Call call) {
    Part part = call.part();
    State before = part.state;
    if (!execute(call)) {
      return false;
    }
    boolean useless =
        part.state.equals(before)
            ? !call.event().isOk()
            : before.consumers > 0 && before.producers == 0 && part.varying == 0;
    if (!useless) {
      executeReadsFrom(sessions.next(call.event()));
      List.copyOf(part.nextReads).forEach(rank -> executeReadsFrom(calls.get(rank).event()));
    }
    rememberIfBest();
    if (useless || !visited.add(high, low)) {
      undoLastWrite();
      return false;
    }
    budget.allocate(ENTRY_BYTES);
    return true;
  }

  private void executeReadsFrom(@Nullable HistoryEvent first) {
    HistoryEvent event = first;
    while (event != null && callOf(event).readOnly() && execute(callOf(event))) {
      event = sessions.next(event);
    }
  }

  private boolean execute(Call call) {
    State before = call.part().state;
    budget.spend(1);
    if (call.needs() != null && !call.needs().equals(before)) {
      return false;
    }
    Optional<Object> after = specification.step(before.value, call.event().operation());
    if (after.isPresent()) {
      moves.add(new Move(call, before));
      apply(call, call.readOnly() ? before : intern(call.part(), after.get()), true);
    }
    return after.isPresent();
  }

  /** Takes back the last write and the reads after it, and returns its rank. */
  private int undoLastWrite() {
    Move move;
    do {
      move = moves.removeLast();
      apply(move.call(), move.before(), false);
    } while (move.call().readOnly());
    sharedWithBest = Math.min(sharedWithBest, moves.size());
    return move.call().rank();
  }

  private void apply(Call call, State state, boolean executed) {
    toggle(call.rank());
    toggle(call.part().state.id);
    toggle(state.id);
    call.part().state = state;
    setNext(call.event(), !executed);
    setNext(sessions.next(call.event()), executed);
    countRemaining(call, executed ? -1 : 1);
  }

  private void toggle(long id) {
    high ^= Hash.mix(2 * id + 1);
    low ^= Hash.mix(2 * id + 2);
  }

  private void setNext(@Nullable HistoryEvent event, boolean isNext) {
    if (event != null) {
      Call call = callOf(event);
      Set<Integer> next = call.readOnly() ? call.part().nextReads : nextWrites;
      if (isNext) {
        next.add(call.rank());
      } else {
        next.remove(call.rank());
      }
    }
  }

  private void countRemaining(Call call, int change) {
    resultsLeft += call.event().isOk() ? change : 0;
    if (call.needs() != null) {
      call.needs().consumers += change;
    }
    if (call.produces() != null) {
      call.produces().producers += change;
    } else if (!call.readOnly()) {
      call.part().varying += change;
    }
  }

  private State intern(Part part, Object value) {
    long words = specification.model().words(value);
    budget.spend(words / Long.BYTES);
    return part.states.computeIfAbsent(
        value,
        absent -> {
          budget.allocate(ENTRY_BYTES + Long.BYTES * words);
          return new State(value, nextStateId++);
        });
  }

  private Call callOf(HistoryEvent event) {
    return calls.get(ranks[event.index()]);
  }

  private void rememberIfBest() {
    if (resultsLeft < fewestResultsLeft) {
      fewestResultsLeft = resultsLeft;
      best.subList(sharedWithBest, best.size()).clear();
      best.addAll(moves.subList(sharedWithBest, moves.size()));
      sharedWithBest = best.size();
    }
  }

  private Finding explain() {
    return InterleavingFailureExplainer.explain(
        specification, sessions, best.stream().map(move -> move.call().event()).toList());
  }
}
