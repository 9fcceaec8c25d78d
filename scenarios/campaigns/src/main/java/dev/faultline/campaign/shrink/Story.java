package dev.faultline.campaign.shrink;

import dev.faultline.campaign.shrink.Chronicle.Message;
import dev.faultline.check.Model;
import dev.faultline.history.Operation;
import dev.faultline.history.Outcome;
import dev.faultline.service.Service;
import dev.faultline.trace.EventKind;
import dev.faultline.trace.Signals;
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
 * The steps of a run up to its violation: faults, requests of clients, deliveries, and what nodes
 * did by themselves as far as it shows in a fact or in a message that was delivered: timers that
 * fired, messages to themselves, restarts, and writes that came to the disk after something else
 * had happened to the node. A timer that shows in neither is no step, though it may have changed
 * its node.
 */
final class Story {
  private final Sample sample;
  private final Optional<Service> service;
  private final Chronicle chronicle;
  private final long end;

  /** The facts of each event, and which events had consequences; looked up, never listed. */
  private final Map<Long, List<String>> facts = new HashMap<>();

  private final Set<Long> consequential = new HashSet<>();

  /** The syncs that ended for each event, and the operations of each client; looked up as well. */
  private final Map<Long, List<Handled>> syncs = new HashMap<>();

  private final Map<NodeId, List<Operation>> history = new HashMap<>();

  /** The syncs that are steps of their own. */
  private final Set<Long> late = new HashSet<>();

  private final Strikes strikes;

  private final List<Step> steps = new ArrayList<>();

  private Story(Sample sample, Optional<Service> service, Chronicle chronicle) {
    this.sample = sample;
    this.service = service;
    this.chronicle = chronicle;
    this.end = sample.stepsEnd();
    this.strikes = new Strikes(sample, chronicle.events());
    for (Reported fact : chronicle.facts()) {
      facts.computeIfAbsent(fact.event(), event -> new ArrayList<>()).add(fact.fact().inWords());
    }
    for (Handled event : chronicle.events()) {
      if (event.kind() == EventKind.SYNC) {
        syncs.computeIfAbsent(event.cause(), cause -> new ArrayList<>()).add(event);
      }
    }
    for (Operation operation : sample.result().history()) {
      history.computeIfAbsent(operation.client(), client -> new ArrayList<>()).add(operation);
    }
    chronicle.events().reversed().forEach(this::followBack);
    findLateSyncs();
    chronicle.events().stream().filter(this::isStep).map(this::step).forEach(steps::add);
  }

  /** Runs a sample once more and tells what happens in it. */
  static Story of(Sample sample, Lab lab) {
    return new Story(sample, lab.protocols().service(sample.scenario()), Chronicle.of(sample, lab));
  }

  /** The steps, in order. */
  List<Step> steps() {
    return steps;
  }

  /**
   * The messages between nodes that were delivered before the end, in the order of sending. Those
   * of the recovery are left out: nothing can be done to them.
   */
  List<Message> deliveries() {
    return chronicle.messages().stream()
        .filter(message -> !message.from().equals(message.to()))
        .filter(message -> message.time() < sample.scenario().duration().toNanos())
        .filter(message -> message.arrivals().stream().anyMatch(arrival -> arrival <= end))
        .toList();
  }

  /** A delivery has the event that sent the message to thank; a sync, what was written before. */
  private void followBack(Handled event) {
    if (facts.containsKey(event.id())) {
      consequential.add(event.id());
    }
    boolean delivered = event.kind() == EventKind.MESSAGE;
    boolean synced = event.kind() == EventKind.SYNC && consequential.contains(event.id());
    if (event.time() <= end && (delivered || synced)) {
      consequential.add(event.cause());
    }
  }

  /** What a sync brought about is told with the write, unless its node did something in between. */
  private void findLateSyncs() {
    Map<NodeId, Long> last = new HashMap<>();
    for (Handled event : chronicle.events()) {
      if (event.kind() == EventKind.SYNC
          && facts.containsKey(event.id())
          && event.cause() != last.getOrDefault(event.node(), 0L)) {
        late.add(event.id());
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
          case TIMER -> consequential.contains(event.id());
          case OPERATION -> event.time() < end; // one that is asked then comes too late
          case FAULT -> strikes.words(event).isPresent();
          case START -> event.time() > 0 && facts.containsKey(event.id());
          case SYNC -> late.contains(event.id());
          case SYNC_FAILED, FAULT_END -> false;
        };
  }

  private static boolean isToItself(Handled event) {
    return event.peer().filter(event.node()::equals).isPresent();
  }

  private Step step(Handled event) {
    String who = event.kind() == EventKind.FAULT ? "fault" : event.node().name();
    return new Step(event.time(), who, what(event), consequences(event));
  }

  private String what(Handled event) {
    return switch (event.kind()) {
      case MESSAGE ->
          isToItself(event)
              ? event.type() + " to itself arrives"
              : event.type() + " from " + event.peer().orElseThrow() + " arrives";
      case TIMER -> event.type() + (Signals.include(event.type()) ? "" : " fires");
      case OPERATION -> request(event);
      case FAULT -> strikes.words(event).orElse(event.type());
      case START -> "starts again";
      case SYNC -> "has on its disk what it wrote before";
      case SYNC_FAILED, FAULT_END -> event.type();
    };
  }

  /** What the event itself reported, and what was reported when what it wrote was on the disk. */
  private List<String> consequences(Handled event) {
    Stream<String> synced =
        syncs.getOrDefault(event.id(), List.of()).stream()
            .filter(sync -> !late.contains(sync.id()))
            .flatMap(sync -> facts.getOrDefault(sync.id(), List.of()).stream());
    Stream<String> own = facts.getOrDefault(event.id(), List.of()).stream();
    return Stream.of(own, synced, answers(event)).flatMap(words -> words).toList();
  }

  // Clients.

  private String request(Handled event) {
    return history(event.node())
        .filter(each -> each.invoked() == event.time())
        .findFirst()
        .map(operation -> "asks: " + request(operation))
        .orElse(event.content());
  }

  private Stream<String> answers(Handled event) {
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
        .orElseGet(() -> operation.operation().toString());
  }
}
