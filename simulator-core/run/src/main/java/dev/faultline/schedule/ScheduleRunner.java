package dev.faultline.schedule;

import dev.faultline.check.InvariantRunner;
import dev.faultline.check.Violation;
import dev.faultline.check.ViolationMessage;
import dev.faultline.disk.CrashOutcome;
import dev.faultline.engine.Engine;
import dev.faultline.fault.Cluster;
import dev.faultline.fault.FaultInjector;
import dev.faultline.fault.FaultKind;
import dev.faultline.network.HeldMessages;
import dev.faultline.node.Context;
import dev.faultline.node.Machine;
import dev.faultline.node.Node;
import dev.faultline.node.UnsupportedContextException;
import dev.faultline.node.World;
import dev.faultline.random.ScheduledRandom;
import dev.faultline.values.AbbreviatedLists;
import dev.faultline.values.NodeId;
import dev.faultline.values.NumberFormats;
import dev.faultline.workload.PlannedOperation;
import dev.faultline.workload.Workload;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/** Makes the engine take the steps of a schedule, and nothing else. */
public final class ScheduleRunner {
  /** The violation of a run that ends with an open operation, and in which nothing can happen. */
  public static final String DEADLOCK = "deadlock";

  /** The most messages or timers that the reason for an impossible step lists. */
  private static final int MAX_LISTED = 5;

  private final Schedule schedule;
  private final List<Duration> times;
  private final long seed;
  private final World world;
  private final Cluster cluster;
  private final InvariantRunner invariants;
  private final FaultInjector faults;
  private final HeldMessages messages;
  private final SortedMap<NodeId, ScheduledClock> clocks = new TreeMap<>();

  /** The operations that each client has yet to invoke. */
  private final SortedMap<NodeId, Queue<Record>> operations = new TreeMap<>();

  /** What ends the fault of each node that has crashed, when it starts again. */
  private final SortedMap<NodeId, Runnable> crashes = new TreeMap<>();

  private int taken;
  private Optional<String> impossible = Optional.empty();
  private @Nullable Workload workload;
  private HandlerInputs inputs = HandlerInputs.NONE;
  private @Nullable RandomGenerator random;

  public ScheduleRunner(
      Schedule schedule,
      long seed,
      World world,
      Cluster cluster,
      FaultInjector faults,
      InvariantRunner invariants) {
    this.faults = faults;
    this.schedule = schedule;
    this.times = schedule.times();
    this.seed = seed;
    this.world = world;
    this.cluster = cluster;
    this.invariants = invariants;
    this.messages = world.network().holdMessages();
  }

  /** Returns the program with the clocks, timers and random values of the schedule. */
  public <M> Function<Context<M>, Node<M>> control(
      Function<Context<M>, ? extends Node<M>> program) {
    return context -> {
      NodeId node = context.self();
      ScheduledClock clock =
          new ScheduledClock(cluster.get(node).incarnation() - 1, world.recorder()::current);
      clock.set(inputs);
      clocks.put(node, clock);
      return program.apply(new ScheduledEngineContext<>(context, world, clock, () -> random(node)));
    };
  }

  private RandomGenerator random(NodeId node) {
    if (random == null) {
      random =
          new ScheduledRandom(
              ScheduledRandom.baseKey(seed, node) + inputs.random(),
              ScheduledRandom.Chooser.of(inputs.choices()));
    }
    return random;
  }

  /** Starts the nodes that no step starts, and schedules the first step. */
  public void begin(@Nullable Workload clients, List<PlannedOperation> listed) {
    workload = clients;
    for (PlannedOperation each :
        listed.stream().sorted(Comparator.comparing(PlannedOperation::at)).toList()) {
      operations.computeIfAbsent(each.client(), first -> new ArrayDeque<>()).add(each.operation());
    }
    Set<NodeId> late = schedule.startedBySteps();
    for (Machine<?> machine : cluster.all()) {
      machine.disk().holdSyncs();
      if (!late.contains(machine.id())) {
        take(new ScheduleStep(new Action.Start(machine.id())));
      }
    }
    scheduleNextStep();
  }

  /** Returns the messages in flight, in the order of sending. */
  public List<HeldMessages.Held> inFlight() {
    return messages.all();
  }

