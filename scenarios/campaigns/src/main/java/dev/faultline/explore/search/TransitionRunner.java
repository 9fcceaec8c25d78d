package dev.faultline.explore.search;

import dev.faultline.explore.hash.StateHasher;
import dev.faultline.explore.model.ModelNode;
import dev.faultline.explore.model.ModelSystem;
import dev.faultline.explore.model.NodeStep;
import dev.faultline.explore.model.NotExplorableException;
import dev.faultline.explore.model.SentMessage;
import dev.faultline.explore.model.StepResult;
import dev.faultline.random.ScheduledRandom;
import dev.faultline.schedule.Action;
import dev.faultline.schedule.HandlerInputs;
import dev.faultline.trace.Fact;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Queue;
import java.util.Set;

/**
 * Runs the handlers of a transition on a restored node.
 *
 * <p>A draw among many values has one fixed result. If it ends up in a state or a message, as an id
 * does, each handler needs a generator of its own, or ids would collide. If it only sets a timer,
 * all share one, or each restart of that timer would make a new state. So such a transition runs
 * both ways, and keeps the shared generator if that makes no difference.
 */
final class TransitionRunner {
  /** A node that sends itself more in a row, or syncs more often, never waits for anything. */
  private static final int MAX_STEPS = 10_000;

  // Restoring a state shows nondeterminism only in the node's fields, so some transitions run twice
  // to compare their messages and facts too.
  private static final int ALWAYS_REPEATED = 500;
  private static final int REPEAT_INTERVAL = 16;

  private final ModelSystem system;
  private final SearchBounds bounds;
  private final StateHasher hasher;
  private final Set<NodeState> verified = Collections.newSetFromMap(new IdentityHashMap<>());

  /** The nodes from which replays begin, by their index; see {@link #skipToLastCrash}. */
  private final Map<Integer, ModelNode> crashed = new HashMap<>();

  private long handlers;
  private long transitions;

  /**
   * A node after a transition.
   *
   * @param hash of the node, without the deadlines of its timers
   * @param sent the messages to other nodes
   */
  record Result(
      ModelNode node,
      long hash,
      long seeds,
      List<NodeStep> steps,
      List<SentMessage> sent,
      List<Fact> facts,
      boolean hasFixedDraws,
      boolean hasThrown) {}

  TransitionRunner(ModelSystem system, SearchBounds bounds, StateHasher hasher) {
    this.system = system;
    this.bounds = bounds;
    this.hasher = hasher;
  }

  /** Returns a result for each combination of random choices. */
  List<Result> run(NodeState from, NodeStep first) {
    List<Result> results = new ArrayList<>();
    ChoiceEnumerator choices = new ChoiceEnumerator();
    do {
      Result own =
          run(
              from,
              first,
              bounds.enumeratesChoices() ? choices : bound -> OptionalInt.empty(),
              true);
      if (++transitions <= ALWAYS_REPEATED || transitions % REPEAT_INTERVAL == 0) {
        requireRepeatable(from, first, own);
      }
      results.add(own.hasFixedDraws() ? preferSharedGenerator(from, first, own) : own);
    } while (choices.advance());
    return results;
  }

  private void requireRepeatable(NodeState from, NodeStep first, Result result) {
    if (!effects(run(from, first, choicesOf(result), true)).equals(effects(result))) {
      throw notDeterministic(result.node());
    }
  }

  private static ScheduledRandom.Chooser choicesOf(Result result) {
    return ScheduledRandom.Chooser.of(
        result.steps().stream().flatMap(step -> step.inputs().choices().stream()).toList());
  }

  private static NotExplorableException notDeterministic(ModelNode node) {
    return new NotExplorableException(
        node.self()
            + " is not deterministic: the same inputs had two results. Look for static fields, identity hash codes, and changes to messages");
  }

  private Result preferSharedGenerator(NodeState from, NodeStep first, Result own) {
    Result shared = run(from, first, choicesOf(own), false);
    return effects(shared).equals(effects(own)) ? shared : own;
  }

