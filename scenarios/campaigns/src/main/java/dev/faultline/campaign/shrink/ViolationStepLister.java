package dev.faultline.campaign.shrink;

import dev.faultline.campaign.shrink.RunTrace.Message;
import dev.faultline.check.Model;
import dev.faultline.history.Operation;
import dev.faultline.history.Outcome;
import dev.faultline.service.CustomOperation;
import dev.faultline.service.CustomService;
import dev.faultline.service.DescribedService;
import dev.faultline.service.Service;
import dev.faultline.simulation.capability.SetUpPhase;
import dev.faultline.trace.EventKind;
import dev.faultline.trace.KernelHandlerNames;
import dev.faultline.trace.TraceEntry.Handled;
import dev.faultline.trace.TraceEntry.Reported;
import dev.faultline.values.NodeId;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Lists the steps of a run up to its violation: faults, client requests and deliveries. It also
 * lists timers, messages to self, restarts and delayed syncs, but only those that led to a fact or
 * a delivered message. Other timers are omitted, even if they changed their node.
 */
final class ViolationStepLister {
  private final ScenarioWithResult sample;
  private final Optional<Service> service;
  private final RunTrace trace;
  private final long end;

  /** The event that completed the system's set-up, whose timers fire in every run; or zero. */
  private final long setUpEnd;

  /** The facts that each event reported, as text. No hash collection of this class is iterated. */
  private final Map<Long, List<String>> facts = new HashMap<>();

  private final Set<Long> consequential = new HashSet<>();

  /** The disk syncs that each event caused. */
  private final Map<Long, List<Handled>> syncs = new HashMap<>();

  private final Map<NodeId, List<Operation>> history = new HashMap<>();

  /** The disk syncs that are steps of their own, instead of part of the step that wrote. */
  private final Set<Long> lateSyncs = new HashSet<>();

  private final FaultsByStartEvent faults;

  private final List<Step> steps = new ArrayList<>();

  private ViolationStepLister(
      ScenarioWithResult sample, Optional<Service> service, RunTrace trace) {
    this.sample = sample;
    this.service = service;
    this.trace = trace;
    this.end = sample.stepsEnd();
    this.setUpEnd =
        trace.facts().stream()
            .filter(each -> each.fact() instanceof SetUpPhase.SetUpCompleted)
            .mapToLong(Reported::event)
            .findFirst()
            .orElse(0);
    this.faults = new FaultsByStartEvent(sample, trace.events());
    for (Reported fact : trace.facts()) {
      facts.computeIfAbsent(fact.event(), event -> new ArrayList<>()).add(fact.fact().describe());
    }
    for (Handled event : trace.events()) {
      if (event.kind() == EventKind.SYNC) {
        syncs.computeIfAbsent(event.cause(), cause -> new ArrayList<>()).add(event);
      }
    }
    for (Operation operation : sample.result().history()) {
      history.computeIfAbsent(operation.client(), client -> new ArrayList<>()).add(operation);
    }
    trace.events().reversed().forEach(this::markCause);
    findLateSyncs();
    trace.events().stream().filter(this::isStep).map(this::step).forEach(steps::add);
  }

  /** Runs a failing scenario again, and lists its steps up to the violation. */
  static ViolationStepLister of(ScenarioWithResult sample, ShrinkCandidateRunner runner) {
    return new ViolationStepLister(
        sample, runner.protocols().service(sample.scenario()), RunTrace.of(sample, runner));
  }

  List<Step> steps() {
    return steps;
  }

  /**
   * Returns the messages between nodes that were delivered early enough to contribute to the
   * violation, in sending order. Messages of the recovery phase are omitted, because faults cannot
   * affect them.
   */
  List<Message> deliveries() {
    return trace.messages().stream()
        .filter(message -> !message.from().equals(message.to()))
        .filter(message -> message.time() < sample.scenario().duration().toNanos())
        .filter(message -> message.arrivals().stream().anyMatch(arrival -> arrival <= end))
        .toList();
  }

  /** Marks events that reported a fact, sent a delivered message, or started a marked disk sync. */
  private void markCause(Handled event) {
    if (facts.containsKey(event.id())) {
      consequential.add(event.id());
    }
    boolean delivered = event.kind() == EventKind.MESSAGE;
    boolean synced = event.kind() == EventKind.SYNC && consequential.contains(event.id());
    if (event.time() <= end && (delivered || synced)) {
      consequential.add(event.cause());
    }
  }

