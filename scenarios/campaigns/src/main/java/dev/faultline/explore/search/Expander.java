package dev.faultline.explore.search;

import dev.faultline.explore.model.NodeStep;
import dev.faultline.schedule.Action;
import dev.faultline.schedule.ScheduleRunner;
import dev.faultline.values.IntList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Generates the successors of global states. Each thread has its own. */
final class Expander {
  /** Receives successors. The array is reused. */
  interface Sink {
    /**
     * @param ordinal its number among the successors of its parent
     */
    void accept(int[] state, int length, int ordinal, List<NodeStep> steps, Action.Fate fate);
  }

  private static final int NO_MESSAGE = -1;

  private final StateSpace space;
  private final NodeTable nodes;
  private final boolean mayLearn;
  private final boolean skipsIdle;
  private final int firstMonitor;
  private final int firstMessage;
  private final Sink sink;
  private int[] state = {};
  private int[] next = new int[64];
  private int length;
  private int ordinal;

  /**
   * @param mayLearn whether it may run handlers and checks, which only one thread at a time may
   */
  Expander(StateSpace space, boolean mayLearn, Sink sink) {
    this.space = space;
    this.nodes = space.nodes;
    this.mayLearn = mayLearn;
    this.sink = sink;
    // On an ordered link, even an idle delivery or crash lets other messages through.
    this.skipsIdle = space.bounds.skipsIdleSteps() && !space.bounds.isFifo();
    this.firstMonitor = space.firstMonitor;
    this.firstMessage = space.firstMessage;
  }

  /**
   * Passes on the successors of a state, and returns their number; or -1 if it had to stop, because
   * it may not learn what it needs.
   *
   * @throws ViolationException if it learns of a violation
   */
  int expand(int[] source, int from, int count) {
    load(source, from, count);
    boolean isPassive = true;
    for (int i = GlobalState.FIRST_NODE; i < firstMonitor; i++) {
      NodeState node = nodes.state(state[i]);
      if (!node.isUp()) {
        return take(node.inputs().getFirst(), NO_MESSAGE, false) ? ordinal : -1;
      }
      isPassive &= node.isPassive();
    }
    if (!deliverMessages()) {
      return -1;
    }
    boolean isOver = isPassive && ordinal == 0;
    // Until the end, a lost message is as good as a late one, unless it holds others up.
    if (space.bounds.isFifo() || (isPassive && !isOver)) {
      loseMessages();
    }
    return takeOwnSteps() && (isOver ? checkEnd() : !isPassive || tryEnd()) ? ordinal : -1;
  }

  /**
   * Checks a state only if nothing can happen in it. This expander must be one that may learn.
   *
   * @throws ViolationException at a deadlock, or if a check of the quiescent state is violated
   */
  void checkIfEnd(int[] source, int from, int count) {
    load(source, from, count);
    if (Arrays.stream(state, GlobalState.FIRST_NODE, firstMonitor)
            .allMatch(id -> nodes.state(id).isPassive())
        && Arrays.stream(state, firstMessage, length)
            .mapToObj(nodes::input)
            .allMatch(this::isIgnored)) {
      checkEnd();
    }
  }

  private boolean isIgnored(Input message) {
    return Stream.of(Objects.requireNonNull(transitions(message)))
        .allMatch(transition -> isSkipped(transition, message, true));
  }

  private void load(int[] source, int from, int count) {
    if (state.length < count) {
      state = new int[2 * count];
    }
    System.arraycopy(source, from, state, 0, count);
    length = count;
    ordinal = 0;
  }

  private void loseMessages() {
    int used = state[GlobalState.USED];
    int previous = -1;
    for (int i = firstMessage; i < length && space.budgets.losses.allows(used); i++) {
      Input message = nodes.input(state[i]);
      if (message.order() != previous) {
        int[] rest = Arrays.copyOf(state, length - 1);
        System.arraycopy(state, i + 1, rest, i, rest.length - i);
        rest[GlobalState.USED] = space.budgets.losses.spend(used);
        sink.accept(rest, rest.length, ordinal++, List.of(message.step()), Action.Fate.DROP);
      }
      previous = message.order();
    }
  }

  private boolean deliverMessages() {
    boolean mayDuplicate = space.budgets.duplicates.allows(state[GlobalState.USED]);
    int previous = -1;
    for (int i = firstMessage; i < length; i++) {
      Input message = nodes.input(state[i]);
      if (message.order() != previous
          && !(take(message, i, false) && (!mayDuplicate || take(message, NO_MESSAGE, true)))) {
        return false;
      }
      previous = message.order();
    }
    return true;
  }

  private boolean takeOwnSteps() {
    for (int i = GlobalState.FIRST_NODE; i < firstMonitor; i++) {
      List<Input> inputs = nodes.state(state[i]).inputs();
      for (int k = 0; k < inputs.size(); k++) {
        Input input = inputs.get(k);
        if (input.budget().allows(state[GlobalState.USED]) && !take(input, NO_MESSAGE, false)) {
          return false;
        }
      }
    }
    return true;
  }

