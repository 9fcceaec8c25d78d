package dev.faultline.reports.story;

import dev.faultline.history.Operation;
import dev.faultline.recording.Happening.Sending;
import dev.faultline.recording.Happening.Step;
import dev.faultline.recording.Recording;
import dev.faultline.recording.Recording.Stop;
import dev.faultline.recording.StateChange;
import dev.faultline.trace.EventKind;
import dev.faultline.trace.Level;
import dev.faultline.trace.TraceEntry.Lost;
import dev.faultline.trace.TraceEntry.Reported;
import dev.faultline.values.BinarySearch;
import dev.faultline.values.NodeId;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The handlers that ran before a violation, each with its cause and its effects. */
final class CausalGraph {
  /** Further events are ignored, which bounds the time that an explanation takes. */
  private static final int MAX_EVENTS = 20_000;

  /** How many of the indexed events may follow the focus, if a run has too many. */
  private static final int MAX_EVENTS_AFTER_FOCUS = MAX_EVENTS / 4;

  /** A message is late if it takes this many times the median, which jitter does not explain. */
  private static final int LATE_FACTOR = 10;

  /** Less is needed if the recording shows that the message was held up, as by a pause. */
  private static final double HELD_LATE_FACTOR = 2.5;

  /** A field of a node's state view; after a restart, {@code before} is its value at the crash. */
  record Change(String field, @Nullable Object before, @Nullable Object after) {}

  /** One run of a handler. {@code changes} has all fields if the node started. */
  record Handler(Step step, List<Sending> sent, List<Reported> facts, List<Change> changes) {
    long event() {
      return step.event();
    }

    NodeId node() {
      return step.node();
    }

    long time() {
      return step.time();
    }

    boolean isMessageFromOtherThan(Set<NodeId> nodes) {
      NodeId peer = step.peer();
      return peer != null && !nodes.contains(peer);
    }

    boolean changesState() {
      return !facts.isEmpty() || !changes.isEmpty();
    }

    boolean hasEffect() {
      return !sent.isEmpty() || changesState();
    }
  }

  /** Events, and the nodes on which they ran; neither set has a defined order. */
  record CausalPast(Set<Long> events, Set<NodeId> nodes) {}

  private record Field(NodeId node, String name) {}

  private final Recording recording;
  private final SentMessageIndex sentMessages;
  private final List<Handler> handlers = new ArrayList<>();
  private final long until;
  private final boolean isComplete;
  private final long medianTransit;

  // The maps and sets are never iterated.
  private final Map<Long, Handler> byEvent = new HashMap<>();
  private final Map<NodeId, List<Handler>> byNode = new HashMap<>();
  private final Map<Long, Handler> firstDeliveries = new HashMap<>();
  private final Set<Long> held = new HashSet<>();
  private final Set<Long> restarts = new HashSet<>();
  private final Set<Long> unsynced = new HashSet<>();

  /**
   * Indexes the events up to {@code until}; of a long run, those around {@code focus}. Both are
   * virtual nanoseconds.
   */
  CausalGraph(ExplanationInput account, long focus, long until) {
    this.recording = account.recording();
    List<Step> available = stepsBefore(until + 1, recording.steps());
    int wanted =
        Math.max(MAX_EVENTS, stepsBefore(focus, available).size() + MAX_EVENTS_AFTER_FOCUS);
    int end = Math.min(available.size(), wanted);
    List<Step> steps = available.subList(Math.max(0, end - MAX_EVENTS), end);
    this.isComplete = steps.size() == available.size() && recording.forgotten() == 0;
    this.until = steps.isEmpty() ? 0 : steps.getLast().time();
    long from = steps.isEmpty() ? 0 : steps.getFirst().time();
    this.sentMessages = new SentMessageIndex(recording, from, this.until);
    steps.stream().filter(step -> !step.isFault()).forEach(this::add);
    for (Reported fact : recording.facts()) {
      if (!(fact.fact() instanceof Level)) {
        handler(fact.event()).ifPresent(handler -> handler.facts().add(fact));
      }
    }
    addChanges(account.clients());
    recording.waits().forEach(wait -> held.add(wait.event()));
    Set<NodeId> started = new HashSet<>();
    recording.starts().stream()
        .filter(start -> !started.add(start.node()))
        .forEach(start -> restarts.add(start.event()));
    recording.stops().stream()
        .filter(stop -> stop.writes() > 0 && stop.time() <= this.until)
        .forEach(this::addUnsynced);
    long[] transits =
        handlers.stream().mapToLong(this::transit).filter(nanos -> nanos > 0).sorted().toArray();
    this.medianTransit = transits.length == 0 ? 0 : transits[transits.length / 2];
  }

  private static List<Step> stepsBefore(long time, List<Step> steps) {
    return steps.subList(0, steps.size() - BinarySearch.since(time, steps, Step::time).size());
  }

  private void add(Step step) {
    Handler handler =
        new Handler(step, sentMessages.of(step.event()), new ArrayList<>(), new ArrayList<>());
    handlers.add(handler);
    byNode.computeIfAbsent(step.node(), first -> new ArrayList<>()).add(handler);
    byEvent.put(step.event(), handler);
    if (step.kind() == EventKind.MESSAGE) {
      firstDeliveries.putIfAbsent(step.message(), handler);
    }
  }

