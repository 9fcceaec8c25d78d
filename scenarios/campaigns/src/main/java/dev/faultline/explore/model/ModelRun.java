package dev.faultline.explore.model;

import dev.faultline.disk.CrashOutcome;
import dev.faultline.explore.hash.StateHasher;
import dev.faultline.schedule.Action;
import dev.faultline.schedule.ImpossibleStepException;
import dev.faultline.schedule.MessageSelector;
import dev.faultline.schedule.Schedule;
import dev.faultline.schedule.ScheduleStep;
import dev.faultline.values.NodeId;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.IntStream;

/**
 * One run of all nodes. It follows a schedule, and writes one for the steps that a search has
 * found.
 */
public final class ModelRun {
  private final ModelSystem system;
  private final StateHasher hasher;
  private final SortedMap<NodeId, ModelNode> nodes = new TreeMap<>();
  private final SortedMap<NodeId, List<NodeStep>> stepsByNode = new TreeMap<>();
  private final List<SentMessage> inFlight = new ArrayList<>();
  private final List<FactBatch> facts = new ArrayList<>();
  private final List<ScheduleStep> steps = new ArrayList<>();

  /**
   * Follows the schedule of the system's settings. Without one, no node has started.
   *
   * @throws NotExplorableException if a step is impossible, or its handler throws
   */
  public ModelRun(ModelSystem system, StateHasher hasher) {
    this.system = system;
    this.hasher = hasher;
    for (NodeId node : system.nodes()) {
      nodes.put(node, system.create(node));
      stepsByNode.put(node, new ArrayList<>());
    }
    system.settings().extensions().get(Schedule.class).ifPresent(this::follow);
  }

  private void follow(Schedule schedule) {
    Set<NodeId> late = schedule.startedBySteps();
    for (NodeId node : system.nodes()) {
      if (!late.contains(node) && run(NodeStep.of(new Action.Start(node))).hasThrown()) {
        throw new NotExplorableException(node + " throws an exception when it starts");
      }
    }
    for (ScheduleStep step : schedule.steps()) {
      try {
        if (follow(step)) {
          throw new ImpossibleStepException(
              "its handler throws an exception, so nothing can follow it");
        }
      } catch (ImpossibleStepException e) {
        throw new NotExplorableException(e.describe(steps.size()));
      }
      steps.add(step);
    }
  }

  /** Returns whether the handler has thrown. */
  private boolean follow(ScheduleStep step) {
    if (!(step.action() instanceof Action.Transmit(Action.Fate fate, MessageSelector selector))) {
      return run(NodeStep.of(step.action()).with(step.inputs())).hasThrown();
    }
    int index =
        IntStream.range(0, inFlight.size())
            .filter(i -> matches(selector, inFlight.get(i)))
            .skip(selector.nth() - 1L)
            .findFirst()
            .orElseThrow(() -> new ImpossibleStepException("no " + selector + " is in flight"));
    SentMessage message =
        fate == Action.Fate.DUPLICATE ? inFlight.get(index) : inFlight.remove(index);
    return fate != Action.Fate.DROP
        && run(NodeStep.delivering(message).with(step.inputs())).hasThrown();
  }

  private static boolean matches(MessageSelector selector, SentMessage message) {
    return selector.matches(message.from(), message.to(), message.content());
  }

  private StepResult run(NodeStep step) {
    NodeId node = step.action().node();
    StepResult result = Objects.requireNonNull(nodes.get(node)).take(step);
    stepsOf(node).add(step);
    inFlight.addAll(result.sent());
    facts.add(new FactBatch(node, result.facts()));
    return result;
  }

  /** Takes a step of a node. A message that it delivers must equal one in flight. */
  public void append(NodeStep step, Action.Fate fate) {
    Action action =
        step.message()
            .<Action>map(message -> new Action.Transmit(fate, select(message)))
            .orElse(step.action());
    ScheduleStep scheduled = new ScheduleStep(action, step.inputs(), Optional.empty());
    follow(scheduled);
    steps.add(scheduled);
  }

  private MessageSelector select(SentMessage wanted) {
    MessageSelector first = ((Action.Transmit) NodeStep.delivering(wanted).action()).message();
    int nth =
        1
            + inFlight.stream()
                .filter(each -> matches(first, each))
                .map(hasher::hash)
                .toList()
                .indexOf(hasher.hash(wanted));
    if (nth == 0) {
      throw new IllegalStateException("no such " + first + " is in flight");
    }
    return new MessageSelector(first.type(), first.from(), first.to(), nth);
  }

  /** Returns the steps so far. Nodes start by themselves unless their start needs inputs. */
  public Schedule schedule() {
    if (system.settings().extensions().get(Schedule.class).isPresent()) {
      return new Schedule(steps);
    }
    Set<NodeId> crashed = new HashSet<>();
    List<ScheduleStep> needed = new ArrayList<>();
    for (ScheduleStep step : steps) {
      if (step.action() instanceof Action.Crash(NodeId node, CrashOutcome outcome)) {
        crashed.add(node);
      }
      if (crashed.contains(step.action().node())
          || !step.equals(new ScheduleStep(new Action.Start(step.action().node())))) {
        needed.add(step);
      }
    }
    return new Schedule(needed);
  }

  public List<NodeStep> stepsOf(NodeId node) {
    return Objects.requireNonNull(stepsByNode.get(node));
  }

  /** Returns the messages in flight, in the order of sending. */
  public List<SentMessage> inFlight() {
    return List.copyOf(inFlight);
  }

  public List<FactBatch> facts() {
    return List.copyOf(facts);
  }
}
