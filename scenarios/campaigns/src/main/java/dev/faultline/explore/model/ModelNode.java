package dev.faultline.explore.model;

import dev.faultline.disk.CrashOutcome;
import dev.faultline.disk.Disk;
import dev.faultline.history.Outcome;
import dev.faultline.network.Envelope;
import dev.faultline.network.Topology;
import dev.faultline.node.Node;
import dev.faultline.node.Termination;
import dev.faultline.random.ScheduledRandom;
import dev.faultline.schedule.Action;
import dev.faultline.schedule.ImpossibleStepException;
import dev.faultline.schedule.ScheduledClock;
import dev.faultline.schedule.ScheduledContext;
import dev.faultline.servicelevel.OperationLabels;
import dev.faultline.trace.Crashed;
import dev.faultline.trace.Emitted;
import dev.faultline.trace.Fact;
import dev.faultline.values.IgnoredInStateHash;
import dev.faultline.values.NodeId;
import dev.faultline.workload.Client;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Queue;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * A node with its own context, disk and clock. It is a deterministic function of its steps, and its
 * fields are its whole state, apart from {@link ScheduledClock#deadlineHash}.
 */
public final class ModelNode extends ScheduledContext<Object> {
  private final ModelSystem system;
  private final NodeId self;
  private final ModelDisk disk = new ModelDisk();
  @IgnoredInStateHash private final List<Record> operations;
  private ScheduledClock clock = new ScheduledClock(0, () -> 0);
  private @Nullable Node<Object> program;
  private int incarnations;
  private int invoked;
  private boolean isWaiting;

  @IgnoredInStateHash private @Nullable Handler handler;

  /** What exists only while a handler runs. */
  private record Handler(
      ScheduledRandom random,
      boolean isSyncCallback,
      List<SentMessage> sent,
      List<Fact> facts,
      Queue<Runnable> deferred) {}

  ModelNode(ModelSystem system, NodeId self) {
    this.system = system;
    this.self = self;
    this.operations = system.operationsOf(self);
    system.format(self, disk);
    disk.persistAll();
  }

  private ModelNode(ModelNode down) {
    this.system = down.system;
    this.self = down.self;
    this.operations = down.operations;
    this.incarnations = down.incarnations;
    this.invoked = down.invoked;
    disk.loadDurable(down.disk);
  }

  /** Copies a node that is down, which takes no help from its program. */
  public ModelNode copyWhileDown() {
    if (isUp()) {
      throw new IllegalStateException(self + " is up");
    }
    return new ModelNode(this);
  }

  /** Takes a step with the choices that it lists. */
  public StepResult take(NodeStep step) {
    return take(step, ScheduledRandom.Chooser.of(step.inputs().choices()));
  }

  /**
   * Takes a step.
   *
   * @throws ImpossibleStepException if the node's state does not allow it
   */
  public StepResult take(NodeStep step, ScheduledRandom.Chooser chooser) {
    if (isUp() == step.action() instanceof Action.Start) {
      throw new ImpossibleStepException(self + (isUp() ? " is already up" : " is down"));
    }
    long key = ScheduledRandom.baseKey(system.settings().seed(), self) + step.inputs().random();
    Handler current =
        new Handler(
            new ScheduledRandom(key, chooser),
            step.action() instanceof Action.Sync,
            new ArrayList<>(),
            new ArrayList<>(),
            new ArrayDeque<>());
    if (step.action() instanceof Action.Start) {
      clock = new ScheduledClock(incarnations++, () -> 0);
    }
    clock.set(step.inputs());
    Runnable code = handlerOf(step);
    handler = current;
    boolean hasReturned =
        system
            .guard()
            .run(
                self,
                () -> {
                  code.run();
                  while (!current.deferred().isEmpty()) {
                    current.deferred().remove().run();
                  }
                });
    handler = null;
    clock.endHandler();
    return new StepResult(
        current.sent(),
        current.facts(),
        current.random().choices(),
        current.random().hasUsedKey(),
        !hasReturned);
  }

  private Runnable handlerOf(NodeStep step) {
    return switch (step.action()) {
      case Action.Start start -> this::start;
      case Action.Transmit transmit -> {
        SentMessage message = step.message().orElseThrow();
        yield () -> Objects.requireNonNull(program).receive(message.from(), message.content());
      }
      case Action.Fire fire ->
          clock
              .find(fire)
              .orElseThrow(() -> impossible("has no running timer '" + fire.timer() + "'"))
              .expire();
      case Action.Sync sync -> {
        require(disk.hasPendingSync(), "has no pending sync");
        yield disk.completeSync();
      }
      case Action.Invoke invoke -> {
        require(canInvoke(), "has no operation that it can invoke");
        yield this::invoke;
      }
      case Action.Abandon abandon -> {
        require(isWaiting, "has no open operation");
        yield () -> complete(invoked, new Outcome.Unknown<>());
      }
      case Action.Pause pause -> clock::pause;
      case Action.Crash crash -> () -> crash(crash.outcome());
    };
  }

  private void require(boolean condition, String otherwise) {
    if (!condition) {
      throw impossible(otherwise);
    }
  }

  private ImpossibleStepException impossible(String reason) {
    return new ImpossibleStepException(self + " " + reason);
  }

  private void start() {
    program = system.program(this);
    program.start();
  }

  @SuppressWarnings("unchecked") // The scenario's operations are those of the client's service.
  private void invoke() {
    Record operation = operations.get(invoked);
    int number = ++invoked;
    isWaiting = true;
    clock.beginOperation(system.operationTimeoutNanos());
    handler().facts().add(new OperationFact.Invoked(operation));
    ((Client<Object, Object, Object>) Objects.requireNonNull(program))
        .invoke(
            operation,
            system.operationTimeoutNanos(),
            new OperationLabels(),
            outcome -> complete(number, outcome));
  }

  private void complete(int number, Outcome<?> outcome) {
    if (isWaiting && number == invoked) {
      isWaiting = false;
      clock.endOperation();
      handler().facts().add(new OperationFact.Completed(outcome));
    }
  }

  private void crash(CrashOutcome outcome) {
    Node<Object> ended = Objects.requireNonNull(program);
    program = null;
    clock = new ScheduledClock(0, () -> 0);
    disk.crash(outcome);
    handler().facts().add(new Crashed());
    complete(invoked, new Outcome.Unknown<>());
    ended.terminated(Termination.CRASH);
  }

  public boolean isUp() {
    return program != null;
  }

  /** Returns whether it is a client with an open operation. */
  public boolean isWaiting() {
    return isWaiting;
  }

  public boolean canInvoke() {
    return isUp() && !isWaiting && invoked < operations.size();
  }

  public boolean hasPendingSync() {
    return disk.hasPendingSync();
  }

  public List<CrashOutcome> crashOutcomes() {
    return disk.crashOutcomes(!system.settings().disk().damage().isNone());
  }

  public Optional<Record> view() {
    return Optional.ofNullable(program).map(Node::view);
  }

  @Override
  public ScheduledClock scheduledClock() {
    return clock;
  }

  @Override
  protected boolean isInHandler() {
    return handler != null;
  }

  private Handler handler() {
    return Objects.requireNonNull(handler, "a context may be used only in a handler");
  }

  @Override
  public NodeId self() {
    return self;
  }

  @Override
  public void send(NodeId to, Object message) {
    Objects.requireNonNull(to, "the receiver of a message must not be null");
    if (system.isWatched(Envelope.typeOf(message))) {
      emit(Envelope.open(message), Optional.of(to));
    }
    if (system.nodes().contains(to)) {
      handler().sent().add(new SentMessage(self, to, message));
    }
  }

  @Override
  public void report(Fact fact) {
    if (system.isWatched(fact.getClass())) {
      emit(fact, Optional.empty());
    }
    handler().facts().add(fact);
  }

  private void emit(Object content, Optional<NodeId> to) {
    handler()
        .facts()
        .add(
            new Emitted<>(
                content, to, handler().isSyncCallback() ? List.of() : disk.unsyncedStores()));
  }

  @Override
  public void defer(Runnable action) {
    handler().deferred().add(action);
  }

  @Override
  public RandomGenerator random() {
    return handler().random();
  }

  @Override
  public Disk disk() {
    return disk;
  }

  @Override
  public Topology topology() {
    return system.topology();
  }
}