  /** The state of clients is left out, since it mostly counts their requests. */
  private void addChanges(Set<NodeId> clients) {
    Map<Field, @Nullable Object> values = new HashMap<>();
    for (StateChange change : recording.changes()) {
      if (!change.field().isEmpty() && !clients.contains(change.node())) {
        Object before = values.put(new Field(change.node(), change.field()), change.value());
        handler(change.event())
            .filter(handler -> handler.node().equals(change.node()))
            .ifPresent(handler ->
                handler.changes().add(new Change(change.field(), before, change.value())));
      }
    }
  }

  /** Marks the handlers before a crash that lost writes, back to the last one that was synced. */
  private void addUnsynced(Stop stop) {
    long synced = 0;
    for (long event = stop.event(); event > synced && recording.step(event).isPresent(); event--) {
      Step step = recording.step(event).orElseThrow();
      if (step.node().equals(stop.node())) {
        if (step.kind() == EventKind.START) {
          return;
        }
        unsynced.add(event);
        if (step.kind() == EventKind.SYNC) {
          synced = Math.max(synced, step.cause());
        }
      }
    }
  }

  /** Returns whether no event before the violation was left out. */
  boolean isComplete() {
    return isComplete;
  }

  /** Returns the handlers in the order in which they ran. */
  List<Handler> handlers() {
    return handlers;
  }

  Optional<Handler> handler(long event) {
    return Optional.ofNullable(byEvent.get(event));
  }

  Optional<Handler> cause(Handler handler) {
    return handler(handler.step().cause());
  }

  /** Returns the earlier handlers of a handler's node, the latest first. */
  List<Handler> before(Handler handler) {
    List<Handler> all = byNode.getOrDefault(handler.node(), List.of());
    int later = BinarySearch.since(handler.event(), all, Handler::event).size();
    return all.subList(0, all.size() - later).reversed();
  }

  /** Returns the facts of all handlers, in order. */
  Stream<Reported> facts() {
    return handlers.stream().flatMap(handler -> handler.facts().stream());
  }

  /** Returns the messages with which a client began an operation. */
  Stream<Object> requests(Operation operation) {
    return handler(recording.beginning(operation.id())).stream()
        .flatMap(handler -> handler.sent().stream())
        .map(Sending::content);
  }

  int handlerCount(NodeId node) {
    return byNode.getOrDefault(node, List.of()).size();
  }

  boolean losesMessage(Handler handler) {
    return handler.sent().stream().anyMatch(sending -> loss(sending).isPresent());
  }

  Optional<Lost> loss(Sending sending) {
    return sentMessages.loss(sending);
  }

  /** Returns the handler that got a message; empty if it was lost or is still in flight. */
  Optional<Handler> delivery(Sending sending) {
    return Optional.ofNullable(firstDeliveries.get(sending.message()));
  }

  /** Returns the nanoseconds since a handler's message was sent; 0 if it has none. */
  long transit(Handler handler) {
    return handler.step().kind() == EventKind.MESSAGE
        ? cause(handler).map(sender -> handler.time() - sender.time()).orElse(0L)
        : 0;
  }

  /** Returns the nanoseconds that a typical message of this run takes. */
  long medianTransit() {
    return medianTransit;
  }

  boolean isLate(Handler handler) {
    double factor = held.contains(handler.event()) ? HELD_LATE_FACTOR : LATE_FACTOR;
    return (double) transit(handler) > factor * (double) medianTransit;
  }

  /** Returns whether a message that was neither delivered nor lost should have arrived by now. */
  boolean isOverdue(Sending sending) {
    return !isPrompt(until - sending.time());
  }

  /** Returns whether a duration is no longer than a message may take without being late. */
  boolean isPrompt(long nanos) {
    return nanos <= LATE_FACTOR * medianTransit;
  }

  /** Returns whether the network has delivered a handler's message before. */
  boolean isDuplicate(Handler handler) {
    Handler first = firstDeliveries.get(handler.step().message());
    return handler.step().message() != 0 && first != null && first.event() != handler.event();
  }

  boolean isLateOrDuplicate(Handler handler) {
    return isLate(handler) || isDuplicate(handler);
  }

  /** Returns whether a handler got a late or duplicated message, or sent one that was lost. */
  boolean hasMessageFault(Handler handler) {
    return isLateOrDuplicate(handler) || losesMessage(handler);
  }

  boolean isRestart(Handler handler) {
    return restarts.contains(handler.event());
  }

  /** Returns whether the node lost writes in a crash before any sync covered this handler. */
  boolean isUnsynced(Handler handler) {
    // A timer that only sends, such as a heartbeat, has written nothing.
    return unsynced.contains(handler.event())
        && handler.step().kind() != EventKind.SYNC
        && (handler.step().kind() == EventKind.MESSAGE
            ? handler.hasEffect()
            : handler.changesState());
  }

  /**
   * Returns these events and all that happened before them, in Lamport's sense. Without events, as
   * for a stall, it returns the whole graph.
   */
  CausalPast past(Collection<Long> events) {
    Set<Long> past = new HashSet<>(events);
    Set<NodeId> nodes = new HashSet<>();
    for (Handler handler : handlers.reversed()) {
      if (events.isEmpty() || past.contains(handler.event()) || nodes.contains(handler.node())) {
        nodes.add(handler.node());
        past.add(handler.event());
        past.add(handler.step().cause());
      }
    }
    return new CausalPast(past, nodes);
  }
}