  /** In a state in which nothing can happen, the system is either deadlocked or quiescent. */
  private boolean checkEnd() {
    boolean isWaiting = isWaiting();
    if (isWaiting
        ? !space.bounds.checksDeadlock()
        : monitorStates().allMatch(space.monitors::isCheckedAtRest)) {
      return true;
    } else if (!mayLearn) {
      return false;
    } else if (isWaiting) {
      throw new ViolationException(ScheduleRunner.DEADLOCK);
    }
    monitorStates().forEach(space.monitors::checkAtRest);
    return true;
  }

  /** Notes if the state would violate a check without its messages; see {@link IgnoredMessages}. */
  private boolean tryEnd() {
    if (!skipsIdle || space.ignored.canLossViolate()) {
      return true;
    }
    boolean isWaiting = isWaiting();

    if (isWaiting
        ? !space.bounds.checksDeadlock()
        : monitorStates().allMatch(space.monitors::holdsAtRest)) {
      return true;
    } else if (mayLearn && (isWaiting || !monitorStates().allMatch(space.monitors::tryAtRest))) {
      space.ignored.noteLossCanViolate();
    }
    return mayLearn;
  }

  private IntStream monitorStates() {
    return Arrays.stream(state, firstMonitor, firstMessage);
  }

  private boolean isWaiting() {
    for (int i = GlobalState.FIRST_NODE; i < firstMonitor; i++) {
      if (nodes.state(state[i]).isWaiting()) {
        return true;
      }
    }
    return false;
  }

  /**
   * Passes on the successors for one input, and returns false if they are not known.
   *
   * @param removed the position of the message that leaves the network
   */
  private boolean take(Input input, int removed, boolean isDuplicate) {
    Transition[] transitions = transitions(input);
    if (transitions == null) {
      return false;
    }
    Action.Fate fate = isDuplicate ? Action.Fate.DUPLICATE : Action.Fate.DELIVER;
    for (Transition transition : transitions) {
      if (isSkipped(transition, input, removed != NO_MESSAGE)) {
        continue;
      }
      int count = successor(input, transition, removed);
      if (!advanceMonitors(transition, fate)) {
        return false;
      }
      next[GlobalState.USED] =
          (isDuplicate ? space.budgets.duplicates : input.budget()).spend(state[GlobalState.USED]);
      sink.accept(next, count, ordinal++, transition.steps(), fate);
    }
    return true;
  }

  /** Returns null if they are not known, and it may not learn them. */
  private Transition @Nullable [] transitions(Input input) {
    int from = state[GlobalState.FIRST_NODE + input.node()];
    Transition[] transitions = nodes.transitions(from, input);
    if (transitions == null && mayLearn) {
      transitions = nodes.learn(from, input);
      for (Transition learned : transitions) {
        space.ignored.noteTransition(from, input, learned);
      }
    }
    return transitions;
  }

  private boolean isSkipped(Transition transition, Input input, boolean removesMessage) {
    return transition.isIdle()
        && skipsIdle
        && !(removesMessage && space.ignored.mustDeliver(input));
  }

  /** Advances the monitors in {@link #next}, and returns false if their states are not known. */
  private boolean advanceMonitors(Transition transition, Action.Fate fate) {
    try {
      if (transition.hasThrown() && mayLearn) {
        throw new ViolationException("exception");
      }
      return !transition.hasThrown()
          && (transition.facts() == MonitorTable.NO_FACTS
              || space.monitors.advance(next, firstMonitor, transition.facts(), mayLearn));
    } catch (ViolationException e) {
      throw e.causedBy(new Move(transition.steps(), fate));
    }
  }

  /** Writes the nodes and messages of a successor to {@link #next}, and returns its length. */
  private int successor(Input input, Transition transition, int removed) {
    IntList sends = transition.sends();
    if (next.length < length + sends.size()) {
      next = new int[2 * (length + sends.size())];
    }
    System.arraycopy(state, 0, next, 0, length);
    next[GlobalState.FIRST_NODE + input.node()] = transition.next();
    int count = length;
    if (removed != NO_MESSAGE) {
      System.arraycopy(state, removed + 1, next, removed, --count - removed);
    } else if (space.bounds.isFifo() && input.step().action() instanceof Action.Crash) {
      count = disconnect(input.node());
    }
    for (int k = 0; k < sends.size(); k++) {
      insert(sends.array()[k], count++);
    }
    return count;
  }

  /** A crash drops the messages on the ordered links from and to its node. */
  private int disconnect(int node) {
    int count = firstMessage;
    for (int i = firstMessage; i < length; i++) {
      Input message = nodes.input(state[i]);
      if (message.node() != node && message.sender() != node) {
        next[count++] = state[i];
      }
    }
    return count;
  }

  private void insert(int message, int end) {
    boolean isFifo = space.bounds.isFifo();
    int order = nodes.input(message).order();
    int i = end;
    for (;
        i > firstMessage && (isFifo ? nodes.input(next[i - 1]).order() : next[i - 1]) > order;
        i--) {
      next[i] = next[i - 1];
    }
    next[i] = message;
  }
}
