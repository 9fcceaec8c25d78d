package dev.faultline.check;

import dev.faultline.check.Model.Effect;
import dev.faultline.history.Operation;
import dev.faultline.history.Outcome;
import dev.faultline.values.LongIntMap;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.IntStream;

/**
 * One partition of a history, with operations and states numbered for the search. Operations with a
 * result come first, then those with an unknown outcome, each by invocation. Failed operations are
 * omitted, as are those with an unknown outcome that only read or whose effect was not observed.
 */
final class HistoryPartition<S, O, R> {
  /** Marks the absence of a state or an operation. */
  static final int NONE = -1;

  /** The value of {@link #produced} for an operation that never changes the state. */
  static final int NOTHING = -2;

  /** {@link #produced} is at most this if the new state depends on the old, as with an append. */
  static final int VARIES = -3;

  /** The completion time of an operation with an unknown outcome. */
  static final long NEVER = Long.MAX_VALUE;

  /** The approximate memory of a cached state transition and of a state, in 64-bit words. */
  private static final long STEP_WORDS = 4;

  private static final long STATE_WORDS = 8;

  private final SubHistory<S, O, R> part;
  private final Model<S, O, R> model;
  private final Operation[] operations;

  private final int completed;
  private final long[] invoked;
  private final long[] returned;
  private final int[] prior;
  private final int[] needed;
  private final int[] produced;
  private final boolean[] isUnconditional;
  private final List<Effect.Varies<S>> varying;

  private final Predicate<S> indistinct;
  private final Map<S, Integer> ids;
  private final List<S> states = new ArrayList<>();
  private LongIntMap steps;
  private final int initial;
  private final OperationsByResultingState<S> producers;
  private final OperationEffectInference inference;
  private final int knownStates;
  private int indistinctId = NONE;

  private long retainedWords;

  private long written;

  /**
   * Assigns integer ids to the operations and states of one partition.
   *
   * @param merged whether states that the history cannot distinguish get the same id
   * @param maxWords the memory limit for {@link OperationEffectInference}, in 64-bit words; a lower
   *     one may slow the search
   */
  HistoryPartition(SubHistory<S, O, R> part, boolean merged, long maxWords) {
    this.part = part;
    this.model = part.model();
    List<Operation> ordered = new ArrayList<>(part.effective().size());
    List<Operation> unknown = new ArrayList<>();
    for (Operation operation : part.effective()) {
      (operation.outcome() instanceof Outcome.Ok ? ordered : unknown).add(operation);
    }
    completed = ordered.size();
    if (!unknown.isEmpty()) {
      Predicate<O> unnoticed = model.unnoticed(seen(part.effective()));
      unknown.removeIf(operation -> unnoticed.test(part.request(operation)));
      ordered.addAll(unknown);
    }
    operations = ordered.toArray(new Operation[0]);
    int size = operations.length;
    ids = HashMap.newHashMap(size);
    invoked = new long[size];
    returned = new long[size];
    Arrays.fill(returned, NEVER);
    prior = new int[size];
    needed = new int[size];
    produced = new int[size];
    isUnconditional = new boolean[size];
    varying = new ArrayList<>();
    indistinct = merged ? model.indistinct(seen(ordered)) : state -> false;
    steps = new LongIntMap(size);
    initial = id(model.initial());
    for (int i = 0; i < size; i++) {
      classify(i);
    }
    producers = findProducers();
    inference = new OperationEffectInference(this, needed, maxWords);
    knownStates = states.size();
    findPriors();
  }

  private List<Model.Seen<O, R>> seen(List<Operation> history) {
    List<Model.Seen<O, R>> seen = new ArrayList<>(history.size());
    for (Operation operation : history) {
      seen.add(new Model.Seen<>(part.request(operation), part.result(operation)));
    }
    return seen;
  }

