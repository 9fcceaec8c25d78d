package dev.faultline.explore.search;

import dev.faultline.explore.hash.StateHasher;
import dev.faultline.explore.model.FactBatch;
import dev.faultline.explore.model.ModelNode;
import dev.faultline.explore.model.ModelSystem;
import dev.faultline.explore.model.NodeStep;
import dev.faultline.explore.model.SentMessage;
import dev.faultline.schedule.Action;
import dev.faultline.schedule.ScheduledClock;
import dev.faultline.values.Hash;
import dev.faultline.values.IntList;
import dev.faultline.values.LongIntMap;
import dev.faultline.values.NodeId;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.IntFunction;
import org.jspecify.annotations.Nullable;

/**
 * The states, inputs and transitions of all nodes, as far as the search has needed them. Any thread
 * may read it while none learns.
 */
final class NodeTable {
  /** Estimates of the heap that an entry takes. */
  private static final int STATE_BYTES = 400;

  private static final int TRANSITION_BYTES = 500;

  /** The generators that a schedule of an earlier search may have used. */
  private static final int MAX_SEEDS = 1000;

  private final ModelSystem system;
  private final SearchBounds bounds;
  private final Budgets budgets;
  private final StateHasher hasher;
  private final MonitorTable monitors;
  private final TransitionRunner runner;
  private final StepCoverage coverage = new StepCoverage();

  private final List<NodeState> states = new ArrayList<>();
  private final LongIntMap stateIds = new LongIntMap();
  private final List<Input> inputs = new ArrayList<>();
  private final LongIntMap inputIds = new LongIntMap();
  private final List<Transition[]> transitions = new ArrayList<>();
  private final LongIntMap transitionIds = new LongIntMap();
  private final Map<Integer, Optional<Record>> views = new HashMap<>();

  NodeTable(
      ModelSystem system,
      SearchBounds bounds,
      Budgets budgets,
      StateHasher hasher,
      MonitorTable monitors) {
    this.system = system;
    this.bounds = bounds;
    this.budgets = budgets;
    this.hasher = hasher;
    this.monitors = monitors;
    this.runner = new TransitionRunner(system, bounds, hasher);
  }

  NodeState state(int id) {
    return states.get(id);
  }

  Input input(int id) {
    return inputs.get(id);
  }

  /** Returns the transitions for each random choice, or null if they have not been learned. */
  Transition @Nullable [] transitions(int state, Input input) {
    int id = transitionIds.get(LongIntMap.pair(state, input.id()));
    return id == LongIntMap.ABSENT ? null : transitions.get(id);
  }

  Transition[] learn(int state, Input input) {
    NodeState from = state(state);
    Transition[] learned =
        runner.run(from, input.step()).stream()
            .map(result -> transition(state, result))
            .toArray(Transition[]::new);
    transitionIds.put(LongIntMap.pair(state, input.id()), transitions.size());
    transitions.add(learned);
    return learned;
  }

  private Transition transition(int from, TransitionRunner.Result result) {
    coverage.noteTransition(result);
    IntList sends = new IntList();
    if (result.hasThrown()) {
      return new Transition(result.steps(), from, sends, MonitorTable.NO_FACTS, false, true);
    }
    result.sent().forEach(message -> sends.add(message(message).id()));
    int facts = monitors.batch(new FactBatch(result.node().self(), result.facts()));
    int next = intern(result.node(), result.hash(), result.seeds(), state(from), result.steps());
    return new Transition(
        result.steps(),
        next,
        sends,
        facts,
        next == from && sends.size() == 0 && facts == MonitorTable.NO_FACTS,
        false);
  }

  /** Returns the state of a node after these steps. */
  int root(int index, List<NodeStep> steps) {
    List<NodeStep> replayed = runner.skipToLastCrash(index, steps);
    ModelNode node = runner.replay(index, replayed);
    long seeds =
        steps.stream()
            .mapToLong(step -> step.inputs().random())
            .filter(random -> random > 0 && random <= MAX_SEEDS)
            .max()
            .orElse(0);
    return intern(node, hasher.hash(node), seeds, null, replayed);
  }