  /** Finds the disk syncs whose node took another step between the write and the sync. */
  private void findLateSyncs() {
    Map<NodeId, Long> last = new HashMap<>();
    for (Handled event : trace.events()) {
      if (event.kind() == EventKind.SYNC
          && facts.containsKey(event.id())
          && event.cause() != last.getOrDefault(event.node(), 0L)) {
        lateSyncs.add(event.id());
      }
      if (isStep(event)) {
        last.put(event.node(), event.id());
      }
    }
  }

  private boolean isStep(Handled event) {
    return event.time() <= end
        && switch (event.kind()) {
          case MESSAGE -> !isToItself(event) || consequential.contains(event.id());
          case TIMER -> event.id() > setUpEnd && consequential.contains(event.id());
          case OPERATION ->
              event.time() < end; // An operation that starts at the very end cannot contribute.
          case FAULT -> faults.words(event).isPresent();
          case START -> event.time() > 0 && facts.containsKey(event.id());
          case SYNC -> lateSyncs.contains(event.id());
          case SYNC_FAILED, FAULT_END -> false;
        };
  }

  private static boolean isToItself(Handled event) {
    return event.peer().filter(event.node()::equals).isPresent();
  }

  private Step step(Handled event) {
    String who = event.kind() == EventKind.FAULT ? "fault" : event.node().name();
    List<String> consequences = consequences(event);
    boolean isRoutine =
        consequences.isEmpty() && (event.kind() == EventKind.MESSAGE || isOwnTimer(event));
    return new Step(event.time(), who, what(event), consequences, isRoutine);
  }

  /** Returns whether the node set this timer; signals of the kernel arrive as timers too. */
  private static boolean isOwnTimer(Handled event) {
    return event.kind() == EventKind.TIMER && !KernelHandlerNames.include(event.type());
  }

  private String what(Handled event) {
    return switch (event.kind()) {
      case MESSAGE ->
          isToItself(event)
              ? event.type() + " to itself arrives"
              : event.type() + " from " + event.peer().orElseThrow() + " arrives";
      case TIMER -> event.type() + (isOwnTimer(event) ? " fires" : "");
      case OPERATION -> request(event);
      case FAULT -> faults.words(event).orElse(event.type());
      case START -> "starts again";
      case SYNC -> "has on its disk what it wrote before";
      case SYNC_FAILED, FAULT_END -> event.type();
    };
  }

  /** Returns the facts of the event and its disk syncs, and its responses to clients, as text. */
  private List<String> consequences(Handled event) {
    Stream<String> synced =
        syncs.getOrDefault(event.id(), List.of()).stream()
            .filter(sync -> !lateSyncs.contains(sync.id()))
            .flatMap(sync -> facts.getOrDefault(sync.id(), List.of()).stream());
    Stream<String> own = facts.getOrDefault(event.id(), List.of()).stream();
    return Stream.of(own, synced, responses(event)).flatMap(words -> words).toList();
  }

  private String request(Handled event) {
    return history(event.node())
        .filter(each -> each.invoked() == event.time())
        .findFirst()
        .map(operation -> "asks: " + request(operation))
        .orElse(event.content());
  }

  private Stream<String> responses(Handled event) {
    if (event.kind() == EventKind.OPERATION) {
      return Stream.of();
    }
    return history(event.node())
        .filter(each -> each.completed() == event.time())
        .flatMap(operation ->
            operation.outcome() instanceof Outcome.Ok<?>(Object result)
                ? Stream.of(words(operation, result))
                : Stream.of());
  }

  private Stream<Operation> history(NodeId client) {
    return history.getOrDefault(client, List.of()).stream();
  }

  private String request(Operation operation) {
    return service
        .map(used ->
            used.kindOf(operation.operation())
                + " "
                + String.join(" ", used.fields(operation.operation()).values()))
        .orElseGet(() -> operation.operation().toString());
  }

  @SuppressWarnings("unchecked") // The operations of a history are those of its service's model.
  private String words(Operation operation, Object result) {
    return service
        .flatMap(Service::model)
        .map(model ->
            ((Model<?, Object, Object>) model).describe(operation.operation(), Optional.of(result)))
        .or(() ->
            DescribedService.of(service)
                .map(own -> own.describe(operation.operation(), Optional.of(result))))
        .orElseGet(() ->
            operation.operation() instanceof CustomOperation custom
                ? CustomService.describe(custom, result)
                : operation.operation().toString());
  }
}