  private void classify(int i) {
    O operation = operation(i);
    Optional<R> result = result(i);
    invoked[i] = operations[i].invoked();
    needed[i] = NONE;
    if (result.isPresent()) {
      returned[i] = operations[i].completed();
      needed[i] = model.needs(operation, result.get()).map(this::id).orElse(NONE);
    }
    switch (model.effect(operation, result)) {
      case Effect.Nothing<S> nothing -> produced[i] = NOTHING;
      case Effect.Leaves<S>(S state) -> {
        produced[i] = id(state);
        isUnconditional[i] = true;
      }
      case Effect.MayLeave<S>(S state, Optional<S> from) -> produced[i] = id(state);
      case Effect.Varies<S> varies -> {
        produced[i] = VARIES - varying.size();
        varying.add(varies);
      }
    }
  }

  private OperationsByResultingState<S> findProducers() {
    int[] varies = IntStream.range(0, operations.length).filter(this::varies).toArray();
    List<O> requests = Arrays.stream(varies).mapToObj(this::operation).toList();
    return new OperationsByResultingState<>(this, states.size(), varies, model.authors(requests));
  }

  /** Returns the only state from which operation {@code i} leads to this one, or {@link #NONE}. */
  int origin(int i, int state) {
    Optional<S> origin =
        switch (model.effect(operation(i), result(i))) {
          case Effect.Nothing<S> nothing -> Optional.empty();
          case Effect.Leaves<S> leaves -> Optional.empty();
          case Effect.MayLeave<S>(S produced, Optional<S> from) -> from;
          case Effect.Varies<S> varies ->
              varies.from().apply(states.get(state)).or(() -> onlyPossibleOrigin(i, state));
        };
    return origin.map(this::internComputed).orElse(NONE);
  }

  /** Returns the only one of the model's possible previous states that this history can reach. */
  private Optional<S> onlyPossibleOrigin(int i, int state) {
    List<S> possible =
        model.origins(operation(i), states.get(state)).stream().filter(this::isPossible).toList();
    return possible.size() == 1 ? Optional.of(possible.getFirst()) : Optional.empty();
  }

  private boolean isPossible(S state) {
    int id = internComputed(state);
    return id == initial || producers.some(id) != NONE;
  }

  /**
   * Orders a process's back-to-back operations, and the parts of one operation, whose equal times
   * make them look concurrent.
   */
  private void findPriors() {
    LongIntMap last = new LongIntMap(16);
    Arrays.fill(prior, NONE);
    for (int i = 0; i < completed; i++) {
      prior[i] = immediatePredecessor(i, last.get(operations[i].process()));
      last.put(operations[i].process(), i);
    }
    for (int i = completed; i < operations.length; i++) {
      prior[i] = immediatePredecessor(i, last.get(operations[i].process()));
    }
  }

  private int immediatePredecessor(int i, int candidate) {
    return candidate != LongIntMap.ABSENT
            && (returned[candidate] == invoked[i]
                || operations[candidate].id() == operations[i].id())
            && operations[candidate].client().equals(operations[i].client())
        ? candidate
        : NONE;
  }

  int size() {
    return operations.length;
  }

  /** Returns the number of operations that returned a result; these are numbered first. */
  int completed() {
    return completed;
  }

  Operation at(int i) {
    return operations[i];
  }

  long invoked(int i) {
    return invoked[i];
  }

  /** When the operation ended; {@link #NEVER} for one of unknown outcome. */
  long returned(int i) {
    return returned[i];
  }

  /** Returns the same process's operation that ended when this one began, or {@link #NONE}. */
  int prior(int i) {
    return prior[i];
  }

  /**
   * Returns the only state in which the operation can take effect, or {@link #NONE}. An operation
   * with an unknown outcome that needs a state certainly takes effect.
   */
  int needed(int i) {
    return needed[i];
  }

  OperationEffectInference.Role role(int i) {
    return inference.role(i);
  }

  /**
   * Returns another operation whose result reveals the state before or after operation {@code i}.
   */
  int witness(int i) {
    return inference.witness(i);
  }

  OperationsByResultingState<S> producers() {
    return producers;
  }

  /** Returns the state that the operation produces; negative if there is no single such state. */
  int produced(int i) {
    return produced[i];
  }

  /** Returns whether the operation's resulting state depends on the previous state. */
  boolean varies(int i) {
    return produced[i] <= VARIES;
  }