  public ScheduleProgress progress() {
    return new ScheduleProgress(
        times.size(), taken, impossible, inFlight().stream().map(ScheduleRunner::summary).toList());
  }

  private static ScheduleProgress.Message summary(HeldMessages.Held message) {
    return new ScheduleProgress.Message(message.type(), message.from().id(), message.to().id());
  }

  /** Ends the run as undecided, because a node needs what no step can drive. */
  public void abort(NodeId node, UnsupportedContextException unsupported) {
    world.recorder().exceed("the schedule cannot drive " + node + ": " + unsupported.getMessage());
  }

  private void scheduleNextStep() {
    Engine engine = world.engine();
    if (taken == times.size()) {
      engine.schedule(engine.now(), event -> checkEnd());
      return;
    }
    engine.schedule(
        Math.max(engine.now(), times.get(taken).toNanos()),
        event -> {
          try {
            take(schedule.steps().get(taken));
            taken++;
            scheduleNextStep();
          } catch (ImpossibleStepException e) {
            impossible = Optional.of(e.describe(taken));
            world.recorder().exceed(impossible.get());
          }
        });
  }

  private void take(ScheduleStep step) {
    Action action = step.action();
    Machine<?> machine = cluster.get(action.node());
    inputs = step.inputs();
    random = null;
    boolean needsNode =
        !(action instanceof Action.Transmit transmit && transmit.fate() == Action.Fate.DROP);
    if (needsNode && machine.isUp() == action instanceof Action.Start) {
      throw new ImpossibleStepException(
          machine.id() + (machine.isUp() ? " is already up" : " is down"));
    }
    clock(machine).ifPresent(clock -> clock.set(inputs));
    switch (action) {
      case Action.Start start -> start(machine);
      case Action.Invoke invoke -> invoke(machine.id());
      case Action.Abandon abandon -> abandon(machine.id());
      case Action.Sync sync -> sync(machine);
      case Action.Pause pause -> pause(machine);
      case Action.Fire fire -> fire(machine, fire);
      case Action.Crash crash -> crash(machine, crash.outcome());
      case Action.Transmit transmit -> transmit(transmit.fate(), transmit.message());
    }
    clock(machine).ifPresent(ScheduledClock::endHandler);
  }

  private Optional<ScheduledClock> clock(Machine<?> machine) {
    return Optional.ofNullable(clocks.get(machine.id())).filter(any -> machine.isUp());
  }

  private void start(Machine<?> machine) {
    Optional.ofNullable(crashes.remove(machine.id())).ifPresent(Runnable::run);
    machine.start(0);
  }

  /** Makes a step that runs no handler an event, and returns what ends its fault. */
  private Runnable beginFault(FaultKind kind, NodeId node, String label, Runnable step) {
    return faults.applyScheduled("step-" + (taken + 1), kind, node, label, step);
  }

  private void pause(Machine<?> machine) {
    String label = "pause " + machine.id() + " for an hour on its clock";
    beginFault(FaultKind.PAUSE, machine.id(), label, clock(machine).orElseThrow()::pause).run();
  }

  private void invoke(NodeId client) {
    Queue<Record> rest = operations.getOrDefault(client, new ArrayDeque<>());
    if (workload == null || rest.isEmpty()) {
      throw new ImpossibleStepException(client + " has no further operation");
    } else if (workload.hasOpenOperation(client)) {
      throw new ImpossibleStepException(client + " still has an open operation");
    }
    workload.invokeNow(client, rest.remove());
  }

  private void abandon(NodeId client) {
    if (workload == null || !workload.hasOpenOperation(client)) {
      throw new ImpossibleStepException(client + " has no open operation");
    }
    Workload clients = workload;
    beginFault(
            FaultKind.ABANDON,
            client,
            client + " abandons its operation",
            () -> clients.abandon(client))
        .run();
  }

  private static void sync(Machine<?> machine) {
    if (!machine.disk().hasHeldSync()) {
      throw new ImpossibleStepException(machine.id() + " has no pending sync");
    }
    machine.disk().completeHeldSync();
  }