  private List<Object> effects(Result result) {
    return List.of(
        result.hash(), hasher.hash(result.sent()), hasher.hash(result.facts()), result.hasThrown());
  }

  private Result run(
      NodeState from, NodeStep first, ScheduledRandom.Chooser chooser, boolean hasOwnGenerators) {
    ModelNode node = restore(from);
    List<NodeStep> steps = new ArrayList<>();
    List<SentMessage> sent = new ArrayList<>();
    List<Fact> facts = new ArrayList<>();
    Queue<SentMessage> toSelf = new ArrayDeque<>();
    long seeds = from.seeds();
    boolean hasFixedDraws = false;
    boolean hasThrown = false;
    for (Optional<NodeStep> next = Optional.of(first);
        next.isPresent() && !hasThrown;
        next = following(node, toSelf, steps)) {
      long random = hasOwnGenerators ? seeds + 1 : 0;
      StepResult result = node.take(next.get().with(new HandlerInputs(List.of(), random)), chooser);
      handlers++;
      steps.add(
          next.get()
              .with(new HandlerInputs(result.choices(), result.hasFixedDraws() ? random : 0)));
      seeds = result.hasFixedDraws() ? Math.max(seeds, random) : seeds;
      result
          .sent()
          .forEach(message -> (message.to().equals(node.self()) ? toSelf : sent).add(message));
      facts.addAll(result.facts());
      hasFixedDraws |= result.hasFixedDraws();
      hasThrown = result.hasThrown();
    }
    return new Result(
        node,
        hasThrown ? 0 : hasher.hash(node),
        seeds,
        List.copyOf(steps),
        sent,
        facts,
        hasFixedDraws,
        hasThrown);
  }

  /** Returns the step that follows without waiting for anything else. */
  private Optional<NodeStep> following(
      ModelNode node, Queue<SentMessage> toSelf, List<NodeStep> steps) {
    if (steps.size() > MAX_STEPS) {
      throw new NotExplorableException(
          node.self() + " never stops sending itself messages or syncing");
    } else if (!node.isUp()) {
      return Optional.of(NodeStep.of(new Action.Start(node.self())));
    } else if (!toSelf.isEmpty()) {
      return Optional.of(NodeStep.delivering(toSelf.remove()));
    }
    return node.hasPendingSync() && !bounds.slowDisks().contains(node.self())
        ? Optional.of(NodeStep.of(new Action.Sync(node.self())))
        : Optional.empty();
  }

  /** Replays the steps of a state. The first time, it checks that they lead to the same one. */
  ModelNode restore(NodeState state) {
    Deque<NodeState> path = new ArrayDeque<>();
    for (NodeState each = state; each != null; each = each.parent()) {
      path.push(each);
    }
    ModelNode node =
        replay(state.node(), path.stream().flatMap(each -> each.steps().stream()).toList());
    if (verified.add(state) && hasher.hash(node) != state.hash()) {
      throw notDeterministic(node);
    }
    return node;
  }

  /**
   * Takes a node's steps up to its last crash once and for all, and returns the others. Only its
   * disk outlasts a crash, so a long schedule need not be replayed for each transition.
   */
  List<NodeStep> skipToLastCrash(int index, List<NodeStep> steps) {
    int skipped = steps.size();
    while (skipped > 0 && !(steps.get(skipped - 1).action() instanceof Action.Crash)) {
      skipped--;
    }
    if (skipped > 0) {
      crashed.put(index, replay(index, steps.subList(0, skipped)));
    }
    return List.copyOf(steps.subList(skipped, steps.size()));
  }

  ModelNode replay(int index, List<NodeStep> steps) {
    ModelNode down = crashed.get(index);
    ModelNode node = down == null ? system.create(system.nodes().get(index)) : down.copyWhileDown();
    steps.forEach(node::take);
    handlers += steps.size();
    return node;
  }

  long handlers() {
    return handlers;
  }
}