  /** Returns whether the operation blindly writes an {@linkplain #isIndistinct unseen} state. */
  boolean isInterchangeable(int i) {
    return produced[i] == indistinctId
        && produced[i] != NONE
        && isUnconditional[i]
        && needed[i] == NONE;
  }

  /** Returns whether the operation changes every state to which it is applied. */
  boolean alwaysChanges(int i) {
    return model.alwaysChanges(operation(i));
  }

  /** Returns whether the operation produces {@link #produced} regardless of the previous state. */
  boolean isUnconditional(int i) {
    return isUnconditional[i];
  }

  /** Returns false if operation {@code i} certainly cannot change another state into this one. */
  boolean mayLeave(int i, int state) {
    return varies(i)
        ? varying.get(VARIES - produced[i]).mayLeave().test(states.get(state))
        : produced[i] == state;
  }

  int initial() {
    return initial;
  }

  /** Returns an upper bound on the ids of the initial, needed and produced states. */
  int knownStates() {
    return knownStates;
  }

  /** Returns whether this is the id shared by all unobserved states, such as values never read. */
  boolean isIndistinct(int state) {
    return state == indistinctId;
  }

  S state(int id) {
    return states.get(id);
  }

  /** Returns the memory used by computed states and cached state transitions, in 64-bit words. */
  long words() {
    return retainedWords + STEP_WORDS * steps.size();
  }

  /** Returns the work done so far on states and their producers, in 64-bit words written. */
  long written() {
    return written;
  }

  /** Adds work that another class did, in 64-bit words written, to {@link #written}. */
  void wrote(long words) {
    written += words;
  }

  /** Returns the state after operation {@code i}, or {@link #NONE} if its result is impossible. */
  int step(int state, int i) {
    if (needed[i] != NONE && needed[i] != state) {
      return NONE;
    }
    if (needed[i] == state && produced[i] == NOTHING) {
      return state;
    }
    return cachedStep(state, i);
  }

  /** Like {@link #step}, but ignores what later results reveal, so that it fails no earlier. */
  int stepWithoutInference(int state, int i) {
    return witness(i) == NONE ? step(state, i) : cachedStep(state, i);
  }

  /** Empties the cache of state transitions. */
  void forgetSteps() {
    steps = new LongIntMap(0);
  }

  private int cachedStep(int state, int i) {
    long key = (long) state * operations.length + i;
    int known = steps.get(key);
    if (known != LongIntMap.ABSENT) {
      return known;
    }
    int next = perform(states.get(state), i);
    steps.put(key, next);
    return next;
  }

  private int perform(S state, int i) {
    Optional<R> result = result(i);
    return result.isEmpty()
        ? internComputed(model.stepUnseen(state, operation(i)))
        : model.step(state, operation(i), result.get()).map(this::internComputed).orElse(NONE);
  }

  /** Returns the id of a computed state, and accounts for its memory if it is new. */
  private int internComputed(S state) {
    long words = model.words(state);
    int known = ids.size();
    int id = id(state);
    written += words;
    retainedWords += ids.size() > known ? words + STATE_WORDS : 0;
    return id;
  }

  private int id(S state) {
    Integer known = ids.get(state);
    if (known != null) {
      return known;
    }
    int id = states.size();
    if (indistinct.test(state)) {
      id = indistinctId == NONE ? id : indistinctId;
      indistinctId = id;
    }
    ids.put(state, id);
    if (id == states.size()) {
      states.add(state);
    }
    return id;
  }

  /** Returns a failed operation that would have produced the state. */
  Optional<Operation> failedProducer(int state) {
    return part.failed().stream()
        .filter(operation ->
            part.effect(operation) instanceof Effect.Leaves<S>(S produced)
                && produced.equals(states.get(state)))
        .findFirst();
  }

  String describe(int i) {
    return part.describe(operations[i]);
  }

  String describe(Operation operation) {
    return part.describe(operation);
  }

  O operation(int i) {
    return part.request(operations[i]);
  }

  private Optional<R> result(int i) {
    return part.result(operations[i]);
  }
}