  private void fire(Machine<?> machine, Action.Fire fire) {
    ScheduledClock.ScheduledTimer timer =
        clock(machine)
            .flatMap(clock -> clock.find(fire))
            .orElseThrow(() -> notRunning(machine, fire));
    machine.runTimer(timer.name(), timer.cause(), timer.expire());
  }

  private ImpossibleStepException notRunning(Machine<?> machine, Action.Fire fire) {
    List<String> running =
        clock(machine).orElseThrow().running().stream()
            .map(timer -> "'" + timer.name() + "'")
            .toList();
    return new ImpossibleStepException(
        "the timer '"
            + fire.timer()
            + "'"
            + (fire.nth() == 1 ? "" : " number " + fire.nth())
            + " of "
            + machine.id()
            + " is not running"
            + instead("running", running));
  }

  /** Lists what a step could have named. */
  private static String instead(String state, List<String> others) {
    if (others.isEmpty()) {
      return "";
    }
    return "; " + state + ": " + AbbreviatedLists.inLine(others, MAX_LISTED, String::valueOf);
  }

  private void crash(Machine<?> machine, CrashOutcome outcome) {
    SortedSet<String> stores = new TreeSet<>(outcome.keep().keySet());
    stores.addAll(outcome.tear());
    for (String store : stores) {
      long needed = outcome.kept(store) + (outcome.tear().contains(store) ? 1L : 0L);
      long unsynced = machine.disk().unsyncedWrites(store);
      if (unsynced < needed) {
        throw new ImpossibleStepException(
            machine.id()
                + " has "
                + NumberFormats.count(unsynced, "unsynced write")
                + " to '"
                + store
                + "', and the step needs "
                + needed
                + instead("unsynced", machine.disk().unsynced()));
      }
    }
    machine.disk().decideNextCrash(outcome);
    NodeId node = machine.id();
    crashes.put(node, beginFault(FaultKind.CRASH, node, "crash " + node, machine::crash));
  }

  private void transmit(Action.Fate fate, MessageSelector selector) {
    List<HeldMessages.Held> matching = messages.of(selector.from(), selector.to(), selector.type());
    if (matching.size() < selector.nth()) {
      List<String> others =
          inFlight().stream()
              .filter(each -> each.to().id().equals(selector.to()))
              .map(each -> each.type() + " from " + each.from().id())
              .toList();
      throw new ImpossibleStepException(
          "no " + selector + " is in flight" + instead("in flight to " + selector.to(), others));
    }
    HeldMessages.Held message = matching.get(selector.nth() - 1);
    if (fate != Action.Fate.DROP && messages.isOvertaken(message)) {
      throw new ImpossibleStepException(
          selector + " cannot arrive after a later message, because the link is fifo");
    }
    switch (fate) {
      case DELIVER -> {
        messages.remove(message);
        messages.deliver(message);
      }
      case DUPLICATE -> {
        beginFault(
                FaultKind.DUPLICATE, selector.to(), "the network duplicates " + selector, () -> {})
            .run();
        messages.deliver(message);
      }
      case DROP -> messages.drop(message);
    }
  }

  /** If nothing can happen any more, the run is either deadlocked or quiescent. */
  private void checkEnd() {
    boolean isOver = messages.all().isEmpty();
    for (Machine<?> machine : cluster.all()) {
      isOver &= isPassive(machine);
    }
    if (!isOver) {
      return;
    }
    long now = world.engine().now();
    long event = world.recorder().events();
    Optional<NodeId> waiting = operations.keySet().stream().filter(this::isWaiting).findFirst();
    if (waiting.isEmpty()) {
      invariants.atRest(now, event);
      return;
    }
    ViolationMessage message =
        ViolationMessage.of(
            "%s waits for its operation, but no message is in flight, no timer is running and no sync is pending",
            waiting.get());
    invariants.add(
        new Violation(DEADLOCK, message.text(), now, event, List.of(), Optional.empty())
            .withMessage(message));
  }

  private boolean isPassive(Machine<?> machine) {
    Queue<Record> rest = operations.get(machine.id());
    return clock(machine).filter(ScheduledClock::isIdle).isPresent()
        && !machine.disk().hasHeldSync()
        && (rest == null || rest.isEmpty() || isWaiting(machine.id()));
  }

  private boolean isWaiting(NodeId client) {
    return workload != null && workload.hasOpenOperation(client);
  }
}