  private int intern(
      ModelNode node, long hash, long seeds, @Nullable NodeState parent, List<NodeStep> steps) {
    long key = Hash.combine(Hash.combine(hash, seeds), node.scheduledClock().deadlineHash());
    int id = stateIds.get(key);
    if (id == LongIntMap.ABSENT) {
      id = states.size();
      boolean isPassive =
          node.isUp()
              && node.scheduledClock().isIdle()
              && !node.scheduledClock().isOperationOverdue()
              && !node.hasPendingSync()
              && !node.canInvoke();
      states.add(
          new NodeState(
              indexOf(node.self()),
              parent,
              steps,
              hash,
              seeds,
              ownInputs(node),
              node.isUp(),
              isPassive,
              node.isWaiting()));
      stateIds.put(key, id);
      coverage.noteState(node);
    }
    return id;
  }

  private List<Input> ownInputs(ModelNode node) {
    NodeId self = node.self();
    if (!node.isUp()) {
      return List.of(own(new Action.Start(self), Budgets.Budget.UNLIMITED));
    }
    List<Input> own = new ArrayList<>();
    if (node.canInvoke()) {
      own.add(own(new Action.Invoke(self), Budgets.Budget.UNLIMITED));
    }
    if (node.hasPendingSync()) {
      own.add(own(new Action.Sync(self), Budgets.Budget.UNLIMITED));
    }
    Map<String, Integer> timers = new HashMap<>();
    for (ScheduledClock.ScheduledTimer timer : node.scheduledClock().running()) {
      int nth = timers.merge(timer.name(), 1, Integer::sum);
      if (!timer.isStale()) {
        own.add(own(new Action.Fire(self, timer.name(), nth), budgets.of(timer)));
      }
    }
    if (node.scheduledClock().wasRead()) {
      own.add(own(new Action.Pause(self), budgets.pauses));
    }
    if (bounds.crashes() > 0 && bounds.mayCrash().contains(self)) {
      node.crashOutcomes()
          .forEach(outcome -> own.add(own(new Action.Crash(self, outcome), budgets.crashes)));
    }
    return own.stream().filter(input -> input.budget().limit() > 0).toList();
  }

  private Input own(Action action, Budgets.Budget budget) {
    int node = indexOf(action.node());
    return intern(
        hasher.hash(List.of(action, budget)),
        id -> new Input(id, node, NodeStep.of(action), budget, id, node));
  }

  Input message(SentMessage message) {
    int from = indexOf(message.from());
    int to = indexOf(message.to());
    return intern(
        hasher.hash(message),
        id ->
            new Input(
                id,
                to,
                NodeStep.delivering(message),
                Budgets.Budget.UNLIMITED,
                bounds.isFifo() ? from * system.nodes().size() + to : id,
                from));
  }

  private Input intern(long key, IntFunction<Input> create) {
    if (inputIds.get(key) == LongIntMap.ABSENT) {
      inputIds.put(key, inputs.size());
      inputs.add(create.apply(inputs.size()));
    }
    return input(inputIds.get(key));
  }

  private int indexOf(NodeId node) {
    return system.nodes().indexOf(node);
  }

  Optional<Record> view(int state) {
    return views.computeIfAbsent(state, id -> runner.restore(state(id)).view());
  }

  StepCoverage coverage() {
    return coverage;
  }

  int stateCount() {
    return states.size();
  }

  /** Returns how many things it has told apart by their hash. */
  long hashCount() {
    return states.size() + (long) inputs.size();
  }

  long handlers() {
    return runner.handlers();
  }

  long bytes() {
    return hashCount() * STATE_BYTES
        + (long) transitions.size() * TRANSITION_BYTES
        + stateIds.bytes()
        + transitionIds.bytes();
  }
}
